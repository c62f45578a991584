/**
 * Sample records for trying out the app, added by one command and removed by another.
 * Unlike the demo shop, they contain no finished work (history cannot be removed), use distinctive ids and
 * are localised.
 */
import type { CommandInput, SingleInput } from '#shared/domain/commands.ts';
import type { Shop } from '#shared/domain/model.ts';
import type { CATALOGUE } from '#shared/i18n/catalogue.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { HOUR_MS } from '#shared/lib/time.ts';

const g = (grams: number) => Math.round(grams * 1_000);

type Note = keyof typeof CATALOGUE.en.shop.samples.notes;
type PrinterSpec = readonly [
  name: string,
  maker: string,
  model: string,
  group: 'front' | 'workshop',
  slots: number,
  nozzleUm: number,
  materials: readonly string[],
  note?: Exclude<Note, 'order'>,
];

const PRINTERS: readonly PrinterSpec[] = [
  ['MK4S-1', 'Prusa', 'MK4S', 'front', 1, 400, ['PLA', 'PETG'], 'window'],
  ['MK4S-2', 'Prusa', 'MK4S', 'front', 1, 400, ['PLA', 'PETG']],
  ['A1-1', 'Bambu Lab', 'A1 mini', 'front', 4, 400, ['PLA', 'PETG', 'TPU']],
  ['X1C-1', 'Bambu Lab', 'X1 Carbon', 'workshop', 4, 400, ['PLA', 'PETG', 'TPU', 'PA'], 'hardened'],
  ['XL-1', 'Prusa', 'XL', 'workshop', 2, 600, ['PLA', 'PETG']],
  ['Voron-1', 'Voron', '2.4 350', 'workshop', 1, 400, ['ABS', 'ASA'], 'enclosed'],
];

type FilamentSpec = readonly [maker: string, material: string, colour: string, hex: string];

const FILAMENTS: readonly FilamentSpec[] = [
  ['Prusament', 'PLA', 'Galaxy Black', '#2a2a2e'],
  ['Prusament', 'PETG', 'Prusa Orange', '#ff6f1e'],
  ['Prusament', 'ASA', 'Signal White', '#f2f2ee'],
  ['Polymaker', 'PLA', 'Cotton White', '#f5f1e6'],
  ['Polymaker', 'PLA', 'Army Blue', '#3f5b7b'],
  ['Bambu Lab', 'PETG', 'Translucent Teal', '#77c4c9'],
  ['eSun', 'TPU', 'Black', '#151515'],
  ['Fillamentum', 'PA', 'Natural', '#e9e3d0'],
];

/** `at`: the printer and slot the spool is loaded in, or its shelf letter. */
type SpoolSpec = readonly [
  filament: number,
  grams: number,
  at: string | readonly [string, number],
  note?: 'low' | 'sealed' | 'dry',
];

const SPOOLS: readonly SpoolSpec[] = [
  [1, 812, ['MK4S-1', 1]],
  [2, 640, ['MK4S-2', 1]],
  [4, 455, ['A1-1', 1]],
  [5, 300, ['A1-1', 2]],
  [6, 904, ['X1C-1', 1]],
  [1, 1_000, ['X1C-1', 2]],
  [4, 730, ['XL-1', 1]],
  [3, 520, ['Voron-1', 1]],
  [1, 1_000, 'A', 'sealed'],
  [2, 1_000, 'A', 'sealed'],
  [4, 24, 'A', 'low'],
  [6, 310, 'B'],
  [7, 386, 'B', 'dry'],
  [8, 750, 'B', 'dry'],
];

/** `dueHours` is relative to now. `on`: the printer and spool number of a running job. */
type JobSpec = readonly [
  file: string,
  grams: number,
  minutes: number,
  material: string,
  more?: Readonly<{
    colour?: string;
    copies?: number;
    priority?: number;
    dueHours?: number;
    order?: string;
    held?: boolean;
    brim?: boolean;
    on?: readonly [string, number];
  }>,
];

const JOBS: readonly JobSpec[] = [
  ['cable_tray_left.gcode', 126, 310, 'PLA', { on: ['MK4S-1', 1], copies: 2 }],
  ['bracket_v4_x2.gcode', 96, 205, 'PETG', { on: ['MK4S-2', 2], order: '1052', dueHours: 30 }],
  ['planter_teal.3mf', 310, 540, 'PETG', { on: ['X1C-1', 5], brim: true }],
  ['bracket_v4_x2.gcode', 96, 205, 'PETG', { order: '1052', dueHours: 30, colour: 'Prusa Orange' }],
  ['sensor_case_outdoor.gcode', 172, 390, 'ASA', { order: '1049', dueHours: 8, priority: 1 }],
  ['drawer_insert_48_bits.3mf', 212, 420, 'PLA', { colour: 'Cotton White' }],
  ['knob_40mm_x6.gcode', 55, 95, 'PLA', { copies: 3 }],
  ['gasket_80mm_x10.3mf', 140, 300, 'TPU', { order: '1055', dueHours: 72 }],
  ['drone_arm_x4.3mf', 118, 260, 'PA', { held: true }],
  ['monitor_riser.gcode', 231, 480, 'PLA', { colour: 'Galaxy Black' }],
];

/** The prefix works in every language and avoids clashes with real records. */
const id = (suffix: string) => `Demo-${suffix}`;
const numbered = (kind: string, n: number) => id(`${kind}${String(n + 1).padStart(2, '0')}`);
const filamentId = (n: number) => numbered('F', n);
const spoolId = (n: number) => numbered('S', n);
const jobId = (n: number) => numbered('J', n);
const printerIds = PRINTERS.map(([name]) => id(name));
const filamentIds = FILAMENTS.map((_, n) => filamentId(n));
const spoolIds = SPOOLS.map((_, n) => spoolId(n));
const jobIds = JOBS.map((_, n) => jobId(n));
const jobIdSet: ReadonlySet<string> = new Set(jobIds);
const spoolIdSet: ReadonlySet<string> = new Set(spoolIds);
const printerIdSet: ReadonlySet<string> = new Set(printerIds);
const filamentIdSet: ReadonlySet<string> = new Set(filamentIds);

/** Whether this is the id of a sample printer, spool or job. */
export const isSample = (recordId: string) =>
  printerIdSet.has(recordId) || spoolIdSet.has(recordId) || jobIdSet.has(recordId);

/**
 * Builds the command that adds the samples to an empty shop.
 * @param now epoch ms; due dates are relative to it
 */
export function addSamplesCommand({ t }: Pick<Translator, 't'>, now: number): CommandInput {
  const note = (key?: Exclude<Note, 'order'>) =>
    key === undefined ? {} : { note: t(`shop.samples.notes.${key}`) };
  const commands: SingleInput[] = [
    ...PRINTERS.map(([name, maker, model, group, slots, nozzleUm, materials, noteKey]): SingleInput => ({
      type: 'printer.create',
      id: id(name),
      maker,
      model,
      group: t(`shop.samples.${group}`),
      slots,
      nozzlesUm: [nozzleUm],
      materials: [...materials],
      ...note(noteKey),
    })),
    ...FILAMENTS.map(([maker, material, colour, hex], n): SingleInput => ({
      type: 'filament.create',
      id: filamentId(n),
      maker,
      material,
      colour,
      hex,
      netMg: g(1_000),
      emptyReelMg: g(200),
      ...(n === 0 && { reorderBelowMg: g(1_500) }),
    })),
    ...SPOOLS.flatMap((spec, n) =>
      spoolCommands(spec, n, (letter) => t('shop.samples.shelf', { letter }), note),
    ),
    ...JOBS.map(([file, grams, minutes, material, options = {}], n): SingleInput => ({
      type: 'job.create',
      id: jobId(n),
      file,
      weightMg: g(grams),
      estimateSeconds: minutes * 60,
      material,
      copies: options.copies ?? 1,
      priority: options.priority ?? 0,
      ...(options.colour !== undefined && { colour: options.colour }),
      ...(options.dueHours !== undefined && { dueAt: now + options.dueHours * HOUR_MS }),
      ...(options.order !== undefined && {
        customer: t('shop.samples.customer'),
        note: t('shop.samples.notes.order', { number: options.order }),
      }),
      ...(options.brim === true && note('brim')),
    })),
    ...JOBS.flatMap(([, , , , { on, held } = {}], n): SingleInput[] => [
      ...(on === undefined
        ? []
        : [{ type: 'job.start' as const, id: jobId(n), printer: id(on[0]), spool: spoolId(on[1] - 1) }]),
      ...(held === true ? [{ type: 'job.hold' as const, id: jobId(n), held: true }] : []),
    ]),
  ];
  return { type: 'batch', commands };
}

function spoolCommands(
  [filament, grams, at, noteKey]: SpoolSpec,
  n: number,
  shelf: (letter: string) => string,
  note: (key?: 'low' | 'sealed' | 'dry') => object,
): readonly SingleInput[] {
  const create: SingleInput = {
    type: 'spool.create',
    id: spoolId(n),
    filament: { id: filamentId(filament - 1) },
    totalMg: g(1_000),
    remainingMg: g(grams),
    ...(typeof at === 'string' && { location: shelf(at) }),
    ...note(noteKey),
  };
  if (typeof at === 'string') return [create];
  return [create, { type: 'spool.move', id: spoolId(n), printer: id(at[0]), slot: at[1] }];
}

type Tables = Pick<Shop, 'printers' | 'filaments' | 'spools' | 'jobs' | 'prints'>;

/**
 * `offer`: the shop is empty. `there`: samples exist and can be removed. `inUse`: real records depend on
 * them. `none`: the shop has no samples.
 */
export type SampleState = 'offer' | 'there' | 'inUse' | 'none';

export function getSampleState(shop: Tables): SampleState {
  const { printers, filaments, spools, jobs } = shop;
  if (printers.size + filaments.size + spools.size + jobs.size === 0) return 'offer';
  const hasSamples =
    printerIds.some((sampleId) => printers.get(sampleId)?.retired === false) ||
    spoolIds.some((sampleId) => spools.get(sampleId)?.retired === false) ||
    filamentIds.some((sampleId) => filaments.get(sampleId)?.retired === false);
  if (!hasSamples) return 'none';
  return isInUse(shop) ? 'inUse' : 'there';
}

const contains = (ids: ReadonlySet<string>, candidate: string | null) =>
  candidate !== null && ids.has(candidate);

/** Whether any real record refers to a sample. */
function isInUse({ jobs, spools, prints }: Tables): boolean {
  for (const { id: recordId, printer, materials, completedAt } of jobs.values()) {
    if (completedAt !== null || jobIdSet.has(recordId)) continue;
    if (contains(printerIdSet, printer) || materials.some(({ spool }) => contains(spoolIdSet, spool)))
      return true;
  }
  for (const { id: recordId, filament, printer, retired } of spools.values()) {
    if (retired || spoolIdSet.has(recordId)) continue;
    if (filamentIdSet.has(filament) || contains(printerIdSet, printer)) return true;
  }
  for (const { job, printer, spool, outcome } of prints.values()) {
    if (outcome !== 'running' || contains(jobIdSet, job)) continue;
    if (printerIdSet.has(printer) || spoolIdSet.has(spool)) return true;
  }
  return false;
}

/** Builds the command that cancels or retires the remaining samples. Valid only in state `there`. */
export function removeSamplesCommand({ printers, filaments, spools, jobs }: Tables): CommandInput {
  const cancelled = jobIds.filter((sampleId) => jobs.get(sampleId)?.completedAt === null);
  const live = (table: ReadonlyMap<string, Readonly<{ retired: boolean }>>, ids: readonly string[]) =>
    ids.filter((sampleId) => table.get(sampleId)?.retired === false);
  return {
    type: 'batch',
    commands: [
      ...cancelled.map((sampleId): SingleInput => ({ type: 'job.cancel', id: sampleId })),
      ...live(spools, spoolIds).map((sampleId): SingleInput => ({ type: 'spool.retire', id: sampleId })),
      ...live(filaments, filamentIds).map((sampleId): SingleInput => ({
        type: 'filament.retire',
        id: sampleId,
      })),
      ...live(printers, printerIds).map((sampleId): SingleInput => ({
        type: 'printer.retire',
        id: sampleId,
      })),
    ],
  };
}
