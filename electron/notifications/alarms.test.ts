/** Several workstations' services over one shop, with a real receiver and a clock that the test moves. */
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { ChannelInput } from '#shared/contract/channels.ts';
import type { Health } from '#shared/contract/health.ts';
import type { PrinterFault, PrinterStatus } from '#shared/contract/printer-status.ts';
import type { SingleInput } from '#shared/domain/commands.ts';
import {
  clearPlate,
  CONNECTED_SETUP,
  connect,
  fileJob,
  reportsOf,
} from '#shared/domain/testing/connected.ts';
import { dispatch, endAs } from '#shared/domain/testing/dispatch.ts';
import { job, printer, ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import { MINUTE_MS } from '#shared/lib/time.ts';
import { Unavailable } from '../api/workstation-interface.ts';
import { ChannelNetwork } from '../cluster/transport/testing/channels.ts';
import { aHealth, members } from '../desktop/testing/fake-workstation.ts';
import { createFakePrinters } from '../test/support/fake-printers.ts';
import { until } from '../test/support/until.ts';
import type { NotificationPorts, NotificationService } from './service.ts';
import { SIGNING_SECRET, startReceiver } from './testing/receiver.ts';
import { createTestService } from './testing/service.ts';

const RUNAWAY: PrinterFault = { kind: 'temperature', code: '', text: 'Thermal runaway' };
const RUNAWAY_TEXT = 'P1: Temperature fault\nThermal runaway';
const OFFLINE = { state: 'offline', problem: { code: 'unreachable', detail: '' } } as const;

async function setUp(kind = 'ntfy', events = ['printer.attention', 'shop.attention', 'print.failed']) {
  const shop = new ShopFixture().do(...CONNECTED_SETUP);
  const world = { now: 0, leader: 'c' as string | null, health: aHealth(), entries: 0 };
  const printers = createFakePrinters();
  const network = new ChannelNetwork();
  const target = await startReceiver();
  const services = new Map<string, NotificationService>();
  const stop = (self: string) => {
    void services.get(self)?.stop();
    services.delete(self);
    network.online.delete(self);
  };
  const start = (self: string, ports: Partial<NotificationPorts> = {}) => {
    stop(self);
    const run: Parameters<typeof createTestService>[1] = (command) => {
      if (world.leader === null) throw new Unavailable();
      world.entries += 1;
      return shop.try(command);
    };
    const service = createTestService(shop, run, {
      self,
      channel: network.open(self),
      statuses: () => printers.statuses(),
      now: () => world.now,
      leader: () => world.leader,
      health: () => world.health,
      ...ports,
    });
    onTestFinished(() => service.stop());
    for (const [id, other] of services) {
      other.peerConnected(self);
      service.peerConnected(id);
    }
    services.set(self, service);
    return service;
  };
  start('a');
  start('b');
  const secret = kind === 'webhook' ? SIGNING_SECRET : '';
  const channel = ChannelInput.parse({
    name: 'Phones',
    events,
    destination: { kind, url: `${target.url}/x`, secret },
  });
  await start('c').manage({ action: 'save', id: 'x', channel });
  /** Ticks every workstation several times, `stepMs` apart. */
  const pass = async (times = 1, stepMs = 1_000) => {
    for (let n = 0; n < times; n++) {
      world.now += stepMs;
      await Promise.all(Array.from(services.values(), (service) => service.tick()));
      await sleep(2);
    }
  };
  const report = (fields: Partial<PrinterStatus>, id = 'P1') =>
    printers.set(id, { faults: [], problem: null, outcome: null, ...fields });
  const print = (id = 'P1', name = 'J') => {
    shop.do(fileJob(name), { type: 'job.start', id: name, printer: id });
    shop.do(reportsOf(shop, id).advance('starting')).do(reportsOf(shop, id).advance('printing'));
    report({ state: 'printing' }, id);
  };
  const latch = () =>
    shop.do({ type: 'printer.fault', printer: 'P1', fault: RUNAWAY, run: null, source: 'onset' });
  const loseMajority = () => {
    for (const id of ['b', 'c']) stop(id);
    world.leader = null;
    world.health = aHealth({ mode: 'readOnly', members: members('Workshop', 'Laser-PC') });
  };
  const texts = () =>
    target.requests.map(({ json }) => ('message' in json ? String(json.message) : json.text));
  report({ state: 'idle' });
  return { shop, world, target, services, start, stop, pass, report, print, latch, loseMajority, texts };
}

describe('a healthy shop', () => {
  it('sends an alarm once, also after a change of leader and a restart of everything', async () => {
    const { world, start, stop, pass, report, texts } = await setUp();
    report({ state: 'error', faults: [RUNAWAY] });
    await pass();
    expect(texts()).toEqual([RUNAWAY_TEXT]);
    world.leader = 'a';
    await pass(3, MINUTE_MS);
    for (const id of ['a', 'b', 'c']) stop(id);
    for (const id of ['a', 'b', 'c']) start(id);
    await pass(3, 10 * MINUTE_MS);
    expect(texts()).toHaveLength(1);
  });

  it('tells once of a dead failure detector while prints come and go, but not of a dark camera', async () => {
    const { pass, report, texts } = await setUp();
    const watch = (state: 'dark' | 'detector', id: string) =>
      report({ state: 'printing', watch: { state, detectorProblem: null, everySeconds: 30 } }, id);
    watch('dark', 'P1');
    await pass(3, MINUTE_MS);
    expect(texts()).toEqual([]);
    watch('detector', 'P1');
    await pass(3, MINUTE_MS);
    watch('detector', 'P2');
    report({ state: 'idle', watch: null });
    await pass(3, 10 * MINUTE_MS);
    expect(texts()).toEqual([expect.stringMatching(/^Failure detector not working\nNot watched: P1/)]);
  });

  it.each(['ntfy', 'webhook'])(
    'tells %s of a fault and of the print that it ended in one message',
    async (kind) => {
      const { shop, pass, report, print, latch, texts } = await setUp(kind);
      print();
      report({ state: 'error', outcome: 'failed', faults: [RUNAWAY] });
      await pass();
      latch().do(reportsOf(shop, 'P1').end('failed', { fault: RUNAWAY.text }));
      await pass(10);
      expect(texts()).toEqual(['Print failed on P1: Würfel 2\nThermal runaway']);
      expect(shop.outbox.size).toBe(0);
    },
  );

  it('tells of that fault even if the channel wants no failed prints', async () => {
    const { shop, pass, report, print, latch, texts } = await setUp('ntfy', ['printer.attention']);
    print();
    report({ state: 'error', outcome: 'failed', faults: [RUNAWAY] });
    latch().do(reportsOf(shop, 'P1').end('failed', { fault: RUNAWAY.text }));
    await pass();
    expect(texts()).toEqual([`${RUNAWAY_TEXT}\nWürfel 2`]);
  });

  it("tells of a print's alarm and of its pause in one message, and again for the next print", async () => {
    const { shop, pass, report, print, texts } = await setUp('ntfy', ['printer.attention']);
    const raise = (id: string) =>
      shop.do({ type: 'print.alarm', print: id, seenBy: 'detector', photoAt: null });
    shop.do({ type: 'printer.edit', id: 'P1', pauseOnAlarm: true });
    print();
    raise('P-0001');
    await pass();
    report({ state: 'paused' });
    await pass(5);
    report({ state: 'printing' });
    await pass(5);
    expect(texts()).toEqual([
      'P1: Print may have failed\nThe detector saw signs of a failed print. It is paused.\nWürfel 2',
    ]);
    shop.do(reportsOf(shop, 'P1').end('done')).do(clearPlate(shop, 'P1'));
    print('P1', 'K');
    raise('P-0002');
    await pass(5);
    expect(texts()).toHaveLength(2);
  });

  it('says why a print did not start, and still tells what happens afterwards', async () => {
    const { shop, target, pass, report } = await setUp('webhook');
    shop.do(fileJob('J'), { type: 'job.start', id: 'J', printer: 'P1' }).do(reportsOf(shop, 'P1').release());
    await pass();
    report({ state: 'paused' });
    await pass();
    expect(target.requests.map(({ json }) => json.data)).toMatchObject([
      { printer: { id: 'P1' }, attention: 'failed', reason: 'storageFull' },
      { attention: 'paused', item: { kind: 'paused' } },
    ]);
  });

  it('sends alarms and failed prints before a backlog', async () => {
    const { shop, target, pass, report, print } = await setUp('webhook', [
      'job.created',
      'print.failed',
      'printer.attention',
    ]);
    target.status = 503;
    shop.do({ type: 'batch', commands: Array.from({ length: 5 }, (_, n) => job(`J${n}`) as SingleInput) });
    await pass(9, 5 * MINUTE_MS);
    target.status = 204;
    target.requests.length = 0;
    print('P2');
    shop.do(reportsOf(shop, 'P2').end('failed'));
    report({ state: 'error', faults: [RUNAWAY] });
    await pass(2);
    expect(target.requests.map(({ json }) => json.type).slice(0, 2)).toEqual([
      'printer.attention',
      'print.failed',
    ]);
    await pass(2, 5 * MINUTE_MS);
    expect([target.requests.length, shop.outbox.size]).toEqual([8, 0]);
  });

  it('lets no workstation break a rate limit, and repeats the id', async () => {
    const { target, pass, report } = await setUp('webhook');
    Object.assign(target, { status: 429, headers: { 'retry-after': '20' } });
    report({ state: 'paused' });
    await pass(20);
    target.status = 204;
    await pass(10);
    const [first] = target.requests;
    expect(target.requests.map(({ json }) => json.id)).toEqual([first!.json.id, first!.json.id]);
  });

  it('sends one message for a power cut, and none for a short gap', async () => {
    const { shop, pass, report, texts } = await setUp();
    const ids = ['Q1', 'Q2', 'Q3', 'Q4'];
    for (const id of ids) shop.do(printer(id), connect(id)).do(reportsOf(shop, id).run(true));
    for (const seconds of [25, 35]) {
      expect(texts()).toEqual([]);
      for (const id of ids) report({ state: 'printing' }, id);
      await pass();
      for (const id of ids) {
        report(OFFLINE, id);
        await pass();
      }
      await pass(seconds / 5, 5_000);
    }
    expect(texts()).toEqual([expect.stringMatching(/^Q1: Connection lost\n.*\nAlso on Q2, Q3,? and Q4.$/)]);
  });
});

describe('a flapping printer', () => {
  it('sends one alarm, whatever readings it quotes, and writes little', async () => {
    const { world, pass, report, texts } = await setUp();
    for (let n = 0; n < 25; n++) {
      report({ state: 'error', faults: [{ kind: 'other', code: '', text: `Fan at ${n}.5 rpm` }] });
      await pass(1, 20_000);
      report(n % 3 === 0 ? OFFLINE : { state: 'idle' });
      await pass(1, 20_000);
    }
    expect(texts()).toHaveLength(1);
    expect(world.entries).toBeLessThan(6);
  });

  it('cannot drown a worse fault in ever new ones', async () => {
    const { pass, report, texts } = await setUp();
    for (let n = 0; n < 12; n++) {
      report({ state: 'error', faults: [{ kind: 'other', code: `E${n}`, text: '' }] });
      await pass();
    }
    expect(texts()).toHaveLength(4);
    report({ state: 'error', faults: [RUNAWAY] });
    await pass();
    expect(texts().slice(4)).toEqual([RUNAWAY_TEXT]);
  });

  it('is reported again once it stays stopped', async () => {
    const { pass, report, texts } = await setUp();
    for (const state of ['paused', 'printing', 'paused'] as const) {
      report({ state });
      await pass(2, 10_000);
    }
    expect(texts()).toEqual(['P1: Paused']);
    await pass(30, MINUTE_MS);
    expect(texts()).toHaveLength(2);
  });

  it('sends one alarm for failures of prints that it keeps starting by itself', async () => {
    const { shop, pass, texts } = await setUp();
    for (let run = 0; run < 5; run++) {
      shop.do(reportsOf(shop, 'P1').run(true, { runId: String(run) }));
      shop.do(reportsOf(shop, 'P1').run(false, { runId: String(run), outcome: 'failed', fault: 'Probe' }));
      await pass(2, 5_000);
    }
    expect([texts().length, shop.outbox.size]).toEqual([1, 0]);
  });

  it('does not repeat a run-out while the spool is changed or the printer is out of sight', async () => {
    const { pass, report, texts } = await setUp();
    const runout = {
      state: 'paused',
      faults: [{ kind: 'runout', code: '', text: '' }],
    } satisfies Partial<PrinterStatus>;
    for (const fields of [runout, { state: 'offline' }, runout, { state: 'paused' }] as const) {
      report(fields);
      await pass(3, 10 * MINUTE_MS);
    }
    expect(texts()).toEqual(['P1: Out of filament']);
  });
});

it('tells of another fault of a held printer, and of the same one after its release', async () => {
  const { shop, pass, report, latch, texts } = await setUp();
  latch();
  await pass();
  report({ state: 'error', faults: [{ kind: 'firmware', code: '', text: 'Timer too close' }] });
  await pass();
  report({ state: 'error', faults: [RUNAWAY] });
  shop.do({ type: 'printer.release', id: 'P1' });
  await pass();
  report({ state: 'idle' });
  await pass();
  latch();
  await pass();
  expect(texts()).toEqual([RUNAWAY_TEXT, 'P1: Firmware fault\nTimer too close', RUNAWAY_TEXT]);
});

describe('an emergency stop', () => {
  const halted = { kind: 'firmware', code: '', text: 'Shutdown due to webhooks request' } as const;
  const hold = {
    type: 'printer.fault',
    printer: 'P1',
    run: null,
    source: 'onset',
    fault: { kind: 'emergencyStop', code: '', text: '' },
  } as const;

  it.each(['before', 'with', 'after'])('is one alarm if the hold comes %s the halt', async (order) => {
    const { shop, pass, report, texts } = await setUp();
    if (order !== 'after') shop.do(hold);
    if (order === 'before') await pass();
    report({ state: 'error', faults: [halted] });
    await pass();
    shop.do(hold);
    await pass(3, MINUTE_MS);
    // The firmware stays halted until it is restarted.
    shop.do({ type: 'printer.release', id: 'P1' });
    await pass(3, MINUTE_MS);
    expect(texts()).toHaveLength(1);
  });

  it('is one alarm with the print that it ended, and hides no heater', async () => {
    const { shop, pass, report, print, texts } = await setUp();
    print();
    shop.do(hold);
    await pass();
    report({ state: 'error', outcome: 'failed', faults: [halted] });
    shop.do(reportsOf(shop, 'P1').end('failed', { fault: halted.text }));
    await pass(10);
    expect(texts()).toHaveLength(1);
    report({ state: 'error', faults: [RUNAWAY] });
    await pass();
    expect(texts().slice(1)).toEqual([expect.stringContaining('Thermal runaway')]);
  });
});

describe('a printer in maintenance', () => {
  const maintain = { type: 'printer.maintain', id: 'P1', on: true } as const;

  it('tells of its heaters, and of nothing else', async () => {
    const { shop, pass, report, texts } = await setUp();
    shop.do(maintain);
    report({ state: 'error', faults: [{ kind: 'firmware', code: '', text: 'Lost the board' }] });
    await pass();
    report({ state: 'error', faults: [RUNAWAY] });
    await pass(3, MINUTE_MS);
    expect(texts()).toEqual([RUNAWAY_TEXT]);
  });

  it('tells of a thermal runaway that ends its last print', async () => {
    const { shop, pass, report, print, latch, texts } = await setUp('ntfy', ['printer.attention']);
    print();
    shop.do(maintain);
    report({ state: 'error', outcome: 'failed', faults: [RUNAWAY] });
    await pass();
    latch().do(reportsOf(shop, 'P1').end('failed', { fault: RUNAWAY.text }));
    await pass(10);
    expect(texts()).toEqual([RUNAWAY_TEXT]);
  });
});

describe('when workstations fail', () => {
  it.each([
    ['says so before it exits', 2, ['Office: Computer offline']],
    ['is silent if it has only just started, as in a loop of restarts', 0, []],
  ])('one that an error stops %s', async (_, minutes, expected) => {
    const { services, stop, pass, texts } = await setUp();
    for (const id of ['a', 'b']) stop(id);
    await pass(2, (minutes * MINUTE_MS) / 2);
    services.get('c')!.failed();
    await services.get('c')!.stop();
    expect(texts()).toEqual(expected);
  });

  it('the survivor tells of everything, and the returning majority repeats nothing', async () => {
    const { shop, world, start, pass, report, print, latch, loseMajority, texts } = await setUp();
    print();
    loseMajority();
    report({ state: 'error', outcome: 'failed', faults: [RUNAWAY] });
    await pass();
    expect(texts()).toEqual([`${RUNAWAY_TEXT}\nWürfel 2`]);
    await pass(3, 20 * MINUTE_MS);
    expect(texts().slice(1)).toEqual([
      'Office is read-only: changes cannot be saved.',
      'Laser-PC: Computer offline',
      'Workshop: Computer offline',
    ]);
    start('b');
    await sleep(5);
    Object.assign(world, { leader: 'b', health: aHealth({ members: members('Laser-PC') }) });
    latch().do(reportsOf(shop, 'P1').end('failed', { fault: RUNAWAY.text }));
    await pass(5, MINUTE_MS);
    expect([texts().length, shop.outbox.size]).toEqual([4, 0]);
  });

  it('a print that fails without a fault is told of, although it cannot be recorded', async () => {
    const { pass, report, print, loseMajority, texts } = await setUp('ntfy', ['print.failed']);
    print();
    loseMajority();
    report({ state: 'idle', outcome: 'failed' });
    await pass();
    expect(texts()).toEqual(['P1: Print failed\nWürfel 2']);
  });

  it('a leader whose log is stuck still sends', async () => {
    const { start, stop, report, target } = await setUp();
    for (const id of ['a', 'b']) stop(id);
    const never = () => new Promise<never>(() => undefined);
    const leader = start('c', { barrier: never, submit: never });
    for (const [n, id] of ['P1', 'P2'].entries()) {
      report({ state: 'paused' }, id);
      await until('the alarm', () => {
        void leader.tick();
        return target.requests[n];
      });
    }
  });

  it.each([
    ['fails at once', () => Promise.reject(new Error('No route.')), 5],
    ['hangs', () => new Promise<never>(() => undefined), 13],
  ])('another steps in, once, if the leader’s attempt %s', async (_, read, seconds) => {
    const { services, start, pass, report, texts } = await setUp();
    const leader = start('c', { secrets: { read, commit: read } });
    services.delete('c');
    report({ state: 'error', faults: [RUNAWAY] });
    for (let second = 1; second <= 30; second++) {
      void leader.tick();
      await pass();
      if (second >= seconds) expect(texts()).toEqual([RUNAWAY_TEXT]);
    }
  });

  it('a problem that every workstation lists is sent once', async () => {
    const { start, pass, texts } = await setUp();
    for (const [n, id] of ['a', 'b'].entries()) {
      const seen = members().map((member, index) => ({ ...member, self: index === n }));
      const health = aHealth({ members: seen, warnings: [{ code: 'peerDiskStalled', names: ['Laser-PC'] }] });
      start(id, { health: () => health });
    }
    await pass(12, 2_000);
    expect(texts()).toEqual([expect.stringContaining('Laser-PC')]);
  });

  const noBackup: Partial<Health> = {
    warnings: [{ code: 'backupFailed', reason: 'The folder is gone.', error: undefined }],
  };
  const spare = members('Laser-PC').map((member) => ({
    ...member,
    id: member.reachable ? member.id : 'b',
    voter: member.self,
  }));

  it.each<[string, Partial<Health>, boolean, RegExp[]]>([
    ['a failed backup', noBackup, false, [/^Office: Backup failed\n.*The folder is gone/]],
    ['a dead spare workstation', { members: spare }, false, [/^Laser-PC: Computer offline/]],
    ['a desk that was shut down', { members: members('Laser-PC') }, true, []],
    [
      'an always-on computer that was shut down',
      { members: members('Laser-PC').map((member) => ({ ...member, pinned: true })) },
      true,
      [/Laser-PC/],
    ],
  ])('handles %s', async (_, health, hasQuit, expected) => {
    const { world, start, stop, pass, texts } = await setUp();
    start('c', { hasQuit: () => hasQuit });
    for (const id of ['a', 'b']) stop(id);
    world.health = aHealth(health);
    await pass(3, MINUTE_MS);
    expect(texts()).toEqual(expected.map((pattern): unknown => expect.stringMatching(pattern)));
  });
});

describe('a self-clearing printer that stops', () => {
  const EMPTY = { state: 'idle', emptyTools: [0] } satisfies Partial<PrinterStatus>;

  async function setUpNight(events?: string[], selfClearing = true) {
    const rig = await setUp('ntfy', events);
    // The plate's confirmation must not lapse.
    vi.spyOn(Date, 'now').mockImplementation(() => rig.shop.now);
    // Planning runs in slices of real time, while this test's minutes pass at once. It must take none of them.
    vi.spyOn(performance, 'now').mockImplementation(() => rig.world.now);
    onTestFinished(() => void vi.restoreAllMocks());
    rig.shop.do(
      {
        type: 'printer.edit',
        id: 'P1',
        autoDispatch: true,
        selfClearing,
        ejectSnippet: 'M400',
        clears: 'plate',
        maxCycles: 1,
      },
      { type: 'printer.clear', id: 'P1' },
      fileJob('A', { copies: 5, printer: 'P1' }),
    );
    const printCopy = () => endAs(rig.shop.do(dispatch(rig.shop, 'A')), 'done');
    return { ...rig, printCopy, wait: () => rig.pass(8, 10_000) };
  }

  it('is announced once, whatever restarts or flaps, and again after it has printed', async () => {
    const { shop, world, start, stop, pass, wait, report, printCopy, texts } = await setUpNight();
    for (const emptyTools of [[0], [], [0], [], [0], [], [0], [], [0]]) {
      report({ state: 'idle', emptyTools });
      await pass(1, 10_000);
    }
    await wait();
    expect(texts()).toEqual([expect.stringMatching(/^P1: No filament\n.*filament/)]);

    report({ emptyTools: [] });
    shop.do(dispatch(shop, 'A'));
    await pass(2);
    shop.do(reportsOf(shop, 'P1').release(), { type: 'printer.dismiss', id: 'P1' }, clearPlate(shop, 'P1'));
    report({ temperatures: [{ heater: 'bed', actual: 20, target: 60 }] });
    world.leader = 'a';
    await wait();
    for (const id of ['a', 'b', 'c']) stop(id);
    for (const id of ['a', 'b', 'c']) start(id);
    await pass(6, 5 * MINUTE_MS);
    expect(texts()).toHaveLength(1);

    printCopy();
    report({ ...EMPTY, temperatures: [] });
    await wait();
    expect(texts()).toHaveLength(2);
  });

  it('is not announced for a moment’s wait, nor for a printer that people clear', async () => {
    const brief = await setUpNight();
    brief.report(EMPTY);
    await brief.pass(2, 5_000);
    brief.report({ emptyTools: [] });
    await brief.wait();
    const ordinary = await setUpNight(undefined, false);
    ordinary.report(EMPTY);
    await ordinary.wait();
    expect([...brief.texts(), ...ordinary.texts()]).toEqual([]);
  });

  it.each([[['printer.attention']], [['printer.attention', 'print.finished']]])(
    'tells a channel for %j of the cycle limit once',
    async (events) => {
      const { wait, printCopy, texts } = await setUpNight(events);
      printCopy();
      printCopy();
      await wait();
      expect(texts().filter((text) => text.includes('Limit of prints in a row'))).toHaveLength(1);
    },
  );

  it('says nothing more after a fault’s alarm', async () => {
    const { wait, latch, texts } = await setUpNight();
    latch();
    await wait();
    expect(texts()).toEqual([RUNAWAY_TEXT]);
  });
});
