import { SlidersHorizontal } from 'lucide-react';
import { z } from 'zod';
import { Price, Watts } from '#shared/domain/quantities.ts';
import { settingsFields } from '#shared/domain/settings/schema.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { DialogButton } from '../../components/dialog-button.tsx';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { SelectField, TextField } from '../../components/forms/fields.tsx';
import { formatNumberInput } from '../../components/forms/format-input.ts';
import { amount, blankAsNull, MONEY, type Unit, WHOLE } from '../../components/forms/parse-input.ts';
import { pickChanged } from '../../components/forms/pick-changed.ts';
import { decimalOf } from '../../components/forms/schemas/use-schemas.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useShopSettings } from '../../store/replica/replica-store.ts';

const PER_KWH: Unit = { ...MONEY, factor: 100_000 };

export function CostSettingsButton() {
  const { t } = useTranslator();
  return (
    <DialogButton needs="settings.edit" dialog={{ form: 'cost.settings' }}>
      <SlidersHorizontal size={15} />
      {t('reports.settings.title')}
    </DialogButton>
  );
}

export function CostSettingsForm() {
  const { t, locale } = useTranslator();
  const settings = useShopSettings();
  const decimal = decimalOf(locale);
  const names = new Intl.DisplayNames(locale, { type: 'currency' });
  const text = (value: number | null, { factor }: Unit) =>
    value === null ? '' : formatNumberInput(value, decimal, factor);
  const rate = { width: 3, numeric: true, placeholder: t('forms.unknown') } as const;
  return (
    <CommandForm
      edits
      title={t('reports.settings.title')}
      description={t('reports.settings.description')}
      submit={t('settings.shop.save')}
      schema={z.object({
        currency: settingsFields.currency.schema.unwrap(),
        hourlyRateCents: blankAsNull(amount(Price, MONEY, decimal)),
        powerWatts: blankAsNull(amount(Watts, WHOLE, decimal)),
        electricityCentsPerMwh: blankAsNull(amount(Price, PER_KWH, decimal)),
      })}
      defaults={{
        currency: settings.currency,
        hourlyRateCents: text(settings.hourlyRateCents, MONEY),
        powerWatts: text(settings.powerWatts, WHOLE),
        electricityCentsPerMwh: text(settings.electricityCentsPerMwh, PER_KWH),
      }}
      command={(body, changed) => ({ type: 'settings.edit', ...pickChanged(body, changed) })}
    >
      <SelectField
        name="currency"
        label={t('reports.settings.currency')}
        hint={t('reports.settings.currencyHint')}
        width={3}
      >
        {distinct([...Intl.supportedValuesOf('currency'), settings.currency]).map((code) => (
          <option key={code} value={code} translate="no">
            {code} – {names.of(code)}
          </option>
        ))}
      </SelectField>
      <TextField
        {...rate}
        name="hourlyRateCents"
        label={t('forms.fields.hourlyRateCents')}
        hint={t('reports.settings.rateHint')}
      />
      <TextField
        {...rate}
        name="powerWatts"
        label={t('forms.fields.powerWatts')}
        hint={t('reports.settings.powerHint')}
      />
      <TextField {...rate} name="electricityCentsPerMwh" label={t('reports.settings.electricity')} />
    </CommandForm>
  );
}
