/** A currency's code starts with that of its country. `Intl` lists obsolete ones too, so it cannot be asked. */
const CURRENCIES =
  'AED ARS AUD BRL CAD CHF CLP CNY COP CZK DKK EGP GBP HKD HUF IDR ILS INR ISK JPY KES KRW MXN MYR NGN NOK NZD PEN PHP PKR PLN RON RSD RUB SAR SEK SGD THB TRY TWD UAH USD VND ZAR';

/** The currency for a BCP 47 tag, or euros if its country is not listed. */
export function localCurrency(tag: string): string {
  const { region } = new Intl.Locale(
    /^[a-z]{2,3}(-[a-z]{4})?(-[a-z]{2})?\b/i.exec(tag)?.[0] ?? 'en',
  ).maximize();
  return CURRENCIES.split(' ').find((code) => code.slice(0, 2) === region) ?? 'EUR';
}
