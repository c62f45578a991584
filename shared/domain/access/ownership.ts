/**
 * Who owns a record. The files, parts, jobs and orders that a submitter makes are theirs, and the rest are the shop's.
 * Other roles are limited only by their permissions.
 */
import { type Entities, isPublicTable, type PublicTable, type TableName } from '../entities.ts';
import { newRecord } from '../fields.ts';
import type { Order } from '../orders/schema.ts';
import type { ShippedParts } from '../orders/shipment-schema.ts';
import type { Lots } from '../parts/lot-schema.ts';
import type { Part, PartPlate } from '../parts/schema.ts';
import { printerFields } from '../printers/schema.ts';
import { DEFAULT_SETTINGS } from '../settings/schema.ts';
import type { Draft } from '../state/draft.ts';
import { byFile, byPart } from '../state/keys.ts';
import type { Id } from '../text.ts';
import { fileAsSentBy } from './sent-file.ts';

/** The lookups that the rules need. A caller that has only a `State` can wrap it in a new `Draft`. */
type Records = Pick<Draft, 'find'>;
type Test<R> = (record: R, submitter: Id, records: Records) => boolean;

/** What a submitter may do with a table's records. An action without a test is forbidden. */
type Rule<R> = Readonly<{
  read?: Test<R>;
  change?: Test<R>;
  /** Leaves out what a readable record says about the shop and other people. */
  show?: (record: R, submitter: Id) => R;
}>;

const SHOP_ONLY = {};
const always = () => true;
const isOwn = ({ submittedBy }: Readonly<{ submittedBy: Id | null }>, submitter: Id) =>
  submittedBy === submitter;

const pick = <R, K extends keyof R>(record: R, ...names: K[]) =>
  Object.fromEntries(names.map((name) => [name, record[name]])) as Pick<R, K>;

const unpriced = (lots: Lots): Lots => lots.map(({ quantity }) => ({ print: null, quantity }));
const unpricedRows = (rows: readonly ShippedParts[]) =>
  rows.map((row) => ({ ...row, lots: unpriced(row.lots) }));

/** A submitter sees what was shipped and when, but not what it cost the shop. */
const withoutCosts = (order: Order): Order => ({
  ...order,
  shipments: order.shipments.map((shipment) => ({
    ...shipment,
    lines: shipment.lines.map((line) => ({ ...line, boughtParts: [], labourMinutes: 0, labourCents: null })),
    items: unpricedRows(shipment.items),
    packaging: [],
    postageCents: null,
    feeCents: null,
  })),
  returns: order.returns.map((returned) => ({ ...returned, items: unpricedRows(returned.items) })),
});

const withoutOthers = (entry: PartPlate): PartPlate =>
  entry.member ? { ...entry, member: { ...entry.member, heldBy: null } } : entry;

const RULES: { readonly [T in PublicTable]: Rule<Entities[T]> } = {
  // `failedStarts` is hidden, because a printer's reason may name someone else's print.
  jobs: { read: isOwn, change: isOwn, show: (job) => ({ ...job, failedStarts: [] }) },
  orders: { read: isOwn, change: isOwn, show: withoutCosts },
  parts: {
    read: isOwn,
    change: (part, submitter, records) => isOwn(part, submitter) && !isUsedByOthers(records, part, submitter),
    show: (part) => ({
      ...part,
      plates: part.plates.map(withoutOthers),
      lots: unpriced(part.lots),
      adjustments: [],
    }),
  },
  files: {
    // A mixed plate's file is hidden, because it may have other people's objects.
    read: ({ id }, submitter, records) =>
      records
        .find('parts', byFile(id))
        .some(
          (part) =>
            isOwn(part, submitter) && !part.plates.some(({ fileId, member }) => member && fileId === id),
        ),
    show: (file, submitter) => ({
      ...fileAsSentBy(file, submitter),
      folder: '',
      tags: [],
      ejects: false,
      acceptedAsWhole: false,
      profile: null,
      holders: [],
      unqueuedPlates: [],
      senders: [],
    }),
  },
  printers: {
    read: always,
    // A submitter sees only what they need to slice for the printer, and whether it is busy.
    show: (printer) =>
      newRecord(printerFields, {
        ...pick(printer, 'id', 'name', 'maker', 'model', 'slicerModels', 'nozzlesUm', 'createdAt'),
        ...pick(printer, 'widthMm', 'depthMm', 'heightMm', 'retired', 'state', 'print'),
      }),
  },
  settings: {
    read: always,
    show: (settings) => ({
      ...DEFAULT_SETTINGS,
      ...pick(settings, 'timeZone', 'currency', 'approvalRequired', 'anyColour'),
    }),
  },
  users: { read: ({ id }, submitter) => id === submitter },
  tokens: SHOP_ONLY,
  formerNames: SHOP_ONLY,
  filaments: SHOP_ONLY,
  spools: SHOP_ONLY,
  tasks: SHOP_ONLY,
  products: SHOP_ONLY,
  prints: SHOP_ONLY,
  counters: SHOP_ONLY,
  firstPrices: SHOP_ONLY,
  priceCorrections: SHOP_ONLY,
  vendors: SHOP_ONLY,
  extraFields: SHOP_ONLY,
  spoolmanSettings: SHOP_ONLY,
  watchedFolders: SHOP_ONLY,
  slicers: SHOP_ONLY,
  renderers: SHOP_ONLY,
  slicings: SHOP_ONLY,
  stores: SHOP_ONLY,
  detectors: SHOP_ONLY,
};

// Each table is paired with its rule, but TypeScript cannot correlate them across a union.
const ruleOf = <T extends TableName>(table: T) =>
  (isPublicTable(table) ? RULES[table] : SHOP_ONLY) as Rule<Entities[T]>;

/**
 * Whether a submitter may read or change a record. Every API and screen asks this. A missing record gets the same
 * answer as someone else's.
 */
export const submitterMay = <T extends TableName>(
  records: Records,
  submitter: Id,
  action: 'read' | 'change',
  table: T,
  record: Entities[T] | undefined,
): boolean => record !== undefined && ruleOf(table)[action]?.(record, submitter, records) === true;

/** The record as a submitter sees it, or undefined if they may not read it. */
export function shownTo<T extends TableName>(
  records: Records,
  submitter: Id,
  table: T,
  record: Entities[T] | undefined,
): Entities[T] | undefined {
  if (record === undefined || !submitterMay(records, submitter, 'read', table, record)) return undefined;
  return ruleOf(table).show?.(record, submitter) ?? record;
}

/** Whether submitters may read any of a table's records. */
export const isOpenToSubmitters = (table: TableName): boolean => ruleOf(table).read !== undefined;

/**
 * Whether a part is in stock, or a product or someone else's order or open job uses it.
 * @param submitter null for a watched folder, whose jobs have no submitter and which has no orders
 */
export function isUsedByOthers(records: Records, { id, stock }: Part, submitter: Id | null): boolean {
  const key = byPart(id);
  return (
    stock.length > 0 ||
    records.find('products', key).length > 0 ||
    records.find('orders', key).some((order) => submitter === null || order.submittedBy !== submitter) ||
    records.find('jobs', key).some((job) => job.completedAt === null && job.submittedBy !== submitter)
  );
}
