/** One workstation on Node.js for Windows, under Wine, in a shop with two on Linux. */
import { mkdir, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { MAX_BATCH } from '#shared/domain/commands.ts';
import { gcode } from '../../files/library/testing/gcode.ts';
import { registerWorkstation } from '../../platform/local-workstations.ts';
import { createLogger, writeToStderr } from '../../platform/logging/logger.ts';
import { startSimulatedPrinter } from '../../printers/simulator/simulated-printers.ts';
import { openPrinterShop, PATIENT, Written } from '../support/printer-shop.ts';
import { DIST } from '../support/run-entry.ts';
import { until } from '../support/until.ts';
import { lacksWine, prepareWine } from '../support/wine.ts';

const WINDOWS = 1;
const PLATE = Buffer.concat([
  Buffer.from('; filament used [g] = 3\n; filament_type = PLA\nG1 E1000\nG92 E0\n'),
  gcode('lid'),
]);

it.skipIf(lacksWine)(
  'keeps a shop with Windows working through a print, a kill and locked files',
  async () => {
    const { runtime, env, lock } = await prepareWine();
    // Requests go to the first running workstation.
    const { shop, send, execute, connect, expectStatus, expectRecord, printFile } = await openPrinterShop({
      runtime,
      program: (number) => (number === WINDOWS ? join(DIST, 'node', 'headless.js') : null),
      env: (number) => (number === WINDOWS ? env : {}),
    });
    const data = shop.directory(WINDOWS);
    const address = { host: '127.0.0.1', port: shop.ports(WINDOWS)[0]! };
    // Lets this process find the owner's token.
    const unregister = await registerWorkstation(data, address, createLogger([writeToStderr]));
    onTestFinished(async () => {
      await unregister();
    });
    const list = async (...folder: string[]) =>
      (await readdir(join(data, ...folder))).map((name) => join(data, ...folder, name));
    const snapshots = async () =>
      (await list('records', 'snapshots')).filter((path) => path.endsWith('.snap'));

    const simulated = await startSimulatedPrinter('moonraker', { printMs: 600_000 });
    onTestFinished(() => simulated.close());
    const { url, secret, printer } = simulated;
    const id = await connect('moonraker', url, secret);
    await expectStatus(id, { state: 'idle' });
    const print = await printFile(id, PLATE);

    // A file can be sent again while its copy is open.
    const upload = async () => Written.parse(await send('POST', '/files?name=CON', PLATE)).id;
    const file = await upload();
    const releaseFile = await lock(join(data, 'files', file));
    expect(await upload()).toBe(file);
    await releaseFile();

    // A path from Explorer's "Copy as path" is understood.
    const plates = join(shop.root, 'My plates');
    await mkdir(plates);
    const path = `Z:${plates.replaceAll('/', '\\')}`;
    await send('PUT', '/folder', { path: `"${path}."` });
    expect(JSON.stringify(await send('GET', '/folder'))).toContain(JSON.stringify(path));

    // A snapshot that is no longer needed stops neither the next one nor a start.
    const spare = await execute({ type: 'printer.create', maker: 'Test', model: 'Spare' });
    async function takeSnapshot(): Promise<void> {
      const before = await snapshots();
      const commands = Array.from({ length: MAX_BATCH }, (_, n) => ({
        type: 'printer.edit',
        id: spare,
        model: `M${n}`,
      }));
      for (let n = 0; n < 3; n++) await send('POST', '/commands', { type: 'batch', commands });
      await until('a snapshot', async () =>
        (await snapshots()).some((snapshot) => !before.includes(snapshot)),
      );
    }
    await takeSnapshot();
    // On a slow machine, another snapshot may replace this one before it is locked.
    const { old, releaseOld } = await until('a locked snapshot', async () => {
      const [newest = ''] = await snapshots();
      return lock(newest).then(
        (release) => ({ old: newest, releaseOld: release }),
        () => null,
      );
    });
    await takeSnapshot();
    await execute({ type: 'printer.edit', id: spare, model: 'Before the kill' });

    // The others finish the print.
    await shop.kill(WINDOWS);
    await expectStatus(id, { state: 'printing', stale: false });
    printer.finish();
    await print.expectEnding('done');

    // A start waits for the files that it needs, and says so.
    const releaseLog = await lock(...(await list('records', 'log')));
    const restarted = shop.spawn(WINDOWS);
    await restarted.waitForOutput(/Waiting for another program to close a file .*\.db/);
    await releaseLog();
    await restarted.waitForOutput(/ · http:\/\//);
    await print.expectEnding('done');
    expect(printer.starts).toHaveLength(1);
    expect(await snapshots()).toContain(old);

    await releaseOld();
    await takeSnapshot();
    await expect.poll(snapshots, PATIENT).toHaveLength(1);

    // Its disk counts towards the majority.
    await shop.kill(2);
    await execute({ type: 'printer.edit', id: spare, model: 'After the kill' });
    await expectRecord(`/printers/${spare}`, { model: 'After the kill' });
  },
);
