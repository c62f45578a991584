/** `npm run demo -- --farm`: a shop of 40 printers in the middle of a day on which several things have gone wrong. */
import type { PrinterStatus } from '#shared/contract/printer-status.ts';
import type { SingleInput } from '#shared/domain/commands.ts';
import { MINUTE_MS } from '#shared/lib/time.ts';
import { performAction } from '../../../printers/simulator/actions.ts';
import type { SimulatedPrinter } from '../../../printers/simulator/printer.ts';
import { callApi, type Target, uploadFile } from '../demo-api.ts';
import { type DemoPrinter, type Machine, readStatuses, waitFor } from '../demo-printers.ts';
import type { Event } from '../sample-history.ts';
import { PRINTERS, REVISION, SLICES } from './catalogue.ts';
import { PET_TAGS } from './pet-tags.ts';
import { farmEvents, openingJob } from './records.ts';
import { writeSlicedFile } from './slicer.ts';

const MANUAL_GROUP = 'Workbench';
/** A Centauri Carbon 2 takes one request in two seconds, so starting it would delay the whole farm. */
const IDLE = ['MK3S-05', 'CC2-01'];
const RUN_OUT = ['P1S-07', 'K1-02'];

/** What happens at the machines once they are printing. PrintRaft learns of it only from them. */
const INCIDENTS: Readonly<Record<string, (printer: SimulatedPrinter) => unknown>> = {
  ...Object.fromEntries(RUN_OUT.map((id) => [id, (printer: SimulatedPrinter) => printer.runOut()])),
  'MK4S-06': (printer) => printer.setNetwork(false),
  'K1-04': (printer) => printer.reboot(),
  'P1S-04': (printer) => printer.fail(),
  'Voron-03': (printer) => printer.halt(),
  'P1S-02': (printer) => printer.finish(),
  'X1C-05': (printer) => printer.finish(),
  'MK4S-03': (printer) => printer.finish(),
  'MK3S-02': (printer) => printer.finish(),
};

export const FARM_MACHINES: readonly Machine[] = PRINTERS.map(({ id, series, filament }) => ({
  id,
  kind: series.kind,
  model: series.model,
  ...(series.hasCamera && { colour: filament.hex }),
}));

/** Uploads the files, and returns the events that are left to replay. */
export async function prepareFarmData(target: Target): Promise<readonly Event[]> {
  const ids = new Map<object, string>();
  for (const slice of [REVISION.earlier, ...SLICES, ...PET_TAGS]) {
    const { name, content } = writeSlicedFile(slice);
    ids.set(slice, await uploadFile(target, name, slice.filament.material, content));
  }
  return farmEvents((slice) => ids.get(slice) ?? '', Date.now());
}

/** Starts the opening prints and causes the incidents. Resolves once the shop has noticed them. */
export async function openFarm(target: Target, machines: readonly DemoPrinter[]): Promise<void> {
  const run = (commands: SingleInput[]) => callApi(target, 'POST', 'commands', { type: 'batch', commands });
  const waitForAll = (ids: string[], what: string, test: (status: PrinterStatus) => boolean) =>
    waitFor(async () => {
      const passed = (await readStatuses(target)).filter(test).map(({ printer }) => printer);
      return ids.every((id) => passed.includes(id));
    }, `not every printer ${what}`);
  const busy = PRINTERS.flatMap(({ id, slice }, n) => {
    const printer = machines.find((machine) => machine.id === id)?.printer;
    if (printer === undefined || IDLE.includes(id)) return [];
    const { printMs } = printer.settings;
    return { id, printer, printMs, job: openingJob(n), durationMs: slice.part.minutes * MINUTE_MS };
  });
  const ids = busy.map(({ id }) => id);

  await waitForAll(ids, 'is idle', ({ state }) => state === 'idle');
  for (const { printer, durationMs } of busy) printer.settings.printMs = durationMs;
  await run(busy.map(({ id, job }) => ({ type: 'job.start', id: job, printer: id, cleared: true })));
  await waitFor(() => Promise.resolve(busy.every(({ printer }) => printer.active)), 'not every print began');
  busy.forEach(({ printer, printMs, durationMs }, n) => {
    printer.settings.printMs = printMs;
    printer.advance(Math.round(durationMs * (0.08 + ((n * 0.37) % 0.85))));
  });
  await waitForAll(ids, 'prints', ({ state, progress }) => state === 'printing' && (progress ?? 0) > 0.05);
  const automatic = PRINTERS.filter(({ series }) => series.group !== MANUAL_GROUP);
  await run(automatic.map(({ id }) => ({ type: 'printer.edit', id, autoDispatch: true })));

  for (const { id, printer } of busy) INCIDENTS[id]?.(printer);
  await waitForAll(Object.keys(INCIDENTS), 'has reported its incident', ({ state }) => state !== 'printing');

  // Nobody is there to load the new spool, without which a printer does not resume.
  await waitForAll(RUN_OUT, 'has run out', ({ faults }) => faults.some(({ kind }) => kind === 'runout'));
  for (const { id, printer } of busy) if (RUN_OUT.includes(id)) performAction(printer, ['load']);
}
