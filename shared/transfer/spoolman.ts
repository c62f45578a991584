/**
 * Converts a Spoolman export to commands. Ids are derived from Spoolman's, so a repeated import recognises
 * its records and leaves them unchanged; the shop's versions may be newer.
 */
import { said } from '../contract/file-flaws.ts';
import type { State } from '../domain/model.ts';
import { Rehearsal } from './rehearsal.ts';
import type { Ask } from './sheets/sheet.ts';
import { noPlan, SourceNotes, type SourceOptions, type SourcePlan } from './source.ts';
import { type At, readSpoolman, type SpoolmanFile, type SpoolmanSpool } from './spoolman-file.ts';
import { cents, cleanText, milli, SpoolmanProducts } from './spoolman-products.ts';
import { MAX_WRONG } from './wrong.ts';

/**
 * Incrementally plans a Spoolman import.
 * @param json the parsed file: an array of spools or filaments, or an object with both
 */
export function* spoolmanSteps(
  json: unknown,
  shop: State,
  { most = { commands: Infinity } }: SourceOptions = {},
): Generator<undefined, SourcePlan> {
  const file = yield* readSpoolman(json);
  if ('errors' in file) return noPlan(file.errors);
  const notes = new SourceNotes(new Rehearsal(shop));
  const products = new SpoolmanProducts(notes, file);
  const takers = [
    ...file.filaments.map(
      ({ path, value }) =>
        () =>
          products.take(path, value),
    ),
    ...file.spools.map((spool) => () => takeSpool(notes, products, spool, file)),
  ];
  for (const take of takers) {
    take();
    const tooMuch = notes.overflow(most.commands);
    if (tooMuch !== null) return tooMuch;
    if (notes.errors.length >= MAX_WRONG) break;
    yield;
  }
  return notes.plan();
}

/** Maps command fields to Spoolman's field names. */
const NAMES = {
  totalMg: 'initial_weight',
  remainingMg: 'used_weight',
  emptyReelMg: 'spool_weight',
  priceCents: 'price',
  openedAt: 'first_used',
  lot: 'lot_nr',
  location: 'location',
  note: 'comment',
} as const;

function takeSpool(
  notes: SourceNotes,
  products: SpoolmanProducts,
  { path, value }: At<SpoolmanSpool>,
  { byId }: SpoolmanFile,
): void {
  const id = `S-SM-${value.id}`;
  if (value.filament) products.take(`${path}.filament`, value.filament);
  const number = value.filament?.id ?? value.filament_id ?? '';
  const product = products.idOf(number);
  if (notes.rehearsal.shop.spools.has(id)) {
    notes.same.push({ path, id });
    return;
  }
  const ofProduct = value.filament ?? byId.get(number);
  if (product === undefined) {
    if (!ofProduct) notes.errors.push({ path: `${path}.filament_id`, ...said('noFilament', { number }) });
    return;
  }
  const total = [
    value.initial_weight,
    ofProduct?.weight,
    (value.remaining_weight ?? 0) + (value.used_weight ?? 0),
  ];
  const totalMg = milli(total.find((weight) => (weight ?? 0) > 0));
  if (totalMg === null) {
    notes.errors.push({ path: `${path}.initial_weight`, ...said('fullUnknown') });
    return;
  }
  const leftMg = milli(value.remaining_weight);
  const usedMg = Math.max(0, milli(value.used_weight) ?? (leftMg === null ? 0 : totalMg - leftMg));
  const create: Ask = {
    type: 'spool.create',
    id,
    filament: { id: product },
    totalMg,
    remainingMg: Math.max(0, totalMg - usedMg),
    location: cleanText(notes, `${path}.location`, value.location, 80),
    lot: cleanText(notes, `${path}.lot_nr`, value.lot_nr, 80),
    note: cleanText(notes, `${path}.comment`, value.comment, 500),
    emptyReelMg: milli(value.spool_weight),
    priceCents: cents(value.price),
    openedAt: value.first_used ?? null,
  };
  notes.create(path, id, value.archived === true ? [create, { type: 'spool.retire', id }] : [create], NAMES);
}
