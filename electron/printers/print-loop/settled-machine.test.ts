import { expect, it } from 'vitest';
import {
  OFFLINE_REPORT,
  type PrinterReport,
  type Tray,
  unknownTray,
} from '#shared/contract/printer-status.ts';
import { UNKNOWN_MACHINE } from '#shared/domain/machines/schema.ts';
import { settledMachine, type TrackedMachine, trackMachine } from './settled-machine.ts';

/** Reports once a second, and returns the seconds at which something was committed after the first report. */
function commits(
  seconds: number,
  traysAt: (second: number) => Partial<Tray>[],
  state: PrinterReport['state'] = 'idle',
) {
  let tracked: TrackedMachine | null = null;
  let committed = UNKNOWN_MACHINE;
  const times: number[] = [];
  for (let second = 0; second < seconds; second++) {
    const trays = traysAt(second).map((facts, index) => ({
      ...unknownTray(index + 1, `A${index + 1}`),
      ...facts,
    }));
    tracked = trackMachine(tracked, { ...OFFLINE_REPORT, state, trays }, second * 1_000);
    const settled = settledMachine(tracked, committed, second * 1_000);
    if (settled !== null && second > 0) times.push(second);
    committed = settled ?? committed;
  }
  return times;
}

const flapping = (second: number, period: number) => ({ loaded: Math.floor(second / period) % 2 === 0 });

it('commits a change in one tray while the sensor of another flaps', () => {
  expect(commits(60, (second) => [flapping(second, 1), { loaded: second < 20 }])).toEqual([22]);
});

it.each([3, 10, 45])('backs off from a sensor that changes every %i s', (period) => {
  expect(commits(3_600, (second) => [flapping(second, period)]).length).toBeLessThan(13);
});

it('commits where a sensor has come to rest, and later trusts it again', () => {
  const times = commits(1_010, (second) => [
    second < 200 ? flapping(second, 5) : { loaded: second >= 1_000 },
  ]);
  expect(times.at(-1)).toBe(1_002);
});

it('waits longer only for filament that a print is moving', () => {
  const isBack = (second: number) => second < 10 || (second >= 40 && second < 100);
  const moving = (second: number) => [{ loaded: isBack(second), feeding: isBack(second) }];
  expect(commits(200, moving, 'printing')).toEqual([160]);
  expect(commits(200, moving, 'paused')).toEqual([12, 42, 102]);
  expect(commits(20, (second) => [{ loaded: second < 10, feeding: false }], 'printing')).toEqual([12]);
});
