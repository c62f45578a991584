/**
 * Converts the legacy Python system's records to commands. Its filaments become spools. Jobs are replayed to
 * their final status, so that prints and usage are recorded too. A final weighing sets each spool to the
 * weight in the file. The original timestamps are not preserved.
 */
import type { State } from '../domain/model.ts';
import { addTo } from '../lib/maps.ts';
import { DryRun } from './dry-run.ts';
import { type Located, readLegacyFile, type LegacyFile, type LegacyJob } from './legacy-file.ts';
import type { UnvalidatedCommand } from './sheets/sheet.ts';
import { failedJsonPlan, JsonPlanBuilder, type JsonPlanOptions, type JsonPlan } from './json-plan.ts';

/**
 * Incrementally plans the import of a state file. Records with known ids are left unchanged.
 * @param json the parsed file
 */
export function* legacySteps(
  json: unknown,
  shop: State,
  { limits = { commands: Infinity } }: JsonPlanOptions = {},
): Generator<undefined, JsonPlan> {
  const file = yield* readLegacyFile(json);
  if ('errors' in file) return failedJsonPlan(file.errors);
  const builder = new JsonPlanBuilder(new DryRun(shop));
  for (const step of importSteps(builder, file)) {
    step();
    const overflow = builder.overflow(limits.commands);
    if (overflow !== null) return overflow;
    yield;
  }
  return builder.plan();
}

/** Yields one step per record: printers, spools, jobs, then the final weighings. */
function* importSteps(builder: JsonPlanBuilder, file: LegacyFile): Generator<() => void, undefined> {
  for (const printer of file.printers) yield () => importPrinter(builder, printer);
  const created: Spools = new Map();
  yield* importSpools(builder, file, created);
  // Finished jobs go first, since they release their reservations straight away.
  const rank = ({ value: { status } }: Located<LegacyJob>) =>
    ['cancelled', 'done', 'queued', 'running'].indexOf(status);
  for (const job of [...file.jobs].sort((a, b) => rank(a) - rank(b)))
    yield () => importJob(builder, job, created.has(job.value.filament_id));
  for (const [id, { path, value }] of created) {
    const left = Math.min(value.remainingMg, value.totalMg);
    yield () => {
      const { remainingMg } = builder.dryRun.shop.spools.get(id) ?? value;
      if (remainingMg !== left) builder.tryAll(path, [{ type: 'spool.weigh', id, remainingMg: left }]);
    };
  }
}

function importPrinter(builder: JsonPlanBuilder, { path, value }: LegacyFile['printers'][number]): void {
  const { id, company, model } = value;
  if (builder.dryRun.shop.printers.has(id)) builder.same.push({ path, id });
  else
    builder.create(path, id, [{ type: 'printer.create', id, maker: company, model }], { maker: 'company' });
}

type Spools = Map<string, LegacyFile['filaments'][number]>;

/**
 * Creates the spools, adding back the weight that replaying finished jobs will deduct. New spools are added
 * to `created`.
 */
function* importSpools(
  builder: JsonPlanBuilder,
  { filaments, jobs }: LegacyFile,
  created: Spools,
): Generator<() => void, undefined> {
  const usedBySpool = new Map<string, number>();
  for (const { value } of jobs)
    if (value.status === 'done' && !isKnown(builder, value.id))
      addTo(usedBySpool, value.filament_id, Math.max(0, value.print_weight_in_grams));
  for (const filament of filaments)
    yield () => importSpool(builder, filament, usedBySpool.get(filament.value.id) ?? 0, created);
}

function importSpool(
  builder: JsonPlanBuilder,
  filament: LegacyFile['filaments'][number],
  usedMg: number,
  created: Spools,
): void {
  const { path, value } = filament;
  const { id, type, color, totalMg, remainingMg } = value;
  if (builder.dryRun.shop.spools.has(id)) {
    builder.same.push({ path, id });
    return;
  }
  const create: UnvalidatedCommand = {
    type: 'spool.create',
    id,
    filament: { product: { material: type, colour: color } },
    totalMg,
    // Clamp to the total, but pass a negative value through so that validation rejects it.
    remainingMg: remainingMg < 0 ? remainingMg : Math.min(totalMg, remainingMg + usedMg),
  };
  const names = {
    material: 'type',
    colour: 'color',
    totalMg: 'total_weight_in_grams',
    remainingMg: 'remaining_weight_in_grams',
  };
  if (builder.create(path, id, [create], names)) created.set(id, filament);
}

const isKnown = ({ dryRun: { shop } }: JsonPlanBuilder, job: string) =>
  shop.jobs.has(job) || shop.archive.jobs.has(job);

/** @param weighable whether this import created the spool, so its weight may be raised to cover the job */
function importJob(builder: JsonPlanBuilder, { path, value }: Located<LegacyJob>, weighable: boolean): void {
  const {
    id,
    printer_id: printer,
    filament_id: spool,
    filepath: file,
    print_weight_in_grams: weightMg,
    status,
  } = value;
  if (isKnown(builder, id)) {
    builder.same.push({ path, id });
    return;
  }
  const commands: UnvalidatedCommand[] = [];
  const current = builder.dryRun.shop.spools.get(spool);
  // The legacy system allowed overdrawing a spool. Top it up, within its capacity, until the final weighing.
  const requiredMg = (current?.reservedMg ?? 0) + weightMg;
  if (weighable && current !== undefined && current.remainingMg < requiredMg && requiredMg <= current.totalMg)
    commands.push({ type: 'spool.weigh', id: spool, remainingMg: requiredMg });
  commands.push({ type: 'job.create', id, printer, spool, file, weightMg });
  // Skip the fit checks, since the print has already started.
  if (status === 'running' || status === 'done')
    commands.push({ type: 'job.start', id, cleared: true, anyway: true });
  if (status === 'done') commands.push({ type: 'job.finish', id });
  if (status === 'cancelled') commands.push({ type: 'job.cancel', id });
  const names = {
    file: 'filepath',
    weightMg: 'print_weight_in_grams',
    printer: 'printer_id',
    spool: 'filament_id',
  };
  builder.create(path, id, commands, names);
}
