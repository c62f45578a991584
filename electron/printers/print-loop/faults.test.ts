import { beforeEach, describe, expect, it } from 'vitest';
import type { PrinterFault } from '#shared/contract/printer-status.ts';
import { connect } from '#shared/domain/testing/connected.ts';
import { LoopFixture } from '../testing/loop-fixture.ts';

const RUNAWAY: PrinterFault = { kind: 'temperature', code: '', text: 'Thermal runaway' };
const START = { type: 'job.start', id: 'J', printer: 'P', spool: 'S', cleared: true, anyway: true } as const;
let farm: LoopFixture;
const held = () => farm.shop.printer('P').fault;

async function release() {
  farm.shop.do({ type: 'printer.release', id: 'P' });
  await farm.wait(2);
}

async function restart() {
  farm.machine.reboot();
  await farm.wait(2);
}

async function report(...faults: PrinterFault[]) {
  farm.reported = { ...farm.reported, faults };
  await farm.wait(1);
}

describe.each(['moonraker', 'bambu'] as const)('on %s, a fault', (kind) => {
  beforeEach(async () => {
    farm = new LoopFixture(kind);
    await farm.wait(1);
  });

  it.each<[string, () => unknown]>([
    ['in mid-print', () => farm.start()],
    ['while idle', () => undefined],
    ['in a print from the panel', () => farm.startAtPanel('own.gcode')],
  ])('%s holds the printer until it is released', async (_, begin) => {
    await begin();
    await farm.wait(5);
    farm.machine.halt();
    await farm.wait(2);
    await restart();
    farm.shop.try({ type: 'printer.clear', id: 'P', resume: true });
    farm.shop.do(
      { type: 'job.hold', id: 'J', held: false },
      { type: 'printer.dismiss', id: 'P' },
      ...[true, false].map((on) => ({ type: 'printer.maintain', id: 'P', on }) as const),
    );
    expect(farm.shop.refusal(START)).toMatchObject({
      params: { reasons: [{ code: 'fault', fault: RUNAWAY }] },
    });
    await release();
    farm.boot('a');
    farm.shop.do(START);
    await farm.wait(3);
    expect(farm.summary.attempt).toBe('printing');
  });

  it('that only a monitor saw, once and without a majority, latches later', async () => {
    farm.kill('a');
    farm.boot('b');
    farm.hasMajority = false;
    await report(RUNAWAY);
    await report();
    farm.boot('b');
    farm.hasMajority = true;
    await farm.wait(1);
    expect(held()).toEqual(RUNAWAY);
  });

  it('that returns after its release latches, although the owner had no time to forget it', async () => {
    await report(RUNAWAY);
    await release();
    farm.hasMajority = false;
    await report();
    await report(RUNAWAY);
    await report();
    farm.hasMajority = true;
    await farm.wait(2);
    expect(held()).toEqual(RUNAWAY);
  });

  it('that is released while it stands lets nothing start, and latches again only if it returns', async () => {
    await report(RUNAWAY);
    await release();
    farm.failOver();
    await farm.start();
    expect([held(), farm.summary.starts]).toEqual([null, 0]);
    expect(farm.connection.failure?.blockers).toEqual([{ code: 'faultReported' }]);
    await report();
    await report(RUNAWAY);
    expect(held()).toEqual(RUNAWAY);
  });
});

describe('a printer', () => {
  beforeEach(async () => {
    farm = new LoopFixture();
    await farm.wait(1);
  });

  it('is held for a shutdown that only its history shows, once', async () => {
    farm.kill('a');
    farm.startAtPanel('own.gcode');
    farm.machine.halt();
    await restart();
    farm.boot('a');
    await farm.wait(1);
    expect(held()).toEqual(RUNAWAY);
    await release();
    farm.failOver();
    await farm.wait(1);
    expect(held()).toBeNull();
  });

  it('is not held for a shutdown from before it was connected', async () => {
    farm = new LoopFixture();
    farm.startAtPanel('own.gcode');
    farm.machine.halt();
    await restart();
    farm.failOver();
    await farm.wait(1);
    expect(held()).toBeNull();
  });

  it('is not held again, nor blocked, by the reason for its last failure', async () => {
    farm.reported = { outcome: 'failed' };
    await report(RUNAWAY);
    await release();
    await report();
    await report({ ...RUNAWAY, past: true });
    expect(held()).toBeNull();
    farm.shop.do(START);
    await farm.wait(1);
    expect(farm.summary.starts).toBe(1);
  });

  it('stays held when it is disconnected and connected again', async () => {
    await report(RUNAWAY);
    farm.shop.do({ type: 'printer.disconnect', id: 'P' }, connect('P'));
    expect(held()).toEqual(RUNAWAY);
  });

  it('does not flood the log with a fault that comes and goes', async () => {
    for (let n = 0; n < 20; n++) await report(...(n % 2 ? [] : [RUNAWAY]));
    expect(farm.calls.filter((call) => call.startsWith('printer.fault'))).toHaveLength(3);
  });

  it('is held again if a fault returns straight after its release', async () => {
    await report(RUNAWAY);
    await report();
    farm.shop.do({ type: 'printer.release', id: 'P' });
    await report(RUNAWAY);
    expect(held()).toEqual(RUNAWAY);
  });

  it.each(['runout', 'filament', 'attention', 'other'] as const)('is not held for %s', async (kind) => {
    await report({ kind, code: '', text: '' });
    expect(held()).toBeNull();
  });
});

it('names a thermal runaway although its shutdown was first read from the history', async () => {
  farm = new LoopFixture();
  await farm.wait(1);
  const fault = { kind: 'firmware', code: '', text: '' } as const;
  farm.shop.do({ type: 'printer.fault', printer: 'P', fault, run: '1', source: 'history' });
  await report(RUNAWAY);
  expect(held()).toEqual(RUNAWAY);
});
