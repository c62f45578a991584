/** Real workstation processes and simulated printers of every kind. */
import { readFile } from 'node:fs/promises';
import { expect, it, onTestFinished } from 'vitest';
import { RECORDS } from '#shared/contract/v2.ts';
import { lacks } from '#shared/drivers/manifest.ts';
import { DRIVER_KINDS, type DriverKind, MANIFESTS } from '#shared/drivers/manifests.ts';
import { startFaultyLink } from '../../printers/drivers/testing/faulty-link.ts';
import { gcode } from '../../files/library/testing/gcode.ts';
import { startSimulatedPrinter } from '../../printers/simulator/simulated-printers.ts';
import { samplePath, zip } from '../../files/slicer/testing/files.ts';
import { sendAsOwner } from '../support/canary.ts';
import { PATIENT, SPOOL_MG, Written, openPrinterShop } from '../support/printer-shop.ts';
import type { ShopOptions } from '../support/shop-processes.ts';
import { until } from '../support/until.ts';

const HEAD = '; filament used [g] = 3\n; filament_type = PLA\nG1 E1000\nG92 E0\n';
const PLATE = Buffer.concat([Buffer.from(HEAD), gcode('lid')]);

async function openShop(options?: ShopOptions) {
  const opened = await openPrinterShop(options);
  async function startPrint(kind: DriverKind, bytes = zip({ 'Metadata/plate_1.gcode': PLATE })) {
    const { url, secret, printer } = await simulate(kind);
    const id = await opened.connect(kind, url, secret);
    await opened.expectStatus(id, { state: 'idle', simulated: true });
    const print = await opened.printFile(id, bytes);
    async function expectEnding(outcome: string) {
      await print.expectEnding(outcome);
      expect(printer.starts).toHaveLength(1);
    }
    return { id, kind, printer, expectEnding };
  }
  return { ...opened, startPrint };
}

async function simulate(kind: DriverKind) {
  const simulated = await startSimulatedPrinter(kind, { printMs: 600_000 });
  onTestFinished(() => simulated.close());
  return simulated;
}

it('finishes a print on every kind of printer although each workstation fails in turn', async () => {
  const { shop, frozen, running, expectStatus, startPrint } = await openShop();
  const prints = await Promise.all(DRIVER_KINDS.map((kind) => startPrint(kind)));
  expect(prints[0]!.printer.run?.file.sizeBytes).toBe(PLATE.length);
  const expectLive = async () => {
    const owner: unknown = expect.toBeOneOf(running().map((number) => shop.id(number)));
    for (const { id } of prints) await expectStatus(id, { state: 'printing', stale: false, owner });
  };
  const leader = await shop.waitForLeader();
  const [second, third] = shop.numbers.filter((number) => number !== leader) as [number, number];

  await shop.kill(leader);
  await expectLive();
  await shop.start(leader);

  shop.signal(second, 'SIGSTOP');
  frozen.add(second);
  await expectLive();
  shop.signal(second, 'SIGCONT');
  frozen.clear();

  expect(await shop.kill(third, 'SIGTERM')).toMatchObject({ code: 0 });
  await expectLive();

  for (const { printer } of prints) printer.finish();
  for (const { kind, printer, expectEnding } of prints) {
    await expectEnding('done');
    await expect.poll(() => printer.files.size, PATIENT).toBe(lacks(MANIFESTS[kind], 'deletion') ? 1 : 0);
  }
});

it('monitors, pauses and cancels without a majority or an owner, and records the ending later', async () => {
  const { shop, send, expectStatus, ownerOf, startPrint } = await openShop();
  const { id, printer, expectEnding } = await startPrint(
    'moonraker',
    await readFile(samplePath('pen-cup.ufp')),
  );
  const owner = await ownerOf(id);
  const [survivor, other] = shop.numbers.filter((number) => number !== owner) as [number, number];
  // A linearizable read brings the survivor up to date.
  await send('GET', `/printers/${id}`, undefined, survivor);
  await shop.kill(other);
  await send('POST', `/printers/${id}/pause`, undefined, survivor);
  await expectStatus(id, { state: 'paused' });

  await shop.kill(owner);
  printer.resume();
  await expectStatus(id, { state: 'printing', stale: false });
  await send('POST', `/printers/${id}/pause`);

  await shop.restart(survivor);
  await expectStatus(id, { state: 'paused', stale: false });
  await send('POST', `/printers/${id}/cancel`);
  await expectStatus(id, { state: 'idle', outcome: 'cancelled' });

  // Now only the survivor's disk knows how the print ended.
  await shop.kill(survivor, 'SIGTERM');
  printer.history.length = 0;
  printer.reboot();
  await Promise.all([shop.start(survivor), shop.start(other)]);
  await expectEnding('cancelled');
});

it('records why a Bambu Lab print failed, and counts the failure', async () => {
  const { send, startPrint } = await openShop({ workstations: 1 });
  const { id, printer, expectEnding } = await startPrint('bambu');
  printer.fail({ kind: 'other', code: '0300-0200-0001-0001', text: '' });
  await expectEnding('failed');
  expect(await send('GET', '/prints')).toMatchObject({
    items: [{ failureReason: '0300-0200-0001-0001: The nozzle temperature is abnormal.' }],
  });
  expect(await send('GET', `/printers/${id}`)).toMatchObject({ connection: { failures: 1 } });
});

it('follows running prints through a recovery', async () => {
  const { shop, send, expectStatus, startPrint } = await openShop({ workstations: 2 });
  const [ended, running] = await Promise.all([startPrint('moonraker'), startPrint('octoprint')]);
  await shop.kill(2);
  ended.printer.finish();
  await until(
    'a recovery',
    async () => (await sendAsOwner(shop.url(1), 'POST', '/membership', { action: 'recover' })).ok,
  );

  await ended.expectEnding('done');
  await expectStatus(running.id, { state: 'printing', stale: false });
  expect(ended.printer.files.size).toBe(1);
  await send('POST', '/commands', { type: 'settings.edit', printerControl: true });
  running.printer.finish();
  await running.expectEnding('done');
  await expect.poll(() => ended.printer.files.size, PATIENT).toBe(0);
});

it('confines misbehaving printers to their own status, and stays on loopback without authentication', async () => {
  const { send, connect, expectStatus, startPrint } = await openShop({
    workstations: 1,
    flags: () => ['--no-auth'],
  });
  const cases = [
    ['moonraker', 'garbage'],
    ['moonraker', 'redirect'],
    ['octoprint', 'endless'],
    ['prusalink', 'malformed'],
    ['bambu', 'endless'],
  ] as const;
  const faulty = await Promise.all(
    cases.map(async ([kind, fault]) => {
      const { url, secret } = await simulate(kind);
      const link = await startFaultyLink(url, fault);
      return { link, id: await connect(kind, link.url, secret) };
    }),
  );
  await connect('octoprint', (await startFaultyLink((await simulate('octoprint')).url, 'hang')).url, '');
  // 0.0.0.0 is no loopback address, but a connection that slips through reaches only the simulated printer.
  const outsideLoopback = async (kind: DriverKind) =>
    (await simulate(kind)).url.replace('127.0.0.1', '0.0.0.0');
  await expectStatus(await connect('moonraker', await outsideLoopback('moonraker'), ''), {
    problem: { code: 'loopbackOnly' },
  });
  expect(
    await send('POST', '/connection-tests', {
      kind: 'bambu',
      url: await outsideLoopback('bambu'),
      secret: '12345678',
    }),
  ).toMatchObject({ problem: { code: 'loopbackOnly' } });

  const healthy = await startPrint('moonraker', PLATE);
  await send('POST', `/printers/${healthy.id}/cancel`);
  await healthy.expectEnding('cancelled');

  for (const { id, link } of faulty) {
    await expectStatus(id, { state: 'offline', problem: expect.anything() as unknown });
    link.fault = null;
  }
  for (const { id } of faulty) await expectStatus(id, { state: 'idle' });
});

it('starts one job per confirmed plate, also after the leader is killed', async () => {
  const { shop, send, execute, expectRecord, connect, expectStatus } = await openShop();
  async function addPrinter(kind: DriverKind) {
    const { url, secret, printer } = await simulate(kind);
    const id = await connect(kind, url, secret);
    const filament = { product: { material: 'PLA', colour: 'Black' } };
    await execute({ type: 'spool.create', id, filament, totalMg: SPOOL_MG, remainingMg: SPOOL_MG });
    await execute({ type: 'spool.move', id, printer: id });
    await execute({ type: 'printer.edit', id, autoDispatch: true });
    await expectStatus(id, { state: 'idle' });
    await execute({ type: 'printer.clear', id, after: null });
    return { id, printer };
  }
  // An experimental connection needs a first print by hand.
  const kinds = DRIVER_KINDS.filter((kind) => !MANIFESTS[kind].traits.experimental);
  const farm = await Promise.all(kinds.map(addPrinter));
  await shop.kill(await shop.waitForLeader());
  const bytes = zip({
    'Metadata/plate_1.gcode': Buffer.concat([Buffer.from('; printer_model = Box\n'), PLATE]),
  });
  const fileId = Written.parse(await send('POST', '/files?name=lid', bytes)).id;
  const job = await execute({ type: 'job.create', fileId, copies: 10 });
  for (const { id, printer } of farm) {
    await expectStatus(id, { state: 'printing' });
    printer.finish();
  }
  await expectRecord(`/jobs/${job}`, { done: farm.length, running: 0 });
  await expectRecord('/dispatch', { printers: farm.map(() => ({ code: 'plate' })) });

  const { id } = farm[0]!;
  const { connection } = RECORDS.printers.parse(await send('GET', `/printers/${id}`));
  await execute({ type: 'printer.clear', id, after: connection?.lastPrint });
  await expectStatus(id, { state: 'printing' });
  expect(farm.map(({ printer }) => printer.starts.length)).toEqual(farm.map((_, n) => (n === 0 ? 2 : 1)));
});
