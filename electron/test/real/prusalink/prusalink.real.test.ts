import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { beforeAll, describe, expect, it } from 'vitest';
import { MANIFESTS } from '#shared/drivers/manifests.ts';
import { connectPrusaLink } from '../../../printers/drivers/prusalink/prusalink.ts';
import { DESCRIPTION, PICTURE, SLICED } from '../../../printers/drivers/prusalink/testing/sliced.ts';
import {
  eventually,
  openDriver,
  problemOf,
  testUpload,
} from '../../../printers/drivers/testing/open-driver.ts';
import { describePrinterContract } from '../../../printers/drivers/testing/printer-contract.ts';
import { printWithFailover } from '../failover.ts';
import { managePrograms } from '../program.ts';
import { startPrusaLink } from './prusalink.ts';

const POLL_MS = 200;
const START = { name: 'a.gcode', plateIndex: 1, trays: [] };

const programs = managePrograms();
let link: Awaited<ReturnType<typeof startPrusaLink>>;
beforeAll(async () => {
  link = await startPrusaLink(programs);
});

const OPTIONS = { timeout: 120_000 };

describe('the contract', OPTIONS, () => {
  describePrinterContract('PrusaLink', {
    connect: connectPrusaLink,
    open: () => link.open(),
    pollMs: POLL_MS,
    format: 'gcode',
    identity: true,
    lacks: MANIFESTS.prusalink.lacks,
  });
});

/** Uses the API key, since the contract uses the password. */
async function connected() {
  const printer = await link.open();
  const session = await openDriver(connectPrusaLink, { ...printer, secret: link.key }, { pollMs: POLL_MS });
  const upload = (content: Buffer) =>
    session.driver.upload(
      testUpload(START.name, {
        sizeBytes: content.length,
        open: () => Promise.resolve(Readable.from([content])),
      }),
    );
  return { printer, upload, ...session };
}

describe('PrusaLink on a Pi', OPTIONS, () => {
  it('fails on the usual content type, as the simulated one does', async () => {
    const { content } = await link.open();
    const { status } = await link.api('PUT', '/files/local/b.gcode', content, 'application/octet-stream');
    expect(status).toBe(500);
  });

  it('is left with no part of an aborted upload', async () => {
    const { driver } = await connected();
    const abort = new AbortController();
    const body = new Readable({ read: () => undefined });
    body.push(Buffer.alloc(100_000, ';'));
    const open = () => Promise.resolve(body);
    const uploading = problemOf(driver.upload(testUpload('cut.gcode', { open, signal: abort.signal })));
    await eventually(link.files).toContain('.cut.gcode.part');
    abort.abort();
    await uploading;
    await driver.remove!('cut.gcode');
    expect((await link.files()).filter((name) => name.includes('cut'))).toEqual([]);
  });

  it('takes a print straight after another, although it refuses starts while it shows a result', async () => {
    const { driver, printer, upload } = await connected();
    await printer.store('first.gcode', printer.content);
    await printer.start('first.gcode');
    await link.panel('keep_result/5');
    await printer.cancel();
    expect((await link.api('POST', '/files/local/first.gcode')).status).toBe(409);
    await upload(printer.content);
    await driver.start(START);
    expect(await printer.starts()).toEqual(['first.gcode', START.name]);
  });

  it('is paused, and keeps its progress, while it waits for a person in mid-print', async () => {
    const { driver, printer, upload, reported } = await connected();
    await upload(printer.content);
    await driver.start(START);
    await reported({ state: 'printing', progress: 0.05 });
    await link.panel('wait_for_user');
    const faults = [{ kind: 'attention', code: '', text: '' } as const];
    await reported({ state: 'paused', file: START.name, progress: 0.05, faults });
    expect(await problemOf(driver.controls.cancel())).toBe('refused');
  });

  it('tells the flow and the file of a print that began elsewhere, in a folder', async () => {
    const name = 'Tür 2_PLA,PETG.gcode';
    const printer = await link.open();
    await printer.store(`orders/${name}`, SLICED);
    await printer.start(`orders/${name}`);
    for (const secret of [printer.secret, link.key]) {
      const { driver, reported } = await openDriver(
        connectPrusaLink,
        { ...printer, secret },
        { pollMs: POLL_MS },
      );
      await reported({ state: 'printing', file: name });
      const info = await driver.describeFile!(name);
      expect(info).toMatchObject(DESCRIPTION);
      expect(await info.thumbnail?.()).toEqual(PICTURE);
      const { signal } = new AbortController();
      expect(await buffer((await driver.download!(name, signal)).stream)).toEqual(SLICED);
      expect(await problemOf(driver.download!('gone.gcode', signal))).toBe('fileMissing');
    }
    // PrusaLink says that it is printing before it has sent the first line.
    await eventually(() => link.panel('flow_percent')).toBe('95');
    // It asks for the flow only while the firmware's buffer is full, which ours never is, or nothing is being sent.
    const { driver, reported } = await openDriver(connectPrusaLink, printer, { pollMs: POLL_MS });
    await driver.controls.pause?.();
    await reported({ state: 'paused', flow: 0.95 });
  });

  it('reports a busy printer, one that is switched off, and a new nozzle', async () => {
    const { driver, reported, losses } = await connected();
    expect(driver.info).toMatchObject({ model: 'MK3S', version: '0.8.1', nozzleUm: 400 });
    expect((await driver.status()).storage?.freeBytes).toBeGreaterThan(0);
    await link.panel('home');
    await reported({ state: 'busy', busyWith: { kind: 'other', text: '' } });
    await link.panel('proceed');
    await link.panel('switch_off');
    await reported({ state: 'off', faults: [] });
    await link.panel('fit_nozzle/0.60');
    await link.panel('switch_on');
    await reported({ state: 'idle', nozzles: [{ diameterUm: 600, type: null, side: null }] });
    await link.panel('fit_nozzle/0.40');
    expect(losses).toEqual([]);
  });

  it('finishes a print although its owner is killed', async () => {
    const printer = await link.open();
    await link.panel('keep_result');
    await printWithFailover('prusalink', printer);
  });
});
