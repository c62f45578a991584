/** The demo's simulated printers. They run in the demo's own process, so they outlive every workstation. */
import { setTimeout as delay } from 'node:timers/promises';
import { z } from 'zod';
import { PrinterStatus } from '#shared/contract/printer-status.ts';
import type { DriverKind } from '#shared/drivers/manifests.ts';
import { cameraPicture } from '../../printers/simulator/camera.ts';
import { SimulatedPrinter } from '../../printers/simulator/printer.ts';
import { type RunningPrinter, startSimulatedPrinter } from '../../printers/simulator/simulated-printers.ts';
import { type Target, callApi } from './demo-api.ts';
import { equipAsRecorded } from './demo-equipment.ts';
import { SeedError } from './demo-fill.ts';

export type Machine = Readonly<{
  id: string;
  kind: DriverKind;
  model: string;
  /** The colour of the part in the camera picture. Without it, there is no camera. */
  colour?: string;
  /** Turned on once its opening print is running. */
  autoDispatch?: true;
  /** What it is printing when a new demo opens. */
  opening?: Readonly<{ job: string; progress: number }>;
  /** What was printed on it from a slicer. A print stops at `progress`. */
  outside?: readonly Readonly<{ file: string; progress: number }>[];
}>;

/** X1C-1 is left out, to show the manual workflow. */
export const MACHINES: readonly Machine[] = [
  {
    id: 'K1-Max',
    kind: 'moonraker',
    model: 'K1 Max',
    colour: '#f4f1e8',
    autoDispatch: true,
    opening: { job: 'J-0067', progress: 0.7 },
  },
  { id: 'MK4S-1', kind: 'prusalink', model: 'MK4S', opening: { job: 'J-0065', progress: 0.15 } },
  { id: 'MK4S-2', kind: 'octoprint', model: 'MK4S', opening: { job: 'J-0064', progress: 0.35 } },
  {
    id: 'P1S-1',
    kind: 'bambu',
    model: 'P1S',
    colour: '#77c4c9',
    autoDispatch: true,
    opening: { job: 'J-0068', progress: 0.5 },
  },
  {
    id: 'Voron-24',
    kind: 'moonraker',
    model: '2.4 350',
    colour: '#f2f2f2',
    outside: [
      { file: 'calibration/flow_test.gcode', progress: 1 },
      { file: 'fan_duct_v3.gcode', progress: 0.4 },
    ],
  },
  { id: 'X1C-2', kind: 'bambu', model: 'X1 Carbon' },
  { id: 'XL-1', kind: 'prusalink', model: 'XL' },
  { id: 'Centauri-1', kind: 'elegoo-sdcp', model: 'Centauri Carbon', colour: '#3f5b7b' },
  { id: 'K1C-1', kind: 'creality', model: 'K1C', colour: '#fdfdfd' },
  { id: 'AD5M-1', kind: 'flashforge', model: 'Adventurer 5M Pro', colour: '#3f5b7b' },
];

/** The opening prints are slow, so that they are still running when someone first looks. */
const OPENING_PRINT_MS = 10 * 60_000;
const OUTSIDE_PRINT_MS = 40 * 60_000;
const TIMEOUT_MS = 60_000;
const SECRET = 'printraft';

const Connected = z.object({ id: z.string(), connection: z.object({ url: z.string() }).nullable() });
const Printers = z.object({ items: z.array(Connected) });
const Prints = z.object({ items: z.array(z.unknown()) });
const Statuses = z.object({ items: z.array(PrinterStatus) });

export type DemoPrinter = Machine & RunningPrinter;

function cached<T>(compute: () => T, forMs: number): () => T {
  let last: Readonly<{ value: T; at: number }> | undefined;
  return () => {
    if (last === undefined || performance.now() - last.at >= forMs)
      last = { value: compute(), at: performance.now() };
    return last.value;
  };
}

/** Starts the printers on free ports. Any file takes `printMs` to print. */
export function startDemoPrinters(printMs: number, machines = MACHINES): Promise<DemoPrinter[]> {
  // Every tick sends a status, so a large shop ticks less often.
  const tickMs = Math.max(250, 25 * machines.length);
  // A picture takes some 50 ms to draw, so a farm's cameras would otherwise keep this process busy.
  const frameMs = 250 * machines.filter(({ colour }) => colour !== undefined).length;
  return Promise.all(
    machines.map(async (machine) => {
      const { id, kind, model, colour } = machine;
      const printer = new SimulatedPrinter({ printMs }, Date.now());
      const camera = colour === undefined ? undefined : cached(() => cameraPicture(printer, colour), frameMs);
      const options = { printer, name: id, identity: `SIM-${id}`, secret: SECRET, model, camera, tickMs };
      return { ...machine, ...(await startSimulatedPrinter(kind, options)) };
    }),
  );
}

/**
 * Gives the printers their spools and nozzles, and saves their connections, because their ports and certificates are
 * new on every start.
 * @param previous the addresses from the last start, so that a connection that someone has changed is left alone
 */
export async function connectPrinters(
  target: Target,
  printers: readonly DemoPrinter[],
  previous?: readonly string[],
): Promise<void> {
  const { items } = Printers.parse(await callApi(target, 'GET', 'printers'));
  for (const { id, kind, url, secret, printer } of printers) {
    const current = items.find((item) => item.id === id)?.connection?.url ?? '';
    if (previous?.includes(current) === false) continue;
    await equipAsRecorded(target, id, printer);
    await callApi(target, 'PUT', `printers/${id}/connection`, { kind, url, secret, retrust: true });
  }
}

export async function readStatuses(target: Target): Promise<PrinterStatus[]> {
  return Statuses.parse(await callApi(target, 'GET', 'printer-statuses')).items;
}

/** Clears the plates and starts the opening prints, the way a person would. Resolves once they are running. */
export async function startOpeningPrints(target: Target, printers: readonly DemoPrinter[]): Promise<void> {
  await Promise.all(
    printers.map(async ({ id, printer, opening, autoDispatch, outside = [] }) => {
      await waitForState(target, id, 'idle');
      for (const run of outside) await printFromSlicer(target, id, printer, run);
      await callApi(target, 'POST', `printers/${id}/clear`, {});
      if (opening === undefined) return;
      const { printMs } = printer.settings;
      printer.settings.printMs = OPENING_PRINT_MS;
      try {
        await callApi(target, 'POST', `jobs/${opening.job}/start`, { printer: id });
        await waitForState(target, id, 'printing');
        printer.advance(opening.progress * OPENING_PRINT_MS);
        if (autoDispatch) await callApi(target, 'PATCH', `printers/${id}`, { autoDispatch });
      } finally {
        printer.settings.printMs = printMs;
      }
    }),
  );
}

/** Resolves once the shop has recorded the print's end. */
async function printFromSlicer(
  target: Target,
  id: string,
  printer: SimulatedPrinter,
  { file, progress }: NonNullable<Machine['outside']>[number],
): Promise<void> {
  const isRunning = async () =>
    Prints.parse(await callApi(target, 'GET', `prints?printer=${id}&outcome=running`)).items.length > 0;
  printer.store(file, { durationMs: OUTSIDE_PRINT_MS, filamentMm: 4_500 });
  printer.start(file);
  await waitFor(isRunning, `${id} has no print`);
  printer.advance(progress * OUTSIDE_PRINT_MS);
  const hasAdvanced = async () =>
    (await readStatuses(target)).some(
      (status) => status.printer === id && (status.progress ?? 0) > progress / 2,
    );
  if (progress === 1) printer.finish();
  else await waitFor(hasAdvanced, `${id} reports no progress`).then(() => printer.cancel());
  await waitFor(async () => !(await isRunning()), `${id} is still printing`);
}

const waitForState = (target: Target, id: string, state: PrinterStatus['state']) =>
  waitFor(
    async () =>
      (await readStatuses(target)).some((status) => status.printer === id && status.state === state),
    `${id} is not ${state}`,
  );

export async function waitFor(isDone: () => Promise<boolean>, problem: string): Promise<void> {
  for (const deadline = performance.now() + TIMEOUT_MS; performance.now() < deadline;) {
    if (await isDone()) return;
    await delay(200);
  }
  throw new SeedError(problem);
}
