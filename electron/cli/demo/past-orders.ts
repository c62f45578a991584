/** Prices and four weeks of finished orders, so that the demo has something to report. */
import type { CommandInput } from '#shared/domain/commands.ts';
import { DAY_MS, HOUR_MS } from '#shared/lib/time.ts';
import type { Event } from './sample-history.ts';

const WEEKS = 4;
/** The last order ends before the sample history begins. */
const FIRST_ORDER_AGO = (WEEKS * 7 + 2.4) * DAY_MS;
const SETUP_AGO = FIRST_ORDER_AGO + HOUR_MS;
const MG_PER_HOUR = 17_000;

const CENTS_PER_KG: Readonly<Record<string, number>> = { PLA: 2_190, PETG: 2_690, ABS: 1_990, ASA: 3_290 };
const CUSTOMERS = [
  'Lindner Cycles',
  'Hofmann Switchgear',
  'Northbank Phones',
  'Weather & Sons',
  'City Museum',
];
const OPERATORS = ['Ada', 'Ben', 'Mira'];
const REASONS = [
  'Came off the plate',
  'Warped',
  'Layer shift',
  'Came off the plate',
  'Clogged nozzle',
  'Warped',
  'Came off the plate',
];
const PARTS = ['lamp_mount', 'relay_cover', 'phone_stand', 'rain_gauge', 'display_plinth'];

const PRINTERS = [
  { printer: 'MK4S-1', filament: 'F-0002', hours: 16, copies: 6 },
  { printer: 'MK4S-2', filament: 'F-0001', hours: 14, copies: 5 },
  { printer: 'XL-1', filament: 'F-0003', hours: 20, copies: 4 },
  { printer: 'X1C-1', filament: 'F-0010', hours: 18, copies: 6 },
  { printer: 'X1C-2', filament: 'F-0011', hours: 15, copies: 5 },
  { printer: 'P1S-1', filament: 'F-0006', hours: 12, copies: 4 },
  { printer: 'Voron-24', filament: 'F-0004', hours: 19, copies: 4 },
  { printer: 'K1-Max', filament: 'F-0005', hours: 13, copies: 3 },
];

const RATES: readonly CommandInput[] = [
  { type: 'settings.edit', hourlyRateCents: 40, powerWatts: 110, electricityCentsPerMwh: 28_500 },
  { type: 'printer.edit', id: 'XL-1', hourlyRateCents: 90, powerWatts: 240 },
  { type: 'printer.edit', id: 'Voron-24', hourlyRateCents: 60, powerWatts: 320 },
];

const pick = (choices: readonly string[], n: number) => choices[n % choices.length] ?? '';

/** One order a week and at most one print a day, from a bulk spool that is then retired. */
function ordersOf({ printer, filament, hours, copies }: (typeof PRINTERS)[number], index: number): Event[] {
  const events: Event[] = [];
  const add = (ago: number, command: CommandInput) =>
    events.push({ ago: Math.round(ago), operator: pick(OPERATORS, index), command });
  const spool = `Bulk-${index + 1}`;
  add(SETUP_AGO, {
    type: 'spool.create',
    id: spool,
    filament: { id: filament },
    totalMg: 1e7,
    remainingMg: 1e7,
  });
  for (let week = 0; week < WEEKS; week++) {
    const n = week * PRINTERS.length + index;
    const id = `Order-${1_001 + n}`;
    const printHours = hours + (n % 5) * 0.7;
    const weightMg = Math.round(printHours * MG_PER_HOUR);
    const failedDay = n % 3 === 0 ? n % copies : null;
    const days = failedDay === null ? copies : copies + 1;
    const orderedAgo = FIRST_ORDER_AGO - (week * 7 + ((index + week) % (8 - days))) * DAY_MS;
    const file = `${pick(PARTS, n)}_v${Math.floor(n / PARTS.length) + 1}.gcode`;
    const estimateSeconds = Math.round(printHours * 3_600);
    add(orderedAgo, {
      type: 'job.create',
      id,
      file,
      printer,
      spool,
      weightMg,
      copies,
      estimateSeconds,
      customer: pick(CUSTOMERS, n),
    });
    for (let day = 0; day < days; day++) {
      const ago = orderedAgo - day * DAY_MS;
      add(ago, { type: 'job.start', id, cleared: true });
      if (day === failedDay)
        add(ago - 4 * HOUR_MS, { type: 'job.fail', id, usedMg: 4 * MG_PER_HOUR, reason: pick(REASONS, n) });
      else add(ago - printHours * HOUR_MS, { type: 'job.finish', id });
    }
  }
  add(FIRST_ORDER_AGO - WEEKS * 7 * DAY_MS, { type: 'spool.retire', id: spool });
  return events;
}

const withPrice = (command: CommandInput): CommandInput =>
  command.type === 'filament.create'
    ? { ...command, netMg: 1_000_000, priceCents: CENTS_PER_KG[command.material] ?? 4_490 }
    : command;

/** Puts the orders before `history`, and its printers and filaments before the orders. */
export function withPastOrders(history: readonly Event[]): readonly Event[] {
  const isSetup = ({ command }: Event) =>
    command.type === 'printer.create' || command.type === 'filament.create';
  const setup = [...history.filter(isSetup).map(({ command }) => withPrice(command)), ...RATES];
  return [
    ...setup.map((command) => ({ ago: SETUP_AGO, operator: pick(OPERATORS, 0), command })),
    ...PRINTERS.flatMap(ordersOf).sort((a, b) => b.ago - a.ago),
    ...history.filter((event) => !isSetup(event)),
  ];
}
