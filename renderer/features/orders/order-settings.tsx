import { SlidersHorizontal } from 'lucide-react';
import { settingsFields } from '#shared/domain/settings/schema.ts';
import { DialogButton } from '../../components/dialog-button.tsx';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { formSchema, formValues } from '../../components/forms/entity-form.ts';
import { TextField } from '../../components/forms/fields.tsx';
import { pickChanged } from '../../components/forms/pick-changed.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useShopSettings } from '../../store/replica/replica-store.ts';

const { leadDays, ignoredSkus, ignoredOptions, methodsPrintedUnpaid, methodsPaidFirst } = settingsFields;
const FIELDS = { leadDays, ignoredSkus, ignoredOptions, methodsPrintedUnpaid, methodsPaidFirst };

export function OrderSettingsButton() {
  const { t } = useTranslator();
  return (
    <DialogButton needs="settings.edit" dialog={{ form: 'orders.settings' }}>
      <SlidersHorizontal size={15} />
      {t('optionScreens.settings.title')}
    </DialogButton>
  );
}

export function OrderSettingsForm() {
  const { t } = useTranslator();
  const settings = useShopSettings();
  return (
    <CommandForm
      edits
      title={t('optionScreens.settings.title')}
      submit={t('settings.shop.save')}
      schema={formSchema(FIELDS, '.')}
      defaults={formValues(FIELDS, '.', settings)}
      command={(body, changed) => ({ type: 'settings.edit', ...pickChanged(body, changed) })}
    >
      {(
        ['leadDays', 'ignoredSkus', 'ignoredOptions', 'methodsPrintedUnpaid', 'methodsPaidFirst'] as const
      ).map((name) => (
        <TextField
          key={name}
          name={name}
          label={t(`optionScreens.settings.${name}`)}
          hint={t(`optionScreens.settings.hints.${name}`)}
          numeric={name === 'leadDays'}
        />
      ))}
    </CommandForm>
  );
}
