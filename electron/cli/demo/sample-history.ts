/** The sample shop's commands with realistic timestamps over three days. */
import type { CommandInput } from '#shared/domain/commands.ts';
import { sampleShop } from '#shared/sample/shop.ts';
import { HOUR_MS, MINUTE_MS } from '#shared/lib/time.ts';

export type Event = Readonly<{
  /** Milliseconds before the history ends. */
  ago: number;
  operator: string;
  command: CommandInput;
}>;

type Timed = Readonly<{ hour: number; command: CommandInput }>;

/** The history ends at 14:36 on the third day. Other times are hours since the first midnight. */
export const CAPTURE_MINUTE = 14 * 60 + 36;
const CAPTURE_HOUR = 48 + CAPTURE_MINUTE / 60;
const OPENS = 7.1;
const CLOSES = 20;
/** How far a print got before it was stopped. */
const STOPPED_SHARE = 0.2;
const OPERATORS = ['Ada', 'Ben', 'Mira'] as const;

/** When each printer starts its first job. */
const FIRST_START: Readonly<Record<string, number>> = {
  'MK4S-1': 32.6,
  'MK4S-2': 32.1,
  'XL-1': 7.9,
  'X1C-1': 31.4,
  'X1C-2': 31.9,
  'P1S-1': 33.2,
  'Voron-24': 8.3,
  'K1-Max': 8.1,
};
/** Fixed start times of running, recently finished and cancelled jobs. */
const STARTED: Readonly<Record<string, number>> = {
  'J-0018': 33,
  'J-0025': 43.9,
  'J-0027': 56.1,
  'J-0031': 43.1,
  'J-0033': 60.83,
  'J-0034': 58.1,
  'J-0035': 61.68,
  'J-0036': 55.68,
  'J-0037': 55.2,
  'J-0038': 55.92,
};
const ORDERED: Readonly<Record<string, Readonly<{ customer?: string; priority?: number; dueAt?: number }>>> =
  {
    'J-0039': { customer: 'Lindner Cycles' },
    'J-0041': { customer: 'Hofmann Switchgear' },
    'J-0050': { priority: 2, customer: 'Northbank Phones' },
    'J-0052': { customer: 'Weather & Sons' },
  };

/** Assumes 36 g per hour, rounded to five minutes. */
const estimateOf = (weightMg: number) => Math.max(1, Math.round(weightMg / 1000 / 3)) * 300;

/** Returns the earliest time from `hour` at which the shop is open. */
function nextOpenHour(hour: number): number {
  const day = Math.floor(hour / 24) * 24;
  if (hour - day < OPENS) return day + OPENS;
  return hour - day > CLOSES ? day + 24 + OPENS : hour;
}

/** Returns all events in order. They all succeed on an empty shop. */
export function sampleHistory(): readonly Event[] {
  const free = new Map(Object.entries(FIRST_START));
  const createdAt = new Map<string, number>();
  const started = new Map<string, number>();
  const estimates = new Map<string, number>();
  const printed = new Set(
    sampleShop().flatMap((command) => (command.type === 'job.start' ? command.id : [])),
  );
  let queued = 32.5;
  const timed = sampleShop().flatMap((command, n): Timed | Timed[] => {
    if (command.type === 'job.create') {
      const { id = '', printer, weightMg } = command;
      const estimateSeconds = estimateOf(weightMg ?? 0);
      estimates.set(id, estimateSeconds / 3600);
      const start = STARTED[id] ?? nextOpenHour(free.get(printer ?? '') ?? 0);
      started.set(id, start);
      const isOld = Number(id.slice(2)) <= 38;
      if (!isOld) queued += 1.2;
      const hour = isOld ? Math.max(7.2, start - 0.4 - (n % 5) / 9) : nextOpenHour(queued) + n / 150;
      createdAt.set(id, hour);
      return { hour, command: { ...command, ...ORDERED[id], estimateSeconds } };
    }
    if (command.type === 'job.start') return { hour: started.get(command.id) ?? 0, command };
    if (command.type === 'job.finish' || command.type === 'job.cancel') {
      const start = started.get(command.id) ?? 0;
      const duration = (estimates.get(command.id) ?? 0) * (command.type === 'job.finish' ? 1 : STOPPED_SHARE);
      const end = nextOpenHour(Math.max(start + duration, createdAt.get(command.id) ?? 0) + 0.05);
      const { printer, weightMg, note } = findSampleJob(command.id);
      free.set(printer ?? '', end + 0.25 + (n % 7) / 10);
      if (command.type === 'job.finish' || !printed.has(command.id)) return { hour: end, command };
      // Cancelling alone would leave the filament that the print used unknown.
      const usedMg = Math.round((weightMg ?? 0) * STOPPED_SHARE);
      return [
        { hour: end, command: { type: 'job.fail', id: command.id, usedMg, reason: note } },
        { hour: end, command },
      ];
    }
    return { hour: 6.9 + n / 1000, command };
  });
  const cleared = { hour: 60.7, command: { type: 'printer.clear', id: 'P1S-1' } } as const;
  return [...timed, cleared, ...maintenance()]
    .sort((a, b) => a.hour - b.hour)
    .map(({ hour, command }, n) => ({
      ago: Math.max(MINUTE_MS, Math.round((CAPTURE_HOUR - hour) * HOUR_MS)),
      operator: OPERATORS[Math.floor(n / 4) % OPERATORS.length] ?? OPERATORS[0],
      command,
    }));
}

/** Three tasks for each printer. The plates were washed this morning, and one printer needs lubricating. */
function maintenance(): readonly Timed[] {
  return Object.keys(FIRST_START).flatMap((printer, n) => {
    const idOf = (task: number) => `M-${String(n * 3 + task + 1).padStart(4, '0')}`;
    const unlubricatedHours = printer === 'Voron-24' ? 201 : 15 * n;
    const tasks = [
      { name: 'Wash the build plate', everyHours: 50 },
      {
        name: 'Lubricate rods and rails',
        everyHours: 200,
        everyDays: 90,
        usedSeconds: unlubricatedHours * 3600,
      },
      { name: 'Replace the nozzle', everyHours: 800, usedSeconds: (600 - 70 * n) * 3600 },
    ];
    return [
      ...tasks.map((task, position) => ({
        hour: OPENS,
        command: { type: 'task.create', id: idOf(position), printer, ...task } as const,
      })),
      { hour: 48 + OPENS + n / 100, command: { type: 'task.complete', id: idOf(0) } },
    ];
  });
}

/** Looks up the command that creates a sample job. */
function findSampleJob(job: string) {
  for (const command of sampleShop()) if (command.type === 'job.create' && command.id === job) return command;
  throw new Error(`There is no ${job}.`);
}
