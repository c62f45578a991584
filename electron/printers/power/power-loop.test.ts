import { describe, expect, it } from 'vitest';
import { printerItems } from '#shared/attention/printers.ts';
import { OFFLINE_REPORT, type PrinterReport } from '#shared/contract/printer-status.ts';
import { measure, printingSpan } from '#shared/domain/prints/cost.ts';
import { fileId } from '#shared/domain/testing/files.ts';
import { DriverError } from '../drivers/driver.ts';
import { SimulatedPrinter } from '../simulator/printer.ts';
import { type Host, PowerFixture } from './testing/power-fixture.ts';
import { PRINTING_WATTS, SimulatedRelay } from './testing/simulated-plug.ts';

const needs = ({ shop, statuses }: PowerFixture) =>
  printerItems(shop, statuses, null, shop.now).map((item) =>
    item.kind === 'plug' ? (item.problem?.code ?? item.reason) : item.kind,
  );

async function switchedOff(host?: Host) {
  const f = await PowerFixture.confirmed(host);
  await f.wait(70);
  expect([f.phase, f.relay.switches]).toEqual(['off', [false]]);
  return f;
}

const nozzle = (actual: number, target: number | null = 0): Partial<PrinterReport> => ({
  temperatures: [{ heater: 'nozzle', actual, target }],
});
const DRYER = { id: 0, label: 'A', slots: [], humidityPercent: null, humidityLevel: null, maxDryingC: 65 };

describe.each<Host>(['dies', 'complains'])('a printer whose host %s', (host) => {
  it('goes off when idle, needs nobody, and prints the next job on the same confirmation', async () => {
    const f = await switchedOff(host);
    f.failOver();
    await f.wait(120);
    expect(needs(f)).toEqual([]);
    f.releaseJob();
    await f.wait(15);
    expect([f.phase, needs(f)]).toEqual(['switchingOn', []]);
    await f.wait(100);
    expect(f.summary).toMatchObject({ attempt: 'printing', starts: 1 });
    expect([f.shop.printer('P').fault, f.relay.switches]).toEqual([null, [false, true]]);
  });

  it.each([1, 120])(
    'starts its job when switched on %d s after someone else switched it off',
    async (seconds) => {
      const f = await PowerFixture.confirmed(host);
      f.hostSeesRelay = true;
      f.savePlug(null);
      await f.wait(2);
      f.relay.set(false);
      f.releaseJob();
      await f.wait(seconds);
      expect(f.relay.on).toBe(false);
      await f.setPower(true);
      await f.wait(130);
      expect([f.phase, f.shop.printer('P').fault, f.summary.starts]).toEqual(['on', null, 1]);
    },
  );

  it('does not take a power cut in mid-print for a shutdown', async () => {
    const f = await PowerFixture.confirmed(host);
    f.releaseJob();
    await f.wait(10);
    f.relay.set(false);
    await f.wait(20);
    expect(needs(f)).toContain(host === 'dies' ? 'offline' : 'fault');
  });

  it.each([true, false])('is woken after a print only if that ejected its part (%s)', async (ejects) => {
    const f = await PowerFixture.confirmed(host);
    f.shop.do({ type: 'printer.edit', id: 'P', selfClearing: true });
    f.shop.do({ type: 'file.edit', id: fileId('part'), ejects });
    f.releaseJob();
    await f.wait(110);
    f.reported = nozzle(25);
    await f.wait(70);
    expect([f.summary.job, f.phase]).toEqual(['Done', 'off']);
    f.failOver();
    f.shop.do({ type: 'job.repeat', job: 'J' });
    await f.wait(130);
    expect([f.summary.starts, f.phase]).toEqual(ejects ? [2, 'on'] : [1, 'off']);
  });
});

describe('switching off', () => {
  it.each<[string, Partial<PrinterReport>, string]>([
    ['hot', nozzle(50), 'hot'],
    ['heating', nozzle(25, 200), 'hot'],
    ['drying', { units: [{ ...DRYER, dryingSeconds: 600 }] }, 'hot'],
    ['without temperatures', { temperatures: [] }, 'notKnownIdle'],
    ['with a sensor that reads nothing', nozzle(0), 'notKnownIdle'],
    ['busy', { state: 'busy' }, 'busy'],
    ['paused', { state: 'paused', file: 'a.gcode' }, 'printing'],
    ['unreachable', OFFLINE_REPORT, 'notKnownIdle'],
  ])('leaves a printer on that is %s, whoever asks', async (_, reported, code) => {
    const f = await PowerFixture.confirmed();
    f.reported = reported;
    await f.wait(70);
    await expect(f.setPower(false)).rejects.toThrow(code);
    expect([f.phase, f.relay.switches]).toEqual(['on', []]);
  });

  it.each<[string, (f: PowerFixture) => unknown, string[]]>([
    ['in maintenance', ({ shop }) => shop.do({ type: 'printer.maintain', id: 'P', on: true }), []],
    ['without printer control', ({ shop }) => shop.do({ type: 'settings.edit', printerControl: false }), []],
    ['without a majority', (f) => (f.hasMajority = false), []],
    ['unless it is set up to', (f) => f.savePlug(null), []],
    ['if the plug is unreachable', (f) => (f.plug = null), ['plugUnreachable']],
    ['if the plug is another one', (f) => (f.plug = { mac: 'other', relays: [f.relay] }), ['plugChanged']],
  ])('does nothing %s', async (_, change, items) => {
    const f = await PowerFixture.confirmed();
    change(f);
    await f.wait(70);
    expect([f.phase, f.relay.switches, needs(f)]).toEqual(['on', [], items]);
  });

  it('does not go off and on for a job that only the live status holds up', async () => {
    const f = await PowerFixture.confirmed();
    f.reported = { storage: { state: 'missing', freeBytes: null } };
    await f.wait(1);
    f.releaseJob();
    await f.wait(140);
    expect([f.summary.starts, f.relay.switches]).toEqual([0, []]);
  });

  it('sends nothing if a print begins at the panel at the last moment', async () => {
    const f = await PowerFixture.confirmed();
    f.beforeSet = () => Promise.resolve().then(() => f.startAtPanel('panel.gcode'));
    await f.wait(70);
    expect([f.phase, f.relay.switches, f.machine.active?.state]).toEqual(['on', [], 'printing']);
  });

  it.each([true, false])('sends nothing after a freeze (owner replaced: %s)', async (isReplaced) => {
    const f = await PowerFixture.confirmed();
    const frozen: (() => void)[] = [];
    f.beforeSet = () => new Promise((resolve) => frozen.push(resolve));
    await f.wait(80);
    f.releaseJob();
    if (isReplaced) f.failOver();
    await f.wait(isReplaced ? 135 : 1);
    expect(f.summary.starts).toBe(Number(isReplaced));
    frozen[0]!();
    await f.wait(5);
    expect([f.summary.attempt, f.relay.switches]).toEqual(['printing', []]);
  });

  it('starts nothing while a request may still arrive', async () => {
    const f = await PowerFixture.confirmed();
    const { deliver } = f;
    const late: (() => void)[] = [];
    f.deliver = (arrive) => {
      late.push(arrive);
      return Promise.reject(new DriverError('plugUnreachable'));
    };
    await f.wait(70);
    f.deliver = deliver;
    f.releaseJob();
    f.failOver();
    await f.wait(100);
    expect(f.shop.try({ type: 'job.start', id: 'J', printer: 'P', anyway: true }).ok).toBe(false);
    expect(f.shop.try({ type: 'printer.setPlug', id: 'P', plug: null }).ok).toBe(false);
    await expect(f.setPower(true)).rejects.toThrow('plugSwitching');
    for (const arrive of late) arrive();
    await f.wait(150);
    expect([f.summary.attempt, f.relay.switches]).toEqual(['printing', [false, true]]);
  });

  it('does not cut a plug that feeds another machine in mid-print, whoever asks', async () => {
    const f = await PowerFixture.confirmed();
    const neighbour = new SimulatedPrinter({ printMs: 1e6 });
    neighbour.store('a.gcode', { filamentMm: 0 });
    neighbour.start('a.gcode');
    const relay = new SimulatedRelay(neighbour);
    f.plug = { mac: f.plug!.mac, relays: [relay] };
    await f.wait(70);
    expect([f.phase, relay.switches]).toEqual(['on', []]);
    await expect(f.setPower(false)).rejects.toThrow('plugLoaded');
    // A bed's heater draws nothing between its pulses.
    relay.printer = null;
    await f.wait(15);
    await expect(f.setPower(false)).rejects.toThrow('plugLoaded');
    expect([f.phase, relay.switches]).toEqual(['on', []]);
  });

  it('gives up on a plug whose own timer keeps switching it on', async () => {
    const f = await PowerFixture.confirmed();
    f.bootMs = 5_000;
    for (let n = 0; n < 20; n++) {
      await f.wait(20);
      f.relay.set(true);
    }
    expect([f.phase, f.relay.switches.filter((on) => !on).length]).toEqual(['on', 3]);
  });

  it('restores a relay that turns out to feed something else, and leaves it alone', async () => {
    const f = await PowerFixture.confirmed();
    const other = new SimulatedRelay();
    f.plug = { mac: f.plug!.mac, relays: [other] };
    await f.wait(200);
    expect([f.phase, other.switches, needs(f)]).toEqual(['on', [false, true], ['noEffect', 'plate']]);
  });
});

describe('switching on', () => {
  const fault = { kind: 'temperature', code: '', text: '' } as const;
  it.each<[string, (f: PowerFixture) => unknown]>([
    ['a person wants off', (f) => f.setPower(false)],
    ['is in maintenance', ({ shop }) => shop.do({ type: 'printer.maintain', id: 'P', on: true })],
    [
      'is held',
      ({ shop }) => shop.do({ type: 'printer.fault', printer: 'P', fault, run: null, source: 'onset' }),
    ],
    ['has no suitable spool', ({ shop }) => shop.do({ type: 'spool.move', id: 'S', printer: null })],
    ['may not start by itself', ({ shop }) => shop.do({ type: 'dispatch.pause', paused: true })],
  ])('leaves a printer off that %s', async (_, change) => {
    const f = await switchedOff();
    await change(f);
    f.releaseJob();
    await f.wait(30);
    expect(f.shop.try({ type: 'printer.wake', printer: 'P', job: 'J' }).ok).toBe(false);
    expect([f.phase, f.relay.switches]).toEqual(['off', [false]]);
  });

  it('asks for the plate again after a minute without the plug, and then wakes the printer', async () => {
    const f = await switchedOff();
    const { plug } = f;
    f.plug = null;
    await f.wait(90);
    f.plug = plug;
    f.releaseJob();
    await f.wait(20);
    expect([f.phase, needs(f)]).toEqual(['off', ['plate']]);
    f.shop.do({ type: 'printer.clear', id: 'P', after: f.connection.lastPrint });
    await f.wait(5);
    expect(f.relay.on).toBe(true);
  });

  it('voids the confirmation if someone uses the plug’s button, but not PrintRaft’s', async () => {
    const atPlug = await switchedOff();
    const inApp = await switchedOff();
    atPlug.relay.set(true);
    await inApp.setPower(true);
    for (const f of [atPlug, inApp]) await f.wait(115);
    expect([atPlug.phase, atPlug.connection.confirmation?.voided]).toEqual(['on', 'restarted']);
    expect([inApp.phase, inApp.connection.confirmation?.voided]).toEqual(['on', null]);
  });

  it('follows the plug’s button without printer control', async () => {
    const f = await switchedOff('complains');
    f.shop.do({ type: 'settings.edit', printerControl: false });
    await expect(f.setPower(true)).rejects.toThrow('controlOff');
    f.relay.set(true);
    await f.wait(10);
    expect(f.phase).toBe('switchingOn');
  });

  it('reports a printer that does not come up, and never cycles its power', async () => {
    const f = await switchedOff();
    f.bootMs = 450_000;
    f.releaseJob();
    await f.wait(400);
    expect([f.phase, needs(f)[0], f.relay.switches]).toEqual(['notUp', 'notUp', [false, true]]);
    await f.wait(80);
    expect([f.phase, needs(f), f.summary.starts]).toEqual(['on', ['plate'], 0]);
  });
});

describe('energy', () => {
  const WH = (PRINTING_WATTS * 100) / 3_600;
  async function print(meanwhile: (f: PowerFixture) => unknown) {
    const f = await PowerFixture.confirmed();
    f.shop.do({ type: 'settings.edit', powerWatts: 3_600, electricityCentsPerMwh: 1_000_000 });
    f.releaseJob();
    await f.wait(52);
    await meanwhile(f);
    await f.wait(60);
    const [ended] = f.shop.prints.values();
    const { cents } = measure(f.shop, ended!, printingSpan(ended!, undefined, 0)).energy;
    return { energyWh: ended!.energyWh, cents: Math.round(cents) };
  }

  it.each<[string, (f: PowerFixture) => unknown]>([
    ['undisturbed', () => undefined],
    ['that another workstation finishes', (f) => f.failOver()],
    ['whose counter is reset', (f) => (f.relay.counterWh = 0)],
  ])('prices a print %s by what the plug has measured', async (_, meanwhile) => {
    // A reset loses what was used since the last reading.
    const measured: unknown = expect.toBeOneOf([WH - 1, WH]);
    expect(await print(meanwhile)).toEqual({ energyWh: measured, cents: measured });
  });

  it.each<[string, (f: PowerFixture) => unknown]>([
    [
      'a reset that nobody saw',
      (f) => {
        f.relay.counterWh = 0;
        f.failOver();
      },
    ],
    ['an impossible figure', (f) => (f.relay.counterWh += 1_000)],
    ['a plug that is gone', (f) => (f.plug = null)],
    [
      'a late reading',
      async (f) => {
        const { plug } = f;
        f.plug = null;
        await f.wait(200);
        f.plug = plug;
      },
    ],
  ])('falls back to the estimate after %s', async (_, meanwhile) => {
    const cents: unknown = expect.closeTo(100, -1);
    expect(await print(meanwhile)).toEqual({ energyWh: null, cents });
  });
});
