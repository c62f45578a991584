/** Auto-start, Today and the timeline. */
import {
  type RunningPrinter,
  startSimulatedPrinter,
} from '#electron/printers/simulator/simulated-printers.ts';
import { seedAsOwner } from '#electron/test/support/owner.ts';
import { connectPrinter, uploadSample, waitForPrinter } from '#renderer/test/support/connected-printers.ts';
import { HOUR_MS } from '#shared/lib/time.ts';
import { press, type Scene } from './scene.ts';

const stage = 'automatic';
const days = [1, 2, 3, 4, 5, 6, 7];
/** Relative to now, so that it is never quiet when the scenes run. */
const inHours = (hours: number) => `${new Date(Date.now() + hours * HOUR_MS).toISOString().slice(11, 13)}:00`;

/** Of three automatic printers, one prints, one has finished and one is held. */
export async function setUpDispatch(url: string, servers: Set<RunningPrinter>): Promise<void> {
  const bracket = await uploadSample(url, 'corner-bracket.gcode');
  const clips = await uploadSample(url, 'cable-clips.gcode');
  const product = { maker: 'Prusament', material: 'PLA', colour: 'Army Blue', hex: '#3f5b7b' };
  await seedAsOwner(url, [
    {
      type: 'settings.edit',
      timeZone: 'UTC',
      failureLimit: 1,
      staffedHours: [{ days, from: inHours(0), to: inHours(10) }],
      quietHours: [{ days, from: inHours(14), to: inHours(22) }],
    },
    { type: 'task.create', printer: 'MK4S-2', name: 'Replace the nozzle', everyHours: 800, usedSeconds: 3e6 },
    { type: 'task.create', printer: 'MK4S-2', name: 'Check belt tension', everyHours: 300, everyDays: 90 },
    { type: 'task.complete', id: 'M-0002', note: 'Tightened the X belt' },
    { type: 'spool.create', filament: { product }, totalMg: 1e6, remainingMg: 1e6, location: 'Shelf B' },
    { type: 'job.create', fileId: bracket, copies: 14, estimateSeconds: 13_200 },
    { type: 'job.create', fileId: bracket, copies: 6, estimateSeconds: 40_000 },
    { type: 'job.create', fileId: clips, copies: 3, estimateSeconds: 9_000, dueAt: Date.now() + 8 * HOUR_MS },
  ]);
  const print = async (id: string) => {
    const server = await startSimulatedPrinter('moonraker', { printMs: 3 * HOUR_MS, tickMs: 1_000 });
    servers.add(server);
    await connectPrinter(url, id, 'moonraker', server);
    await seedAsOwner(url, [
      { type: 'printer.edit', id, autoDispatch: true },
      { type: 'printer.clear', id },
    ]);
    await waitForPrinter(url, id, 'printing');
    server.printer.advance(HOUR_MS);
    return server.printer;
  };
  const [, finished, failed] = await Promise.all([print('MK4S-1'), print('MK4S-2'), print('MK4S-3')]);
  finished.finish();
  failed.fail();
  await waitForPrinter(url, 'MK4S-2', 'idle');
}

export const SCHEDULE: readonly Scene[] = [
  {
    name: 'schedule-cards',
    stage,
    screen: 'printers',
    act: ({ button }) => button('Change spool').waitFor(),
  },
  { name: 'schedule-queue', stage, screen: 'jobs' },
  { name: 'today-automatic', stage, screen: 'today', act: ({ see }) => see('.today-next') },
  { name: 'today-spool', stage, screen: 'today', act: press('Change spool') },
  {
    name: 'schedule-timeline',
    stage,
    screen: 'jobs/timeline',
    fullPage: true,
    act: ({ see }) => see('.timeline-bar'),
  },
];
