/** The farm's records: 40 printers, 150 spools, 500 open jobs and a month of history. Batches keep loading quick. */
import type { SingleInput } from '#shared/domain/commands.ts';
import { DAY_MS, HOUR_MS } from '#shared/lib/time.ts';
import type { Event } from '../sample-history.ts';
import {
  CUSTOMERS,
  cycle,
  FILAMENTS,
  numbered,
  PARTS,
  PRINTERS,
  REVISION,
  type Slice,
  SLICES,
} from './catalogue.ts';
import { HISTORY_BEGINS_AGO, HISTORY_ENDS_AGO, PAST_JOBS, pastMonth } from './history.ts';
import { farmOrders, ORDER_JOBS } from './orders.ts';

const SPOOLS = 150;
const OPEN_JOBS = 500;
/** This many new jobs fit in one WebSocket message. */
const BATCH = 120;

const OPERATORS = ['Ada', 'Ben', 'Mira'];

/** The library's id of a slice's file. */
type FileIds = (slice: Slice) => string;

/** The job that the nth printer is printing when the farm opens. */
export const openingJob = (n: number) => numbered('J', PAST_JOBS + n);

function equipment(): SingleInput[] {
  return [
    {
      type: 'settings.edit',
      purpose: 'selling',
      timeZone: Intl.DateTimeFormat().resolvedOptions().timeZone,
      staffedHours: [{ days: [1, 2, 3, 4, 5, 6, 7], from: '07:00', to: '20:00' }],
      hourlyRateCents: 40,
      powerWatts: 110,
      electricityCentsPerMwh: 28_500,
      labourRateCents: 2_400,
      postageCents: 590,
      storeFees: [{ store: 'shopify', percent: 2, perOrderCents: 25 }],
    },
    ...FILAMENTS.map((filament): SingleInput => {
      const reorderBelowMg = filament.material === 'TPU' ? 3_000_000 : null;
      return { type: 'filament.create', ...filament, netMg: 1_000_000, emptyReelMg: 200_000, reorderBelowMg };
    }),
    ...PRINTERS.map(({ id, series: { maker, model, group, slots } }): SingleInput => ({
      type: 'printer.create',
      id,
      maker,
      model,
      group,
      slots,
      nozzlesUm: [400],
    })),
  ];
}

const maintenance = (): SingleInput[] =>
  PRINTERS.map(({ id }, n) => ({
    type: 'task.create',
    printer: id,
    name: 'Lubricate rods and rails',
    everyHours: 200,
    usedSeconds: (n % 19 === 8 ? 190 : n * 3) * 3600,
  }));

/** Today's spools, in the printers and on the shelves. */
function spools(): SingleInput[] {
  const loaded = PRINTERS.flatMap(({ id, filaments }) =>
    filaments.map((filament, n) => ({ filament, printer: id, slot: n + 1 })),
  );
  const used = PRINTERS.map(({ filament }) => filament);
  const stock = [...FILAMENTS, ...used];
  const spool = (n: number, filament: string, grams: number, location = ''): SingleInput => ({
    type: 'spool.create',
    id: numbered('S', n),
    filament: { id: filament },
    totalMg: 1_000_000,
    remainingMg: grams * 1000,
    weightDoubts: n % 5 === 0 && (location === '' || grams < 1000) ? ['unwatched'] : [],
    location,
  });
  return [
    ...loaded.flatMap(({ filament, printer, slot }, n): SingleInput[] => [
      spool(n, filament.id, 1000),
      { type: 'spool.move', id: numbered('S', n), printer, slot },
    ]),
    ...Array.from({ length: SPOOLS - loaded.length }, (_, n) => {
      const grams = n % 4 === 3 ? 90 + ((n * 137) % 800) : 1000;
      return spool(
        loaded.length + n,
        cycle(stock, n).id,
        grams,
        `Shelf ${cycle(['A', 'B', 'C', 'D'], n >> 2)}`,
      );
    }),
  ];
}

function parts(fileId: FileIds): SingleInput[] {
  const { current, earlier } = REVISION;
  return [
    ...PARTS.map(({ id, name }): SingleInput => {
      const slices = [earlier, ...SLICES].filter(({ partId }) => partId === id);
      return { type: 'part.create', id, name, plates: slices.map((slice) => ({ fileId: fileId(slice) })) };
    }),
    {
      type: 'part.setPlate',
      id: current.partId,
      fileId: fileId(current),
      replaces: { fileId: fileId(earlier) },
      sameShape: true,
    },
  ];
}

/** What a job asks for to fill some plates of the printer's usual part, in the colour that is loaded. */
const usualWork = ({ slice, filament }: (typeof PRINTERS)[number], plates: number) => ({
  part: slice.partId,
  parts: plates * slice.part.count,
  colour: filament.colour,
});

/** The first jobs are those of the opening prints. A few of the others are overdue, urgent or on hold. */
function openJobs(now: number): SingleInput[] {
  return Array.from({ length: OPEN_JOBS - ORDER_JOBS }, (_, n): SingleInput[] => {
    const id = openingJob(n);
    const days = n % 83 === 45 ? -1 - (n % 2) : 3 + ((n * 11) % 21);
    const create: SingleInput = {
      type: 'job.create',
      id,
      ...usualWork(cycle(PRINTERS, n), cycle([1, 2, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 3], n)),
      customer: cycle(CUSTOMERS, n * 3),
      dueAt: n % 5 === 4 ? null : Math.ceil(now / HOUR_MS) * HOUR_MS + days * DAY_MS,
      priority: n % 61 === 50 ? 1 : 0,
    };
    if (n % 120 !== 70) return [create];
    return [
      { ...create, note: 'Waiting for the customer to approve the sample' },
      { type: 'job.hold', id, held: true },
    ];
  }).flat();
}

/** Returns the farm's events in order. They all succeed on an empty shop whose library has the files. */
export function farmEvents(fileId: FileIds, now: number): readonly Event[] {
  const jobs = openJobs(now);
  return [
    { ago: HISTORY_BEGINS_AGO + HOUR_MS, commands: [...equipment(), ...parts(fileId)] },
    ...pastMonth(now),
    { ago: HISTORY_ENDS_AGO, commands: [...spools(), ...maintenance()] },
    ...Array.from({ length: Math.ceil(jobs.length / BATCH) }, (_, n) => ({
      ago: (12 - n) * HOUR_MS,
      commands: jobs.slice(n * BATCH, (n + 1) * BATCH),
    })),
    { ago: 2 * HOUR_MS, commands: farmOrders(fileId, now) },
  ].map(({ ago, commands }, n) => ({
    ago,
    operator: cycle(OPERATORS, n),
    command: { type: 'batch', commands },
  }));
}
