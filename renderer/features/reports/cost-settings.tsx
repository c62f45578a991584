import { SlidersHorizontal } from 'lucide-react';
import { z } from 'zod';
import { productName } from '#shared/contract/refusal-messages.ts';
import { Price, Watts } from '#shared/domain/quantities.ts';
import { settingsFields } from '#shared/domain/settings/schema.ts';
import { DialogButton } from '../../components/dialog-button.tsx';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { TextField } from '../../components/forms/fields.tsx';
import { formatNumberInput } from '../../components/forms/format-input.ts';
import { amount, blankAsNull, MONEY, type Unit, WHOLE } from '../../components/forms/parse-input.ts';
import { pickChanged } from '../../components/forms/pick-changed.ts';
import { decimalOf } from '../../components/forms/schemas/use-schemas.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useShopSettings, useTable } from '../../store/replica/replica-store.ts';
import { useBoughtSchema, useBoughtValues } from '../buying/product-parts.tsx';
import { asOneCommand } from '../files/queue-plates.ts';
import { CurrencyField } from './currency-field.tsx';
import { PER_KWH } from './formats.ts';
import { changedFees, SalesFields, salesShape, salesValues } from './sales-settings.tsx';

export function CostSettingsButton() {
  const { t } = useTranslator();
  return (
    <DialogButton needs="settings.edit" dialog={{ form: 'cost.settings' }}>
      <SlidersHorizontal size={15} />
      {t('reports.settings.title')}
    </DialogButton>
  );
}

/** @param filaments the ids of filaments whose prices are asked for too */
export function CostSettingsForm({ filaments = [] }: Readonly<{ filaments?: readonly string[] }>) {
  const { t, locale } = useTranslator();
  const settings = useShopSettings();
  const decimal = decimalOf(locale);
  const text = (value: number | null, { factor }: Unit) =>
    value === null ? '' : formatNumberInput(value, decimal, factor);
  const table = useTable('filaments');
  const priced = filaments.flatMap((id, index) => {
    const filament = table.get(id);
    return filament ? { filament, name: `price${index}` } : [];
  });
  const price = blankAsNull(amount(Price, MONEY, decimal));
  const packagingSchema = useBoughtSchema();
  const packagingValues = useBoughtValues(settings.packaging);
  const rate = { width: 3, numeric: true, placeholder: t('forms.unknown') } as const;
  return (
    <CommandForm
      edits
      title={t('reports.settings.title')}
      description={t('reports.settings.description')}
      submit={t('settings.shop.save')}
      schema={z
        .object({
          currency: settingsFields.currency.schema.unwrap(),
          hourlyRateCents: price,
          powerWatts: blankAsNull(amount(Watts, WHOLE, decimal)),
          electricityCentsPerMwh: blankAsNull(amount(Price, PER_KWH, decimal)),
          markupPercent: amount(settingsFields.markupPercent.schema.unwrap(), WHOLE, decimal),
          ...salesShape(decimal),
        })
        .and(z.object(Object.fromEntries(priced.map(({ name }) => [name, price]))))
        .and(packagingSchema)}
      defaults={{
        currency: settings.currency,
        hourlyRateCents: text(settings.hourlyRateCents, MONEY),
        powerWatts: text(settings.powerWatts, WHOLE),
        electricityCentsPerMwh: text(settings.electricityCentsPerMwh, PER_KWH),
        markupPercent: text(settings.markupPercent, WHOLE),
        ...salesValues(settings, decimal),
        ...packagingValues,
        ...Object.fromEntries(priced.map(({ filament, name }) => [name, text(filament.priceCents, MONEY)])),
      }}
      command={(body, changed) =>
        asOneCommand([
          {
            type: 'settings.edit',
            ...pickChanged(body, (name) => name in settingsFields && changed(name)),
            ...changedFees(body, changed),
            ...(Object.keys(packagingValues).some(changed) && { packaging: body.boughtParts }),
          },
          ...priced
            .filter(({ name }) => changed(name))
            .map(
              ({ filament: { id }, name }) =>
                ({ type: 'filament.edit', id, priceCents: body[name] }) as const,
            ),
        ])
      }
    >
      {priced.map(({ filament, name }) => (
        <TextField
          {...rate}
          key={name}
          name={name}
          width={6}
          label={t('reports.settings.spoolPrice', { name: productName(filament) })}
        />
      ))}
      <CurrencyField hint={t('reports.settings.currencyHint')} />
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
      <TextField
        name="markupPercent"
        label={t('reports.settings.markup')}
        hint={t('reports.settings.markupHint')}
        width={3}
        numeric
      />
      <SalesFields />
      <p className="cost-gap">
        <span className="hint">{t('reports.correct.offer')}</span>
        <DialogButton
          needs="settings.correctPrice"
          dialog={{ form: 'price.correct' }}
          className="button small"
          returns
        >
          {t('reports.correct.open')}
        </DialogButton>
      </p>
    </CommandForm>
  );
}
