import { useState } from 'react';
import { z } from 'zod';
import { formatMaterial } from '#shared/contract/blocker-messages.ts';
import { Currency, Price } from '#shared/domain/quantities.ts';
import { CommandForm } from '../../../components/forms/command-form.tsx';
import { TextField } from '../../../components/forms/fields.tsx';
import { amount, blankAsNull, MONEY } from '../../../components/forms/parse-input.ts';
import { useSchemas } from '../../../components/forms/schemas/use-schemas.ts';
import { Swatch } from '../../../components/swatch.tsx';
import { useAllows } from '../../../store/access/auth-store.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useReplica, useShopSetting } from '../../../store/replica/replica-store.ts';
import { hasAmounts } from '../../imports/currency.ts';
import { CurrencyField } from '../../reports/currency-field.tsx';
import { reportedSpools } from '../reported-spools.ts';

/** Adds every spool that the printers report, at one price. A shop's first amount comes with its currency. */
export function AddReportedSpools() {
  const translator = useTranslator();
  const { t, number } = translator;
  const { decimal } = useSchemas();
  const spools = useReplica(({ tables }) => reportedSpools(tables));
  const currency = useShopSetting('currency');
  const isAdmin = useAllows()('settings.edit');
  const [asksCurrency] = useState(() => isAdmin && !hasAmounts(useReplica.getState().tables));
  const filaments = Map.groupBy(spools, ({ material, hex }) => `${material} ${hex}`);
  return (
    <CommandForm
      title={t('filament.reported.title')}
      description={t('filament.reported.description')}
      submit={t('filament.reported.submit', { count: spools.length })}
      isBlocked={() => spools.length === 0}
      schema={z.object({ priceCents: blankAsNull(amount(Price, MONEY, decimal)), currency: Currency })}
      defaults={{ priceCents: '', currency }}
      command={(body, changed) => ({
        type: 'batch',
        commands: [
          ...(changed('currency') ? [{ type: 'settings.edit', currency: body.currency } as const] : []),
          ...spools.map(
            ({ printer: id, slot }) =>
              ({ type: 'printer.addSpool', id, slot, from: null, priceCents: body.priceCents }) as const,
          ),
        ],
      })}
    >
      <ul className="reported-spools">
        {Array.from(filaments, ([key, same]) => (
          <li key={key}>
            <Swatch hex={same[0]?.hex ?? null} />
            {number(same.length)} × {formatMaterial(translator, same[0] ?? {})}
          </li>
        ))}
      </ul>
      <TextField
        name="priceCents"
        label={t('filament.reported.price')}
        hint={t('filament.reported.priceHint')}
        placeholder={t('forms.unknown')}
        width={3}
        numeric
      />
      {asksCurrency && <CurrencyField />}
    </CommandForm>
  );
}
