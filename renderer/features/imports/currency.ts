/** Finds the currency that a new shop should take from its first prices. */
import type { ImportPreview } from '#shared/contract/import-export.ts';
import type { Shop } from '#shared/domain/model.ts';
import { settingsOf } from '#shared/domain/settings/schema.ts';
import { distinct } from '#shared/lib/arrays.ts';

/**
 * Whether the shop has costs or sales in its own currency, which another currency would relabel: 20 EUR for a spool
 * would become 20 USD. Products' prices do not count, because Shopify's export of them names no currency.
 */
export function hasAmounts(shop: Shop): boolean {
  const { currency, storeFees, ...settings } = settingsOf(shop);
  const { hourlyRateCents, electricityCentsPerMwh, labourRateCents, postageCents } = settings;
  const isPriced = ({ priceCents }: Readonly<{ priceCents: number | null }>) => priceCents !== null;
  return (
    [hourlyRateCents, electricityCentsPerMwh, labourRateCents, postageCents].some(
      (cents) => cents !== null,
    ) ||
    storeFees.length > 0 ||
    shop.filaments.values().some(isPriced) ||
    shop.spools.values().some(isPriced) ||
    shop.printers.values().some((printer) => printer.hourlyRateCents !== null) ||
    shop.parts.values().some(({ bought }) => bought !== null && isPriced(bought)) ||
    shop.orders
      .values()
      .some((order) => (order.currency ?? currency) === currency && order.lines.some(isPriced))
  );
}

/** The one currency that is named, or null if there is none or several. */
export function onlyCurrency(named: readonly (string | null | undefined)[]): string | null {
  const [first = null, ...others] = distinct(named.flatMap((currency) => currency ?? []));
  return others.length === 0 ? first : null;
}

/** A bare `$` can also be Canadian or Australian, which is why a person is asked. */
const USUAL_MEANINGS: Readonly<Partial<Record<string, string>>> = { $: 'USD', '€': 'EUR', '£': 'GBP' };

const currencyOfSign = (sign: string) =>
  Intl.supportedValuesOf('currency').includes(sign) ? sign : USUAL_MEANINGS[sign];

/** The currency of a file's orders, or of the prices that it could not import. */
export const currencyOfImport = ({ commands, errors }: Pick<ImportPreview, 'commands' | 'errors'>) =>
  onlyCurrency([
    ...commands.map((command) => (command.type === 'order.create' ? command.currency : null)),
    ...errors.map(({ reason }) =>
      reason?.code === 'foreignPrice' ? currencyOfSign(reason.params.sign) : null,
    ),
  ]);
