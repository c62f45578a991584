import type { Filament } from '#shared/domain/model.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { pickChanged } from '../../../components/forms/pick-changed.ts';
import { CommandForm } from '../../../components/forms/command-form.tsx';
import { filamentDefaults } from '../../../components/forms/schemas/defaults.ts';
import { TextField } from '../../../components/forms/fields.tsx';
import { emptyProduct, ProductDetails, ProductFields } from './product-fields.tsx';
import { useSchemas } from '../../../components/forms/schemas/use-schemas.ts';

export function AddFilament() {
  const { t } = useTranslator();
  const { filamentCreate, decimal } = useSchemas();
  return (
    <CommandForm
      title={t('forms.filament.add')}
      description={t('forms.filament.addDescription')}
      submit={t('forms.filament.add')}
      schema={filamentCreate}
      defaults={{ ...filamentDefaults(decimal, null), ...emptyProduct, id: '' }}
      command={(body) => ({ type: 'filament.create', ...body })}
    >
      <ProductFields />
      <TextField name="id" label={t('forms.fields.id')} hint={t('forms.filament.idHint')} />
      <ProductDetails />
    </CommandForm>
  );
}

export function EditFilament({ filament }: Readonly<{ filament: Filament }>) {
  const { t } = useTranslator();
  const { filamentEdit, decimal } = useSchemas();
  const { id, material } = filament;
  return (
    <CommandForm
      title={t('forms.filament.edit', { id })}
      description={t('forms.filament.editDescription', { material })}
      submit={t('forms.save')}
      edits
      schema={filamentEdit}
      defaults={filamentDefaults(decimal, filament)}
      command={(body, changed) => ({ type: 'filament.edit', id, ...pickChanged(body, changed) })}
    >
      <ProductFields material={false} />
      <ProductDetails />
    </CommandForm>
  );
}
