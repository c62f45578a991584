/** A shop with a failure detector: three prints have an alarm, one is watched, and one is in the dark. */
import { encode } from 'jpeg-js';
import { servePrintGuard } from '#electron/printers/detection/testing/printguard-server.ts';
import { cameraPicture } from '#electron/printers/simulator/camera.ts';
import {
  type RunningPrinter,
  startSimulatedPrinter,
} from '#electron/printers/simulator/simulated-printers.ts';
import { fetchAsOwner, seedAsOwner } from '#electron/test/support/owner.ts';
import { until } from '#electron/test/support/until.ts';
import { connectPrinter, uploadSample, waitForPrinter } from '#renderer/test/support/connected-printers.ts';
import { DETECTOR_PATH } from '#shared/contract/detector.ts';
import { RECORDS } from '#shared/contract/v2.ts';
import { MINUTE_MS } from '#shared/lib/time.ts';
import type { Scene } from './scene.ts';

const PRINT_MS = 220 * MINUTE_MS;
const DARK = encode({ data: Buffer.alloc(4 * 64 * 36, 10), width: 64, height: 36 }).data;
/** Follows the picture of a print that the detector is to take for a failed one. */
const FAILED = Buffer.from('failed');

export async function setUpAlarms(url: string, servers: Set<RunningPrinter>): Promise<void> {
  const detector = await servePrintGuard();
  detector.answer = (picture) => (picture.includes(FAILED) ? 0.97 : 0.1);
  const fileId = await uploadSample(url, 'corner-bracket.gcode');
  const print = async (id: string, view: 'failed' | 'good' | 'dark') => {
    const camera = () => {
      const picture = view === 'dark' ? DARK : cameraPicture(server.printer, '#ff6f1e');
      return view === 'failed' ? Buffer.concat([picture, FAILED]) : picture;
    };
    const server: RunningPrinter = await startSimulatedPrinter('moonraker', {
      printMs: PRINT_MS,
      tickMs: 1_000,
      camera,
    });
    servers.add({ ...server, close: () => server.close().finally(detector.close) });
    await connectPrinter(url, id, 'moonraker', server);
    await seedAsOwner(url, [
      { type: 'job.create', id, fileId, printer: id },
      { type: 'job.start', id, cleared: true },
    ]);
    await waitForPrinter(url, id, 'printing');
    server.printer.advance(PRINT_MS / 2);
    return server.printer;
  };
  await seedAsOwner(url, [{ type: 'printer.edit', id: 'MK4S-1', pauseOnAlarm: true }]);
  const finishing = await print('MK4S-3', 'failed');
  await Promise.all([
    print('MK4S-1', 'failed'),
    print('MK4S-2', 'failed'),
    print('MK4S-4', 'good'),
    print('MK4S-5', 'dark'),
  ]);
  const body = JSON.stringify({ url: detector.url });
  await fetchAsOwner(url + DETECTOR_PATH, {
    method: 'PUT',
    headers: { 'content-type': 'application/json' },
    body,
  });
  const alarmOfFirst = async () =>
    RECORDS.prints.parse(await (await fetchAsOwner(`${url}/api/v2/prints/P-0001`)).json()).alarm;
  await until('an alarm', alarmOfFirst, MINUTE_MS);
  finishing.advance(PRINT_MS);
  await waitForPrinter(url, 'MK4S-1', 'paused');
}

const stage = 'alarms';

export const ALARMS: readonly Scene[] = [
  { name: 'alarms-today', stage, screen: 'today', act: ({ see }) => see('.today-row .print-photo') },
  { name: 'alarms-printers', stage, screen: 'printers', act: ({ see }) => see('.watched-mark') },
  {
    name: 'alarms-stop',
    stage,
    screen: 'today',
    act: ({ button }) => button('Stop and reprint…').first().click(),
  },
  {
    name: 'alarms-settings',
    stage,
    screen: 'settings/integrations',
    act: ({ page }) => page.locator('.check-pace').scrollIntoViewIfNeeded(),
  },
];
