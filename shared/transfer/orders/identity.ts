/** Decides which of the shop's orders, if any, an order in a file is. */
import type { OrderPreset } from '../../contract/import-export.ts';
import type { Order, State } from '../../domain/model.ts';
import { findByExternalId, ordersWithSameNumber, shopsExternalId } from '../../domain/orders/lookup.ts';
import { liveOrArchived } from '../../domain/state/archives.ts';
import { Draft } from '../../domain/state/draft.ts';
import { bySku, bySource } from '../../domain/state/keys.ts';
import { customerName } from '../../domain/stores/customer.ts';
import { sameText } from '../../domain/text.ts';
import { DAY_MS } from '../../lib/time.ts';
import { plainDigits } from '../sheets/decimals.ts';
import { dueAfter, orderLineOf } from './lines.ts';
import type { FileOrder } from './read.ts';
import { firstOf } from './statuses.ts';

/**
 * `externalId` is the one that the order gets if it is new. `lookalike` has the same number, and only its customer and
 * contents say that it is another order.
 */
export type Identity = Readonly<{ existing: Order | undefined; externalId: string; lookalike?: Order }>;

/** Etsy's Buyer may be a user name, such as `halito`, so there the name on the parcel comes first. */
export function customerOf({ number, rows }: FileOrder, preset?: OrderPreset): string {
  const values = rows.map(({ given }) => given);
  const fullName = [firstOf(values, 'customer'), firstOf(values, 'lastName')].join(' ');
  const names = [fullName, firstOf(values, 'recipient')];
  return customerName(...(preset === 'etsy' ? names.toReversed() : names)) || number;
}

/** A spreadsheet may have turned 1901 into 1,901. In a shop's own table, though, 27.001 may be the real number. */
export function identify(shop: State, order: FileOrder, preset: OrderPreset | undefined): Identity {
  const asWritten = byNumber(shop, order, preset);
  const number = plainDigits(order.number);
  if (asWritten.existing || number === order.number) return asWritten;
  const plain = byNumber(shop, { ...order, number }, preset);
  if (preset !== undefined || !/\.\d{3}$/.test(order.number)) return plain;
  return plain.existing && sameText(plain.existing.customer, customerOf(order)) ? plain : asWritten;
}

function byNumber(shop: State, order: FileOrder, preset: OrderPreset | undefined): Identity {
  if (preset === undefined) return inPlainTable(shop, order);
  if (preset !== 'etsy') return inStore(shop, order, preset);
  // Etsy has one series of numbers for all its shops.
  const externalId = shopsExternalId(shop, `etsy:${order.number}`);
  return { externalId, existing: findByExternalId(shop, externalId) };
}

/** A plain table shares its numbers with the REST API and with our own export. */
function inPlainTable(shop: State, order: FileOrder): Identity {
  const { number } = order;
  // Our export lists a submitter's order too.
  const namesake = findByExternalId(shop, number);
  const externalId =
    namesake && !sameText(namesake.customer, customerOf(order)) ? shopsExternalId(shop, number) : number;
  // Our export gives an order without an external id its own id as the number.
  const own = liveOrArchived(shop, 'orders', number);
  return {
    externalId,
    existing: findByExternalId(shop, externalId) ?? (own?.externalId === null ? own : undefined),
  };
}

const refOf = ({ source, storeRef }: Order) => source?.ref ?? storeRef;

/** Every Shopify store starts at #1001, so the store's id for the order decides. Without one on both sides, its details do. */
function inStore(shop: State, order: FileOrder, preset: OrderPreset): Identity {
  const draft = new Draft(shop);
  const values = order.rows.map(({ given }) => given);
  const ref = firstOf(values, 'storeRef');
  const { orders, freeId: externalId } = ordersWithSameNumber(draft, `${preset}:${order.number}`);
  // WooCommerce numbers an order by its id.
  const connected = [...shop.stores.values()]
    .filter(({ kind }) => kind === preset)
    .flatMap(({ id }) => draft.find('orders', bySource(id, ref ?? order.number)));
  const namesakes = [...connected, ...orders];
  const unsettled = namesakes.filter((other) => ref === undefined || refOf(other) === null);
  const customer = customerOf(order);
  const hasCustomer = (other: Order) =>
    [other.customer, other.source?.customer ?? ''].some((name) => sameText(name, customer));
  // A person may have corrected the name.
  const hasContents = ({ dueAt, lines }: Order) => {
    const due = dueAfter(firstOf(values, 'placedAt'), draft.settings);
    const skus = new Set(lines.map(({ sku, name }) => bySku(sku ?? name)));
    return (
      (dueAt === null || due === undefined || Math.abs(dueAt - due) <= DAY_MS) &&
      values.some((row) => skus.has(bySku(orderLineOf(draft, row, preset).sku)))
    );
  };
  const existing =
    namesakes.find((other) => refOf(other) === ref) ??
    unsettled.find(hasCustomer) ??
    unsettled.find(hasContents);
  return { existing, externalId, lookalike: existing ? undefined : unsettled[0] };
}
