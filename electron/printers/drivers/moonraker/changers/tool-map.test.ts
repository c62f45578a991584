/** What can happen between the map and the start. */
import { expect, it, onTestFinished, vi } from 'vitest';
import { OFFLINE_REPORT, type PrinterReport } from '#shared/contract/printer-status.ts';
import { DriverError } from '../../driver.ts';
import { trayOf } from './changer.ts';
import { restoreToolMap, sendToolMap } from './tool-map.ts';

const IDLE: PrinterReport = { ...OFFLINE_REPORT, state: 'idle' };

const CHANGER = {
  trays: [trayOf(0, 'A', {}), trayOf(1, 'B', {})],
  isBypassed: false,
  busyWith: null,
  fault: null,
  commands: () => ['MAP'],
};

/** Maps T0 to slot 2. `later` changes the reports after the first, one by one, and its last entry stays. */
function map({
  later = [{}] as Partial<PrinterReport>[],
  actual = 2,
  run = () => Promise.resolve(),
  timeoutMs = 10_000,
}) {
  const reports = [{}, ...later];
  const changer = { ...CHANGER, slotOf: () => actual };
  const status = () => Promise.resolve({ ...IDLE, ...(reports.length > 1 ? reports.shift() : reports[0]) });
  return sendToolMap({ run, status, changer: () => changer, timeoutMs }, [{ tool: 0, slot: 2 }]);
}

it('waits until the printer has finished with the map', async () => {
  await expect(map({ later: [{ state: 'busy' }, {}] })).resolves.toBeUndefined();
});

it('refuses a map that reads back differently', async () => {
  await expect(map({ actual: 1 })).rejects.toThrow('refused: T0 is mapped to A instead of B');
});

it.each<[Partial<PrinterReport>, string]>([
  [{ state: 'busy' }, 'busy'],
  [{ state: 'paused', file: 'other.gcode' }, 'busy'],
  [{ file: 'other.gcode', outcome: 'cancelled' }, 'busy'],
  [{ state: 'offline' }, 'notReady'],
  [{ state: 'off' }, 'switchedOff'],
])('does not go on if the printer then reports %j', async (report, code) => {
  await expect(map({ later: [report], timeoutMs: 700 })).rejects.toMatchObject({ code });
});

it.each(['timeout', 'unreachable', 'badResponse'] as const)(
  'says that nothing started after %s',
  async (code) => {
    await expect(map({ run: () => Promise.reject(new DriverError(code)) })).rejects.toMatchObject({
      code: 'refused',
    });
  },
);

it('does not go on after this process was frozen', async () => {
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const run = () => Promise.resolve(void vi.advanceTimersByTime(9000));
  await expect(map({ run })).rejects.toMatchObject({ code: 'refused' });
});

it.each([
  ['answers "ok" and keeps ours', { ...CHANGER, restore: () => ['MAP'], slotOf: () => 2 }],
  ['has been switched off', null],
])("does not count a person's map as put back if the changer %s", async (_, changer) => {
  const printer = {
    run: () => Promise.resolve(),
    status: () => Promise.resolve(IDLE),
    changer: () => changer,
    timeoutMs: 10_000,
  };
  const replaced = { before: [{ tool: 0, slot: 1 }], sent: [{ tool: 0, slot: 2 }] };
  await expect(restoreToolMap(printer, replaced)).rejects.toMatchObject({ code: 'refused' });
});
