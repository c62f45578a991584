/**
 * Generates a long-running shop: 200 printers, 5,000 spools, any number of finished jobs with their prints,
 * 150 running jobs and 1,000 queued ones.
 */
import type { CommandInput } from '#shared/domain/commands.ts';

const PRINTERS = 200;
const SPOOLS = 5_000;
const QUEUED = 1_000;

const SLOTS = 5;
const MATERIALS = ['PLA', 'PETG', 'ABS', 'ASA', 'TPU'];
const COLOURS = ['Black', 'White', 'Red', 'Blue', 'Grey', 'Orange', 'Green', 'Natural'];

/** Every fourth printer is idle and has a wider nozzle. The rest are printing. */
const isFree = (printer: number) => printer % 4 === 0;

/** Yields all commands in chronological order. */
export function* history(finishedJobs: number): Generator<CommandInput> {
  yield* printers();
  yield* spools();
  yield* finished(finishedJobs);
  yield* running();
  yield* queued();
}

function* printers(): Generator<CommandInput> {
  for (let n = 0; n < PRINTERS; n++) {
    const nozzlesUm = [isFree(n) ? 600 : 400];
    const product = { maker: 'Prusa', model: 'MK4S', widthMm: 250 };
    yield { type: 'printer.create', id: `P${n}`, ...product, slots: SLOTS, nozzlesUm };
  }
}

function* spools(): Generator<CommandInput> {
  // The API questions a spool of over 30 kg.
  const full = 30_000_000;
  for (let n = 0; n < SPOOLS; n++) {
    const id = `S${n}`;
    const product = { maker: 'Prusament', material: pick(MATERIALS, n), colour: pick(COLOURS, n >> 3) };
    yield { type: 'spool.create', id, filament: { product }, totalMg: full, remainingMg: full };
    if (n >= PRINTERS * SLOTS) continue;
    yield { type: 'spool.move', id, printer: `P${n % PRINTERS}`, slot: 1 + Math.floor(n / PRINTERS) };
  }
}

function* finished(jobs: number): Generator<CommandInput> {
  for (let n = 0; n < jobs; n++) {
    const id = `J${n}`;
    const file = `order-${n}/bracket-v3.gcode`;
    const assignment = { printer: `P${n % PRINTERS}`, spool: `S${n % SPOOLS}` };
    yield { type: 'job.create', id, ...assignment, file, weightMg: 40_000 + n };
    yield { type: 'job.start', id, cleared: true, anyway: true };
    yield { type: 'job.finish', id };
  }
}

function* running(): Generator<CommandInput> {
  for (let n = 0; n < PRINTERS; n++) {
    if (isFree(n)) continue;
    const id = `R${n}`;
    const file = `running-${n}.gcode`;
    const order = { printer: `P${n}`, spool: `S${n}`, weightMg: 50_000, estimateSeconds: 36_000 };
    yield { type: 'job.create', id, file, ...order };
    yield { type: 'job.start', id, cleared: true, anyway: true };
  }
}

function* queued(): Generator<CommandInput> {
  for (let n = 0; n < QUEUED; n++) {
    const requirements = { material: pick(MATERIALS, n), colour: n % 3 === 0 ? pick(COLOURS, n) : null };
    const order = { copies: 1 + (n % 3), priority: n % 3, nozzleUm: n % 5 === 0 ? 600 : null };
    yield {
      type: 'job.create',
      id: `Q${n}`,
      file: `queued-${n}.gcode`,
      ...requirements,
      ...order,
      weightMg: 30_000 + n,
    };
  }
}

/** Cycles through a non-empty list. */
const pick = <T>(from: readonly T[], n: number): T => from[n % from.length] as T;
