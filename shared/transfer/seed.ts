/**
 * Converts the legacy Python system's records to commands. Its filaments become spools. Jobs are replayed to
 * their final status, so that prints and usage are recorded too. A final weighing sets each spool to the
 * weight in the file. The original timestamps are not preserved.
 */
import type { State } from '../domain/model.ts';
import { Rehearsal } from './rehearsal.ts';
import { type At, readSeed, type SeedFile, type SeedJob } from './seed-file.ts';
import type { Ask } from './sheets/sheet.ts';
import { noPlan, SourceNotes, type SourceOptions, type SourcePlan } from './source.ts';

/**
 * Incrementally plans the import of a state file. Records with known ids are left unchanged.
 * @param json the parsed file
 */
export function* seedSteps(
  json: unknown,
  shop: State,
  { most = { commands: Infinity } }: SourceOptions = {},
): Generator<undefined, SourcePlan> {
  const file = yield* readSeed(json);
  if ('errors' in file) return noPlan(file.errors);
  const notes = new SourceNotes(new Rehearsal(shop));
  for (const step of takeAll(notes, file)) {
    step();
    const tooMuch = notes.overflow(most.commands);
    if (tooMuch !== null) return tooMuch;
    yield;
  }
  return notes.plan();
}

/** Yields one step per record: printers, spools, jobs, then the final weighings. */
function* takeAll(notes: SourceNotes, file: SeedFile): Generator<() => void, undefined> {
  for (const printer of file.printers) yield () => takePrinter(notes, printer);
  const mine: Spools = new Map();
  yield* takeSpools(notes, file, mine);
  // Finished jobs go first, since they release their reservations straight away.
  const rank = ({ value: { status } }: At<SeedJob>) =>
    ['cancelled', 'done', 'queued', 'running'].indexOf(status);
  for (const job of [...file.jobs].sort((one, other) => rank(one) - rank(other)))
    yield () => takeJob(notes, job, mine.has(job.value.filament_id));
  for (const [id, { path, value }] of mine) {
    const left = Math.min(value.remainingMg, value.totalMg);
    yield () => {
      const { remainingMg } = notes.rehearsal.shop.spools.get(id) ?? value;
      if (remainingMg !== left) notes.all(path, [{ type: 'spool.weigh', id, remainingMg: left }]);
    };
  }
}

function takePrinter(notes: SourceNotes, { path, value }: SeedFile['printers'][number]): void {
  const { id, company, model } = value;
  if (notes.rehearsal.shop.printers.has(id)) notes.same.push({ path, id });
  else notes.create(path, id, [{ type: 'printer.create', id, maker: company, model }], { maker: 'company' });
}

type Spools = Map<string, SeedFile['filaments'][number]>;

/**
 * Creates the spools, adding back the weight that replaying finished jobs will deduct. New spools are added
 * to `created`.
 */
function* takeSpools(
  notes: SourceNotes,
  { filaments, jobs }: SeedFile,
  mine: Spools,
): Generator<() => void, undefined> {
  const booked = new Map<string, number>();
  for (const { value } of jobs)
    if (value.status === 'done' && !isKnown(notes, value.id))
      booked.set(
        value.filament_id,
        (booked.get(value.filament_id) ?? 0) + Math.max(0, value.print_weight_in_grams),
      );
  for (const filament of filaments)
    yield () => takeSpool(notes, filament, booked.get(filament.value.id) ?? 0, mine);
}

function takeSpool(
  notes: SourceNotes,
  filament: SeedFile['filaments'][number],
  bookedMg: number,
  mine: Spools,
): void {
  const { path, value } = filament;
  const { id, type, color, totalMg, remainingMg } = value;
  if (notes.rehearsal.shop.spools.has(id)) {
    notes.same.push({ path, id });
    return;
  }
  const create: Ask = {
    type: 'spool.create',
    id,
    filament: { product: { material: type, colour: color } },
    totalMg,
    // Clamp to the total, but pass a negative value through so that validation rejects it.
    remainingMg: remainingMg < 0 ? remainingMg : Math.min(totalMg, remainingMg + bookedMg),
  };
  const names = {
    ...{ material: 'type', colour: 'color' },
    ...{ totalMg: 'total_weight_in_grams', remainingMg: 'remaining_weight_in_grams' },
  };
  if (notes.create(path, id, [create], names)) mine.set(id, filament);
}

const isKnown = ({ rehearsal: { shop } }: SourceNotes, job: string) =>
  shop.jobs.has(job) || shop.archive.jobs.has(job);

/** @param weighable whether this import created the spool, so its weight may be raised to cover the job */
function takeJob(notes: SourceNotes, { path, value }: At<SeedJob>, weighable: boolean): void {
  const {
    id,
    printer_id: printer,
    filament_id: spool,
    filepath: file,
    print_weight_in_grams: weightMg,
    status,
  } = value;
  if (isKnown(notes, id)) {
    notes.same.push({ path, id });
    return;
  }
  const asks: Ask[] = [];
  const there = notes.rehearsal.shop.spools.get(spool);
  // The legacy system allowed overdrawing a spool. Top it up, within its capacity, until the final weighing.
  const wantedMg = (there?.reservedMg ?? 0) + weightMg;
  if (weighable && there !== undefined && there.remainingMg < wantedMg && wantedMg <= there.totalMg)
    asks.push({ type: 'spool.weigh', id: spool, remainingMg: wantedMg });
  asks.push({ type: 'job.create', id, printer, spool, file, weightMg });
  // Skip the fit checks, since the print has already started.
  if (status === 'running' || status === 'done')
    asks.push({ type: 'job.start', id, cleared: true, anyway: true });
  if (status === 'done') asks.push({ type: 'job.finish', id });
  if (status === 'cancelled') asks.push({ type: 'job.cancel', id });
  const names = {
    file: 'filepath',
    weightMg: 'print_weight_in_grams',
    printer: 'printer_id',
    spool: 'filament_id',
  };
  notes.create(path, id, asks, names);
}
