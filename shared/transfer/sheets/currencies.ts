/** Recognises the currency that is written beside a price. */

/** A sign, code or abbreviation, in lower case. */
export const CURRENCY_SIGN =
  /^(?:[a-z]{0,2}\p{Sc}|usd|euro?|gbp|chf|cad|aud|nzd|sek|nok|dkk|pln|czk|huf|ron|jpy|cny|inr|brl|mxn|zar|kr|zł|kč|ft|s?fr|rs?|lei)\.?$/u;

/** The header of a column that names the currency of its row's prices. SpoolManager calls it "Cost Unit". */
export const CURRENCY_HEADER = /^(?:currency(?: code)?|währung|cost unit)$/i;

/** What people write, and `Intl` does not. */
const ABBREVIATIONS: Readonly<Record<string, readonly string[]>> = {
  EUR: ['euro'],
  CHF: ['fr', 'sfr'],
  CAD: ['c$'],
  INR: ['rs'],
};

const signsByCurrency = new Map<string, readonly string[]>();

function signsOf(currency: string): readonly string[] {
  const format = new Intl.NumberFormat('en', {
    style: 'currency',
    currency,
    currencyDisplay: 'narrowSymbol',
  });
  const sign = format.formatToParts(1).find(({ type }) => type === 'currency')?.value ?? currency;
  const withCountry = [1, 2].map((letters) => currency.slice(0, letters) + sign);
  return [currency, sign, ...withCountry, ...(ABBREVIATIONS[currency] ?? [])].map((text) =>
    text.toLowerCase(),
  );
}

/**
 * Whether a price with this sign can be in the currency: `$` can be CAD, but `US$` cannot.
 * @param currency an ISO 4217 code
 */
export function canBeIn(currency: string, sign: string): boolean {
  const signs = signsByCurrency.get(currency) ?? signsOf(currency);
  signsByCurrency.set(currency, signs);
  return sign === '' || signs.includes(sign.normalize('NFKC').toLowerCase().replace(/\.$/, ''));
}
