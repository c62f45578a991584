/** Commands and random logs for connected printers. */
import * as fc from 'fast-check';
import { normaliseAddress } from '../../drivers/address.ts';
import { type DriverKind, MANIFESTS } from '../../drivers/manifests.ts';
import { type CommandInput, CommandSchema, InternalCommand, isInternalCommand } from '../commands.ts';
import type { Shop } from '../model.ts';
import { type Machine, type Nozzle, type TrayFacts, UNKNOWN_MACHINE } from '../machines/schema.ts';
import type { Attempt } from '../prints/schema.ts';
import { type } from './commands.ts';
import { file, fileId } from './files.ts';
import { plateFile } from './parts.ts';
import { printer, ShopFixture, spool } from './shop-fixture.ts';
import type { Reading } from '../prints/usage-schema.ts';
import type { Print } from '../prints/schema.ts';

type Told = Readonly<{ outcome?: string; progress?: number; filamentUsedMm?: number | null }>;

/** Stands in for the owner's meter, for a file of 100 g or 33.5 m. An outside print feeds from slot 1. */
function readingOf(shop: Shop, printer: string, print: Print | undefined, told: Told): Reading {
  const { outcome, progress = null, filamentUsedMm: mm = null } = told;
  const share = mm === null ? (outcome === 'done' ? 1 : (progress ?? 0)) : mm / 33_500;
  const guessed = outcome === 'done' && print ? 'computed' : progress === null ? 'unknown' : 'estimated';
  const loaded = { tool: 0, slot: 1, spool: shop.printers.get(printer)?.loaded[0], weightMg: 100_000 };
  const usage = (print?.materials ?? [loaded]).map(({ tool, slot, spool, weightMg }) => ({
    tool,
    slot,
    spool: spool || null,
    usedMg: print || mm !== null ? Math.round(weightMg * share) : 0,
    source: mm === null ? guessed : ('measured' as const),
  }));
  return { usage, duration: null, skippedParts: 0 } as Reading;
}

type AnyInput = CommandInput | InternalCommand;

/** Builds the command as a workstation does, from the manifest. */
export function connect(
  id: string,
  {
    kind = 'moonraker',
    url = `${id}.local`,
    ...more
  }: { kind?: DriverKind; url?: string; [field: string]: unknown } = {},
): InternalCommand {
  const { address, traits } = MANIFESTS[kind];
  return { type: 'printer.connect', id, kind, traits, url: normaliseAddress(address, url) ?? url, ...more };
}

/** A job for the file in `CONNECTED_SETUP`. */
export const fileJob = (id: string, overrides: object = {}): CommandInput => ({
  type: 'job.create',
  id,
  fileId: fileId('Würfel 2.gcode'),
  ...overrides,
});

/** Connected printers P1 and P2 with clear plates and spools S1 and S2, and a file that uses 100 g or 33.5 m. */
export const CONNECTED_SETUP: readonly AnyInput[] = [
  file('Würfel 2.gcode'),
  ...[1, 2].flatMap((n): AnyInput[] => [
    printer(`P${n}`, { slots: 2 }),
    spool(`S${n}`),
    { type: 'spool.move', id: `S${n}`, printer: `P${n}`, slot: 1 },
    connect(`P${n}`),
    { type: 'printer.clear', id: `P${n}` },
  ]),
];

/** Confirms that the plate is clear after the printer's last print. */
export const clearPlate = (shop: Shop, id: string) =>
  ({ type: 'printer.clear', id, after: shop.printers.get(id)?.connection?.lastPrint ?? null }) as const;

export const nozzle = (diameterUm: number, side: Nozzle['side'] = null): Nozzle => ({
  diameterUm,
  type: null,
  side,
});

export const tray = (slot: number, facts: Partial<TrayFacts> = {}): TrayFacts => ({
  slot,
  label: String(slot),
  external: false,
  loaded: null,
  material: null,
  colourHex: null,
  profileId: null,
  tag: null,
  nozzles: null,
  ...facts,
});

/** Builds the reports that a printer's owner would send in the shop's current state. */
export function reportsOf(shop: Shop, id: string) {
  const record = shop.printers.get(id);
  const print = record?.print ?? 'none';
  const from = shop.prints.get(print)?.attempt?.state ?? 'ended';
  const subject = { printer: id, print, generation: record?.connection?.generation ?? 0 };
  const unreported = {
    traits: record?.connection?.traits ?? MANIFESTS.moonraker.traits,
    identity: null,
    fingerprint: null,
    maker: null,
    model: null,
    nozzleUm: null,
    slots: null,
  };
  return {
    advance: (to: Attempt['state'], more: object = {}): InternalCommand => ({
      type: 'print.advance',
      ...subject,
      from,
      to,
      ...more,
    }),
    release: (): InternalCommand => ({
      type: 'print.release',
      ...subject,
      from,
      reason: { code: 'storageFull', detail: '' },
    }),
    end: (outcome: 'done' | 'cancelled' | 'failed', more: object = {}): InternalCommand => ({
      type: 'print.end',
      ...subject,
      outcome,
      reading: readingOf(shop, id, shop.prints.get(subject.print), { outcome, ...more }),
      ...more,
    }),
    run: (active: boolean, more: object = {}): InternalCommand => ({
      type: 'printer.run',
      ...subject,
      print: null,
      file: 'own.gcode',
      shows: active ? 'run' : 'result',
      reading: readingOf(shop, id, undefined, more),
      ...more,
    }),
    identify: (more: object): InternalCommand => ({
      type: 'printer.identify',
      ...subject,
      ...unreported,
      ...more,
    }),
    machine: (facts: Partial<Machine>): InternalCommand => ({
      type: 'printer.report',
      ...subject,
      machine: { ...UNKNOWN_MACHINE, ...facts },
    }),
    /** The reading of the heaters that follows a confirmation or a print. By default, they are off. */
    consent: (targets: readonly number[] = []): InternalCommand => ({
      type: 'printer.consent',
      ...subject,
      after: ['confirmation', 'print'],
      targets,
      leftOn: [],
    }),
    removed: (name: string): InternalCommand => ({ type: 'printer.fileRemoved', ...subject, name }),
    assign: (owner: string): InternalCommand => ({
      type: 'printer.assign',
      assignments: [{ ...subject, owner }],
    }),
  };
}

/**
 * A step builds its command from the current state, since a report with a random generation would almost
 * never apply.
 */
type Step = (shop: ShopFixture, printer: string) => AnyInput;

const jobId = fc.constantFrom('A', 'B', 'C');
const start = jobId.map((id): Step => (_, printer) => ({
  type: 'job.start',
  id,
  printer,
  cleared: true,
  anyway: true,
}));
const advance = fc.constantFrom<Attempt['state']>('starting', 'printing', 'unknown').map(
  (to): Step =>
    (shop, id) =>
      reportsOf(shop, id).advance(to),
);
const end = fc.tuple(fc.constantFrom('done', 'cancelled', 'failed'), fc.option(fc.nat(50_000))).map(
  ([outcome, filamentUsedMm]): Step =>
    (shop, id) =>
      reportsOf(shop, id).end(outcome, { progress: 0.3, filamentUsedMm }),
);
const onPrint = type(
  'job.stop',
  'job.requeue',
  'job.finish',
  'job.fail',
  'job.cancel',
  'job.changeSpool',
).map((type): Step => (shop, id) => {
  const print = shop.prints.get(shop.printer(id).print);
  return { type, id: print?.job ?? 'none', print: print?.id, spool: 'S3' };
});
const other = fc.constantFrom<Step>(
  (_, id) => connect(id),
  (_, id) => connect(id, { url: `${id}.example` }),
  (_, id) => ({ type: 'printer.disconnect', id }),
  (shop, id) => ({ type: 'printer.edit', id, autoDispatch: !shop.printer(id).autoDispatch }),
  () => ({ type: 'spoolman.use', id: 'S1', mg: 30_000 }),
  (shop, id) => ({ type: 'printer.maintain', id, on: shop.printer(id).state === 'ready' }),
  (shop, id) => reportsOf(shop, id).run(shop.printer(id).state === 'ready'),
  (shop, id) => reportsOf(shop, id).release(),
  (shop, id) => reportsOf(shop, id).assign('node-2'),
  (shop, id) =>
    reportsOf(shop, id).machine({
      toolMapping: 'mapped',
      trays: [tray(1, { material: 'PLA', colourHex: '#ff0000' }), tray(2)],
    }),
  (shop) => ({ type: 'spool.weigh', id: 'S1', remainingMg: Math.floor(shop.spool('S1').remainingMg * 0.98) }),
);
const resume = jobId.map((id): Step => () => ({ type: 'job.hold', id, held: false }));
const undo = fc.nat(3).map((back): Step => (shop) => ({
  type: 'activity.undo',
  id: String(shop.archive.activity.length - back),
}));
const automatic = fc.constantFrom<Step>(clearPlate, (shop, printer) => ({
  type: 'job.dispatch',
  id: 'C',
  printer,
  after: clearPlate(shop, printer).after,
  decision: 'next',
}));
const step = fc.oneof(start, automatic, { weight: 3, arbitrary: advance }, end, onPrint, other, resume, undo);

const spoolId = fc.constantFrom('S1', 'S2', 'S3');
const ending = fc.record({
  outcome: fc.constantFrom('done', 'cancelled', 'failed', undefined),
  progress: fc.constantFrom(0.3, undefined),
  filamentUsedMm: fc.option(fc.nat(20_000)),
});
/** One of the latest prints. */
const recent = fc.nat(2).map((back) => (shop: Shop) => [...shop.prints.values()].at(-1 - back));
const run = fc.tuple(fc.boolean(), fc.constantFrom('1', '2'), ending).map(
  ([active, run, told]): Step =>
    (shop, id) =>
      reportsOf(shop, id).run(active, { file: `${run}.gcode`, ...told }),
);
const pastRun = fc
  .tuple(fc.nat(3), ending, fc.boolean())
  .map(([n, told, imported]): Step => (shop, printer) => ({
    type: 'printer.pastRun',
    printer,
    file: `${n}.gcode`,
    historyKey: `${n}`,
    seen: 'end',
    imported,
    startedAt: shop.now - 9_000,
    endedAt: shop.now - n * 1_000,
    outcome: told.outcome,
    reading: readingOf(shop, printer, undefined, told),
  }));
const meter = fc.tuple(recent, ending, fc.nat(2)).map(([pick, told, skippedParts]): Step => (shop, id) => {
  const { id: print = 'none', printer = id } = pick(shop) ?? {};
  const generation = shop.printer(printer).connection?.generation ?? 0;
  const reading = { ...readingOf(shop, printer, undefined, told), skippedParts };
  return { type: 'print.meter', print, generation, reading };
});
const correction = fc.record(
  {
    usage: fc.array(fc.record({ spool: fc.option(spoolId), usedMg: fc.nat(50_000) }), { maxLength: 2 }),
    durationSeconds: fc.integer({ min: 1, max: 9_000 }),
    outcome: fc.constantFrom('done', 'failed', 'cancelled'),
    reviewed: fc.boolean(),
  },
  { requiredKeys: [] },
);
const correct = fc
  .tuple(recent, correction)
  .map(([pick, body]): Step => (shop) => ({ type: 'print.correct', id: pick(shop)?.id ?? 'none', ...body }));
const assign = fc
  .tuple(recent, fc.option(jobId))
  .map(([pick, job]): Step => (shop) => ({ type: 'print.assign', id: pick(shop)?.id ?? 'none', job }));
const report = fc
  .tuple(spoolId, fc.constantFrom(500, 30_000, 100_000), fc.boolean())
  .map(([id, mg, isLength]): Step => () => ({ type: 'spoolman.use', id, mg, isLength }));
const onJob = fc
  .tuple(jobId, fc.constantFrom('job.cancel', 'job.reject'))
  .map(([id, type]): Step => () => ({ type, id, reason: 'Warped' }));
const answer = fc
  .tuple(recent, fc.constantFrom('print.fail', 'print.cancel'), fc.boolean())
  .map(([pick, type, retry]): Step => (shop) => ({ type, id: pick(shop)?.id ?? 'none', retry }));
const replace = fc.tuple(spoolId, fc.boolean()).map(([spool, retire]): Step => (shop, id) => {
  const from = shop.printer(id).loaded[0] ?? null;
  return { type: 'printer.changeSpool', id, from, spool, retire, anyway: true };
});
const usageStep = fc.oneof(
  { weight: 4, arbitrary: step },
  { weight: 3, arbitrary: run },
  { weight: 2, arbitrary: undo },
  { weight: 2, arbitrary: assign },
  pastRun,
  meter,
  correct,
  report,
  onJob,
  answer,
  replace,
);

/** Prints the next copy of a job, one step at a time, so that most logs have prints that have ended. */
const proceed = fc
  .tuple(jobId, fc.constantFrom('done', 'failed', 'failed', 'cancelled'))
  .map(([job, outcome]): Step => (shop, printer) => {
    const state = shop.prints.get(shop.printer(printer).print)?.attempt?.state;
    const owner = reportsOf(shop, printer);
    if (state === undefined) return { type: 'job.start', id: job, printer, cleared: true, anyway: true };
    return state === 'uploading' ? owner.advance('starting') : owner.end(outcome, { progress: 0.3 });
  });
const overrule = fc
  .tuple(fc.nat(5), fc.constantFrom('done', 'failed', 'cancelled'))
  .map(([back, outcome]): Step => (shop) => ({
    type: 'print.correct',
    id: [...shop.prints.keys()].at(-1 - back) ?? 'none',
    outcome,
  }));
const outcomeStep = fc.oneof(
  { weight: 6, arbitrary: proceed },
  { weight: 2, arbitrary: overrule },
  usageStep,
  answer,
  resume,
  undo,
);

const logsOf = (anyStep: fc.Arbitrary<Step>) =>
  fc.array(fc.tuple(anyStep, fc.constantFrom('P1', 'P2')), { maxLength: 120, size: 'max' }).map((steps) => {
    const log: AnyInput[] = [
      ...CONNECTED_SETUP,
      { type: 'printer.edit', id: 'P1', autoDispatch: true },
      { type: 'printer.clear', id: 'P1' },
      spool('S3'),
      { type: 'spool.move', id: 'S3', printer: 'P1', slot: 2 },
      fileJob('A'),
      fileJob('B', { copies: 3, spool: 'S1' }),
      plateFile('pair', { quantity: 2 }),
      fileJob('C', { parts: 5, fileId: fileId('pair') }),
    ];
    const shop = new ShopFixture().do(...log);
    for (const [build, id] of steps) {
      const input = build(shop, id);
      shop.try(input);
      log.push(input);
    }
    return log.map((input) => (isInternalCommand(input) ? InternalCommand : CommandSchema).parse(input));
  });

/** Random logs in which people and owners act on the same prints. */
export const connectedLogs = logsOf(step);

/** The same, with outside prints, readings, Spoolman reports, corrections and assignments. */
export const usageLogs = logsOf(usageStep);

/** Logs in which many prints end, and people correct their outcomes. */
export const outcomeLogs = logsOf(outcomeStep);
