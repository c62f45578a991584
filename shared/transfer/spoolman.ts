/**
 * Converts a Spoolman export to commands. Ids are derived from Spoolman's, so a repeated import recognises
 * its records and adds only the material and extra fields that they lack; the shop's versions may be newer.
 */
import { fileMessage } from '../contract/file-issues.ts';
import type { State } from '../domain/model.ts';
import { USUAL_SPOOL_MG } from '../domain/spools/usual-spool.ts';
import { DryRun } from './dry-run.ts';
import type { UnvalidatedCommand } from './sheets/sheet.ts';
import { failedJsonPlan, JsonPlanBuilder, type JsonPlanOptions, type JsonPlan } from './json-plan.ts';
import { SpoolmanExtras } from './spoolman-extras.ts';
import { type Located, readSpoolman, type SpoolmanFile, type SpoolmanSpool } from './spoolman-file.ts';
import { cents, cleanText, ID_PREFIX, milli, SpoolmanProducts } from './spoolman-products.ts';
import { MAX_ERRORS } from './limits.ts';

/**
 * Incrementally plans a Spoolman import.
 * @param json the parsed file: an array of spools or filaments, or an object with both
 */
export function* spoolmanSteps(
  json: unknown,
  shop: State,
  { limits = { commands: Infinity } }: JsonPlanOptions = {},
): Generator<undefined, JsonPlan> {
  const file = yield* readSpoolman(json);
  if ('errors' in file) return failedJsonPlan(file.errors);
  const builder = new JsonPlanBuilder(new DryRun(shop));
  const extras = new SpoolmanExtras(builder);
  const products = new SpoolmanProducts(builder, extras, file);
  const steps = [
    ...file.filaments.map(
      ({ path, value }) =>
        () =>
          products.add(path, value),
    ),
    ...file.spools.map((spool) => () => {
      importSpool(builder, products, spool, file);
      extras.addSpool(spool.path, idOf(spool.value), spool.value);
    }),
    () => extras.finish(),
  ];
  for (const step of steps) {
    step();
    const overflow = builder.overflow(limits.commands);
    if (overflow !== null) return overflow;
    if (builder.errors.length >= MAX_ERRORS) break;
    yield;
  }
  return builder.plan();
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

const idOf = ({ id }: SpoolmanSpool) => `S-SM-${id}`;

function importSpool(
  builder: JsonPlanBuilder,
  products: SpoolmanProducts,
  { path, value }: Located<SpoolmanSpool>,
  { byId }: SpoolmanFile,
): void {
  const id = idOf(value);
  if (value.filament) products.add(`${path}.filament`, value.filament);
  const number = value.filament?.id ?? value.filament_id ?? '';
  const product = products.idOf(number);
  const sourceFilament = value.filament ?? byId.get(number);
  if (product === undefined && sourceFilament) return builder.skip(path, fileMessage('filamentSkipped'));
  if (builder.dryRun.shop.spools.has(id)) {
    builder.same.push({ path, id });
    return;
  }
  if (product === undefined) {
    builder.errors.push({ path: `${path}.filament_id`, ...fileMessage('noFilament', { number }) });
    return;
  }
  const total = [
    value.initial_weight,
    sourceFilament?.weight,
    typeof value.remaining_weight === 'number' ? value.remaining_weight + (value.used_weight ?? 0) : null,
  ];
  const knownMg = milli(total.find((weight) => (weight ?? 0) > 0));
  const totalMg = knownMg ?? USUAL_SPOOL_MG;
  if (knownMg === null)
    builder.warnings.push({
      path: `${path}.initial_weight`,
      ...fileMessage('totalAssumed', { grams: totalMg / 1_000 }),
    });
  const leftMg = milli(value.remaining_weight);
  const usedMg = milli(value.used_weight) ?? (leftMg === null ? 0 : totalMg - leftMg);
  // A filament that the shop already had may have another price or reel.
  const inherited = product === ID_PREFIX + number ? undefined : sourceFilament;
  const create: UnvalidatedCommand = {
    type: 'spool.create',
    id,
    filament: { id: product },
    totalMg,
    remainingMg: Math.max(0, totalMg - usedMg),
    weightDoubts: knownMg === null ? ['imported'] : undefined,
    location: cleanText(builder, `${path}.location`, value.location, 80),
    lot: cleanText(builder, `${path}.lot_nr`, value.lot_nr, 80),
    note: cleanText(builder, `${path}.comment`, value.comment, 500),
    emptyReelMg: milli(value.spool_weight ?? inherited?.spool_weight),
    priceCents: cents(value.price ?? inherited?.price),
    openedAt: value.first_used ?? null,
  };
  builder.create(
    path,
    id,
    value.archived === true ? [create, { type: 'spool.retire', id }] : [create],
    NAMES,
  );
}
