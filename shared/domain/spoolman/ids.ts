/** Spoolman's ids are integers. They are assigned once, when a record is created, and are never reused. */
import { newRecord } from '../fields.ts';
import { lowerCase } from '../letter-case.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';
import { type Vendor, vendorFields } from './schema.ts';

const FIRST_SPARE_ID = 100_001;

/**
 * Both `S-0042` and `S-SM-42`, which was imported from Spoolman, become 42 unless the other came first. Every other
 * record gets a spare id.
 */
export function newSpoolmanId(draft: Draft, table: 'spools' | 'filaments', id: Id): number {
  const prefix = table === 'spools' ? 'S' : 'F';
  const digits = /-0*([1-9]\d{0,4})$/.exec(id)?.[1] ?? '1';
  const claimants = [`${prefix}-${digits.padStart(4, '0')}`, `${prefix}-SM-${digits}`];
  const isFree = claimants.includes(id) && !claimants.some((other) => draft.isTaken(table, other));
  return isFree ? Number(digits) : takeNumber(draft, `spoolman.${table}`, FIRST_SPARE_ID);
}

/** Returns the vendor with this name, ignoring case, and creates it if there is none. */
export function ensureVendor(draft: Draft, name: string, at: number): Vendor {
  const id = lowerCase(name);
  const existing = draft.get('vendors', id);
  if (existing !== undefined) return existing;
  const vendor = newRecord(vendorFields, {
    id,
    name,
    spoolmanId: takeNumber(draft, 'vendors', 1),
    createdAt: at,
  });
  draft.put('vendors', vendor);
  return vendor;
}

function takeNumber(draft: Draft, counter: Id, first: number): number {
  const next = draft.get('counters', counter)?.next ?? first;
  draft.put('counters', { id: counter, next: next + 1 });
  return next;
}
