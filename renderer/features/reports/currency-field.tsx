import { distinct } from '#shared/lib/arrays.ts';
import { SelectField } from '../../components/forms/fields.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useShopSetting } from '../../store/replica/replica-store.ts';

/** Chooses the shop's currency. */
export function CurrencyField({ hint }: Readonly<{ hint?: string }>) {
  const { t, locale } = useTranslator();
  const own = useShopSetting('currency');
  const names = new Intl.DisplayNames(locale, { type: 'currency' });
  return (
    <SelectField name="currency" label={t('reports.settings.currency')} hint={hint} width={3}>
      {distinct([...Intl.supportedValuesOf('currency'), own]).map((code) => (
        <option key={code} value={code} translate="no">
          {code} – {names.of(code)}
        </option>
      ))}
    </SelectField>
  );
}
