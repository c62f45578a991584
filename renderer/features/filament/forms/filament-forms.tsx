import { NO_MATERIAL } from '#shared/domain/filaments/schema.ts';
import type { Filament } from '#shared/domain/model.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { pickChanged } from '../../../components/forms/pick-changed.ts';
import { CommandForm } from '../../../components/forms/command-form.tsx';
import { filamentDefaults } from '../../../components/forms/schemas/defaults.ts';
import { ProductDetails, ProductFields } from './product-fields.tsx';
import { useSchemas } from '../../../components/forms/schemas/use-schemas.ts';
import { filamentName } from '../../../store/replica/names.ts';
import { weightQuestion } from './weight-question.ts';

export function EditFilament({ filament }: Readonly<{ filament: Filament }>) {
  const translator = useTranslator();
  const { t } = translator;
  const { filamentEdit, decimal } = useSchemas();
  const { id, material } = filament;
  const lacksMaterial = material === NO_MATERIAL;
  return (
    <CommandForm
      title={t('forms.filament.edit', { id: filamentName(id) })}
      description={lacksMaterial ? undefined : t('forms.filament.editDescription', { material })}
      submit={t('forms.save')}
      edits
      schema={filamentEdit}
      defaults={filamentDefaults(decimal, filament)}
      question={({ netMg }, changed) =>
        netMg && changed('netMg') ? weightQuestion(translator, netMg) : null
      }
      command={(body, changed) => ({ type: 'filament.edit', id, ...pickChanged(body, changed) })}
    >
      <ProductFields material={lacksMaterial} />
      <ProductDetails />
    </CommandForm>
  );
}
