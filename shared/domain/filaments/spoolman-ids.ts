/** Spoolman's ids are integers. They are assigned once, when a record is created, and are never reused. */
import { newRecord } from '../fields.ts';
import { lowerCase } from '../letter-case.ts';
import type { Filament } from '../model.ts';
import type { Draft } from '../state/draft.ts';
import { type Id, sameText } from '../text.ts';
import { type Vendor, vendorFields } from '../spoolman/schema.ts';

const FIRST_SPARE_ID = 100_001;

/**
 * Returns a new record's Spoolman id. `S-0042` gets 42, and so does `S-SM-42`, which was imported from
 * Spoolman, unless the other one exists already. Every other record gets a spare id.
 */
export function newSpoolmanId(draft: Draft, table: 'spools' | 'filaments', id: Id): number {
  const prefix = table === 'spools' ? 'S' : 'F';
  const digits = /-0*([1-9]\d{0,4})$/.exec(id)?.[1] ?? '1';
  const claimants = [`${prefix}-${digits.padStart(4, '0')}`, `${prefix}-SM-${digits}`];
  const isFree = claimants.includes(id) && !claimants.some((other) => draft.isTaken(table, other));
  return isFree ? Number(digits) : takeNumber(draft, `spoolman.${table}`, FIRST_SPARE_ID);
}

/**
 * The key of a vendor that is stored under its number. It starts with a space, so it cannot equal a name,
 * since names are trimmed.
 */
const numberKey = (spoolmanId: number) => ` ${spoolmanId}`;

/**
 * The key under which to store a new vendor. The first vendor with a name is stored under that name, so that
 * a filament's `maker` finds it without a search.
 */
export function vendorKey(draft: Draft, { name, spoolmanId }: Pick<Vendor, 'name' | 'spoolmanId'>): Id {
  const key = lowerCase(name);
  return key === '' || draft.get('vendors', key) !== undefined ? numberKey(spoolmanId) : key;
}

/**
 * A filament's vendor.
 * @param find looks up a key of the `vendors` table
 */
export function vendorOf(
  { maker, spoolman }: Filament,
  find: (key: Id) => Vendor | undefined,
): Vendor | undefined {
  const chosen = spoolman.vendor === null ? undefined : find(numberKey(spoolman.vendor));
  return chosen !== undefined && sameText(chosen.name, maker) ? chosen : find(lowerCase(maker));
}

export function createVendor(draft: Draft, name: string, at: number): Vendor {
  const identity = { name, spoolmanId: takeNumber(draft, 'vendors', 1) };
  const vendor = newRecord(vendorFields, { ...identity, id: vendorKey(draft, identity), createdAt: at });
  draft.put('vendors', vendor);
  return vendor;
}

/** Creates a vendor with this name, ignoring case, if there is none. */
export function ensureVendor(draft: Draft, name: string, at: number): void {
  if (draft.get('vendors', lowerCase(name)) === undefined) createVendor(draft, name, at);
}

function takeNumber(draft: Draft, counter: Id, first: number): number {
  const next = draft.get('counters', counter)?.next ?? first;
  draft.put('counters', { id: counter, next: next + 1 });
  return next;
}
