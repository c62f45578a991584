import { beforeEach, describe, expect, it, vi } from 'vitest';
import { statusBlockers } from '#shared/domain/preflight/availability.ts';
import { clearPlate } from '#shared/domain/testing/connected.ts';
import { dispatch } from '#shared/domain/testing/dispatch.ts';
import { OFFLINE_REPORT } from '#shared/contract/printer-status.ts';
import { checkLiveStart } from '../dispatch/live-preflight.ts';
import { createFakePrinters } from '../../test/support/fake-printers.ts';
import { LoopFixture } from '../testing/loop-fixture.ts';

let farm: LoopFixture;
const dismiss = vi.fn(() => Promise.resolve(void (farm.reported = {})));
const PROMPT = { state: 'busy', busyWith: { kind: 'question', text: 'Unload?' } } as const;

async function heat(nozzleC: number, bedC: number) {
  const temperatures = [
    { heater: 'nozzle', actual: 25, target: nozzleC },
    { heater: 'bed', actual: 25, target: bedC },
  ] as const;
  farm.reported = { temperatures: [...temperatures] };
  await farm.wait(2);
}

async function confirm() {
  farm.shop.do(clearPlate(farm.shop, 'P'));
  await farm.wait(2);
}

async function startAutomatically() {
  farm.shop.do(dispatch(farm.shop, 'J', 'P'));
  await farm.wait(3);
}

/** What the planner sees. */
const blockers = () =>
  statusBlockers(farm.shop.printer('P'), { ...OFFLINE_REPORT, state: 'idle', ...farm.reported });

beforeEach(async () => {
  dismiss.mockClear();
  farm = new LoopFixture();
  const unused = () => Promise.reject(new Error('unexpected call'));
  farm.driver = { controls: { cancel: unused, 'cool-down': unused, 'close-prompt': dismiss } };
  farm.shop.do(
    { type: 'spool.move', id: 'S', printer: 'P' },
    { type: 'job.edit', id: 'J', copies: 2 },
    {
      type: 'printer.edit',
      id: 'P',
      autoDispatch: true,
      selfClearing: true,
      clears: 'plate',
      ejectSnippet: 'M190 R25',
    },
  );
  await heat(0, 0);
});

describe('a heater', () => {
  it('that is on at the confirmation blocks nothing, also for the next owner', async () => {
    await heat(0, 60);
    await confirm();
    farm.failOver();
    expect(blockers()).toEqual([]);
    await startAutomatically();
    expect([farm.summary.starts, farm.connection.preheat]).toEqual([1, undefined]);
  });

  it.each([
    ['turned on', [[200, 60]]],
    ['turned up', [[0, 61]]],
    [
      'turned on and off again',
      [
        [200, 60],
        [0, 0],
      ],
    ],
    [
      'turned up and down again',
      [
        [0, 80],
        [0, 60],
      ],
    ],
    [
      'turned off and on again',
      [
        [0, 0],
        [0, 60],
      ],
    ],
  ] as const)('that is %s afterwards blocks until the plate is confirmed again', async (_, steps) => {
    await heat(0, 60);
    await confirm();
    for (const [nozzleC, bedC] of steps) await heat(nozzleC, bedC);
    farm.failOver();
    await startAutomatically();
    expect(blockers()).toMatchObject([{ code: 'heaters' }]);
    expect([farm.summary.starts, farm.connection.failure?.blockers]).toEqual([0, blockers()]);
    await confirm();
    await startAutomatically();
    expect(farm.summary.starts).toBe(1);
  });

  it('that is on only for a moment during the upload stops an automatic start', async () => {
    await confirm();
    const resume = farm.hold('upload', 'after');
    await startAutomatically();
    await heat(0, 60);
    await heat(0, 0);
    resume();
    await farm.wait(3);
    expect([farm.summary.starts, blockers()]).toEqual([0, [{ code: 'heaters', heater: 'bed', target: 60 }]]);
  });

  it('that PrintRaft preheats and turns off again blocks nothing', async () => {
    await confirm();
    farm.shop.do({ type: 'printer.startPreheat', printer: 'P', targets: [{ heater: 'bed', target: 60 }] });
    await heat(0, 60);
    await heat(0, 0);
    await startAutomatically();
    expect(farm.summary.starts).toBe(1);
  });

  it('never stops a person’s Start', async () => {
    await confirm();
    const resume = farm.hold('upload', 'after');
    await farm.start();
    await heat(200, 60);
    resume();
    await farm.wait(2);
    expect(farm.summary.starts).toBe(1);
  });

  it.each([false, true])('that our print left on is ours to turn off (failover: %s)', async (failsOver) => {
    await confirm();
    await startAutomatically();
    await heat(150, 25);
    if (failsOver) farm.intercept('printer.consent', () => new Promise(() => farm.failOver()));
    await farm.wait(105);
    expect(blockers()).toEqual([]);
    expect(farm.connection.preheat?.targets).toEqual([
      { heater: 'nozzle', target: 150 },
      { heater: 'bed', target: 25 },
    ]);
    await heat(150, 60);
    expect(blockers()).toEqual([{ code: 'heaters', heater: 'bed', target: 60 }]);
    await heat(150, 25);
    await confirm();
    await startAutomatically();
    expect(farm.summary.starts).toBe(2);
  });
});

describe('a prompt', () => {
  it('is closed by a confirmation, unless it appears afterwards', async () => {
    await confirm();
    farm.reported = PROMPT;
    await farm.wait(5);
    expect(dismiss).not.toHaveBeenCalled();
    await confirm();
    await startAutomatically();
    expect([dismiss.mock.calls.length, farm.summary.starts]).toEqual([1, 1]);
  });

  it('is closed by a Start that confirms the plate or accepts it', async () => {
    farm.reported = PROMPT;
    const printers = createFakePrinters();
    printers.set('P', { ...PROMPT, controls: ['close-prompt'] });
    const isRefused = (options: object) => {
      const command = { type: 'job.start', id: 'J', printer: 'P', ...options };
      return checkLiveStart(farm.shop, printers.statuses(), command) !== null;
    };
    expect([{}, { cleared: true }, { anyway: true }].map(isRefused)).toEqual([true, false, false]);
    await farm.start({ cleared: true });
    await farm.wait(3);
    expect(farm.summary.starts).toBe(1);
  });

  it('is not mistaken for a running calibration', async () => {
    farm.reported = { state: 'busy', busyWith: { kind: 'calibrating', text: '' } };
    await confirm();
    expect([dismiss.mock.calls, blockers()]).toEqual([[], [{ code: 'inUse' }]]);
  });
});
