import { SlidersHorizontal } from 'lucide-react';
import { z } from 'zod';
import { settingsFields } from '#shared/domain/settings/schema.ts';
import { DialogButton } from '../../components/dialog-button.tsx';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { TextField } from '../../components/forms/fields.tsx';
import { amount, type DecimalSeparator, WHOLE } from '../../components/forms/parse-input.ts';
import { pickChanged } from '../../components/forms/pick-changed.ts';
import { decimalOf } from '../../components/forms/schemas/use-schemas.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useShopSettings } from '../../store/replica/replica-store.ts';
import { HoursField, HoursInput, WEEK } from './hours-field.tsx';

const schemaFor = (decimal: DecimalSeparator) =>
  z.object({
    staffedHours: HoursInput,
    quietHours: HoursInput,
    staggerSeconds: amount(settingsFields.staggerSeconds.schema.unwrap(), WHOLE, decimal),
    failureLimit: amount(settingsFields.failureLimit.schema.unwrap(), WHOLE, decimal),
  });

export function DispatchSettingsButton() {
  const { t } = useTranslator();
  return (
    <DialogButton needs="settings.edit" dialog={{ form: 'dispatch.settings' }}>
      <SlidersHorizontal size={15} />
      {t('schedule.settings.title')}
    </DialogButton>
  );
}

export function DispatchSettingsForm() {
  const { t, locale } = useTranslator();
  const settings = useShopSettings();
  return (
    <CommandForm
      edits
      title={t('schedule.settings.title')}
      description={t('schedule.settings.description', { timeZone: settings.timeZone })}
      submit={t('settings.shop.save')}
      schema={schemaFor(decimalOf(locale))}
      defaults={{
        staffedHours: JSON.stringify(settings.staffedHours),
        quietHours: JSON.stringify(settings.quietHours),
        staggerSeconds: String(settings.staggerSeconds),
        failureLimit: String(settings.failureLimit),
      }}
      command={(body, changed) => ({ type: 'settings.edit', ...pickChanged(body, changed) })}
    >
      {(['staggerSeconds', 'failureLimit'] as const).map((name) => (
        <TextField
          key={name}
          name={name}
          label={t(`schedule.settings.${name}`)}
          hint={t(`schedule.settings.${name}Hint`)}
          width={3}
          numeric
        />
      ))}
      <HoursField name="staffedHours" newPeriod={{ days: WEEK.slice(0, 5), from: '08:00', to: '17:00' }} />
      <HoursField name="quietHours" newPeriod={{ days: WEEK, from: '22:00', to: '06:00' }} />
    </CommandForm>
  );
}
