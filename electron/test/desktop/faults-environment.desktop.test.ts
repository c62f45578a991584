/** Startup and storage errors are never silent: the window shows the cause and the recovery options. */
import { execFileSync } from 'node:child_process';
import { open, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { goTo, noticeOf, printerOf, expectText } from '#renderer/test/support/pages.ts';
import { OWNER_TOKEN_FILE } from '#shared/contract/access.ts';
import { FORMAT } from '#shared/contract/format.ts';
import { formatOf } from '../../node/upgrade/folder-format.ts';
import { extract, fixturePaths } from '../released/fixtures.ts';
import { longWaits } from '../../platform/retry-locked-file.ts';
import { runApp } from '../support/app-process.ts';
import { addPrinter, addPrinterWithRetry } from '../support/add-printer.ts';
import { fillDisk, freeDisk, canMount, mount } from '../support/disks.ts';
import { readTree, createTempDir, startEntry } from '../support/fixtures.ts';
import { connectToPage } from '../../desktop/testing/app-page.ts';
import { evalInMain, INSPECT_FLAG, isWindowVisible } from '../../desktop/testing/main-process.ts';
import {
  clickRecoveryAction,
  showPrinters,
  waitForShopUi,
  waitForErrorPage,
  startApp,
  startSolo,
} from '../../desktop/testing/solo-app.ts';

describe('default ports taken by another user', () => {
  it('runs normally and warns that the REST API is unavailable', async () => {
    // Default ports are safe here, because the test has its own network.
    const first = await startApp(['--data', await createTempDir(), '--create', 'A']);
    const data = await createTempDir();
    const second = await startApp(['--data', data, '--create', 'B']);
    expect(first.isRunning).toBe(true);
    const page = await waitForShopUi(second);
    await goTo(page, 'Computers');
    await expectText(page.getByRole('main'), /The REST API and browser access are unavailable\..*5100/);
    const { bootstrap } = JSON.parse(await readFile(join(data, 'shop.json'), 'utf8')) as {
      bootstrap: { members: { peerAddress: { port: number } }[] };
    };
    expect(bootstrap.members[0]!.peerAddress.port).toBe(7101);
  });
});

describe('a file that another program has open', () => {
  it('is named while the start waits for it', async () => {
    const data = await createTempDir();
    // Only Windows locks files. Reading a named pipe waits in the same way, and the test reports the wait.
    const pipe = join(data, OWNER_TOKEN_FILE);
    execFileSync('mkfifo', [pipe]);
    const app = runApp({ args: [INSPECT_FLAG, '--data', data, '--create', 'A'] });
    onTestFinished(async () => {
      await app.kill();
    });
    const writer = await open(pipe, 'w');
    onTestFinished(() => writer.close());
    const error = `{ code: 'EBUSY', path: 'log/1.db' }`;
    await evalInMain(
      app,
      `require('node:diagnostics_channel').channel('${longWaits.name.toString()}').publish(${error})`,
    );
    const page = await connectToPage(app);
    await page.getByRole('heading', { name: 'PrintRaft is waiting for a file' }).waitFor();
    await expectText(page.getByRole('alert'), /Another program is using log\/1\.db/);
    expect(await page.getByRole('link').allInnerTexts()).toEqual(['Quit']);
    await writer.close();
    await waitForShopUi(page);
  });
});

describe('a data directory of the first release', () => {
  it('is converted, which runs every frozen reader in Electron', async () => {
    const data = await createTempDir();
    extract(fixturePaths(8, 'folder').path, data);
    const app = await startApp(['--data', data]);
    expect(formatOf(data), app.stderr).toBe(FORMAT);
    const page = await connectToPage(app);
    await page.getByRole('heading', { level: 1, name: 'Sign in to PrintRaft' }).waitFor();
  });
});

describe('a data directory in a format that was never released', () => {
  it('shows an error and leaves the directory untouched', async () => {
    const data = await createTempDir();
    await writeFile(join(data, 'shop.json'), '{"format":2}');
    const { app } = await startSolo(data);
    expect((await waitForErrorPage(app)).reason).toContain('an earlier version of PrintRaft');
    expect(await readdir(data)).toEqual(['shop.json']);
    expect(await readFile(join(data, 'shop.json'), 'utf8')).toBe('{"format":2}');
  });
});

describe('data directory locked by another process', () => {
  it('names the process, and Try again succeeds once it has exited', async () => {
    const data = await createTempDir();
    const holder = startEntry('headless', ['--data', data, '--create', 'A', '--http', '127.0.0.1:0']);
    await holder.waitForOutput(/A · /);
    const { app, url } = await startSolo(data);
    const reason = `The data folder ${data} is in use by process ${holder.pid}.`;
    const errorPage = await waitForErrorPage(app);
    expect(errorPage.reason).toBe(reason);
    expect(await isWindowVisible(app)).toBe(true);

    const reloaded = errorPage.page.waitForEvent('load');
    await clickRecoveryAction(errorPage.page, 'Try again');
    await reloaded;
    expect((await waitForErrorPage(errorPage.page)).reason).toBe(reason);
    expect(holder.isRunning).toBe(true);

    await holder.kill('SIGTERM');
    await clickRecoveryAction(errorPage.page, 'Try again');
    await waitForShopUi(errorPage.page);
    await addPrinterWithRetry(url, 'P-1');
  });

  it('quits without disturbing the other process', async () => {
    const data = await createTempDir();
    const holder = startEntry('headless', ['--data', data, '--create', 'A', '--http', '127.0.0.1:0']);
    await holder.waitForOutput(/A · /);
    const { app } = await startSolo(data);
    const { page } = await waitForErrorPage(app);
    await clickRecoveryAction(page, 'Quit');
    expect(await app.ended).toEqual({ code: 0, signal: null });
    expect(holder.isRunning).toBe(true);
    expect(await readFile(join(data, 'printraft.pid'), 'utf8')).toBe(`${holder.pid}\n`);
  });
});

describe('corrupt shop.json', () => {
  it('shows the error and preserves the file for repair', async () => {
    const data = await createTempDir();
    const path = join(data, 'shop.json');
    const before = await startSolo(data);
    await addPrinterWithRetry(before.url, 'P-1');
    await before.app.kill('SIGTERM');
    const intact = await readFile(path, 'utf8');
    const truncated = intact.slice(0, intact.length / 2);
    await writeFile(path, truncated);

    const { app } = await startSolo(data);
    const { page, reason } = await waitForErrorPage(app);
    expect(reason).toBe(`${path} is damaged: it is not JSON.`);
    expect(await readFile(path, 'utf8')).toBe(truncated);

    await writeFile(path, intact);
    await clickRecoveryAction(page, 'Try again');
    await printerOf(await showPrinters(page), 'P-1').waitFor();
  });
});

describe('missing records', () => {
  it('shows the error, and Start over archives the remaining data', async () => {
    const data = await createTempDir();
    const before = await startSolo(data);
    await addPrinterWithRetry(before.url, 'P-1');
    await before.app.kill('SIGTERM');
    const membershipRecord = await readFile(join(data, 'shop.json'), 'utf8');
    await rm(join(data, 'records'), { recursive: true });

    const { page, reason } = await waitForErrorPage((await startSolo(data)).app);
    expect(reason).toContain('is missing');
    await clickRecoveryAction(page, 'Start over');
    await page.getByRole('heading', { level: 1, name: 'Welcome to PrintRaft' }).waitFor();
    const [former = ''] = (await readdir(data)).filter((name) => name.startsWith('former-'));
    expect(await readFile(join(data, former, 'shop.json'), 'utf8')).toBe(membershipRecord);
  });
});

describe('data from a newer version', () => {
  it('asks for an update and leaves the data untouched', async () => {
    const data = await createTempDir();
    const path = join(data, 'shop.json');
    const before = await startSolo(data);
    await addPrinterWithRetry(before.url, 'P-1');
    await before.app.kill('SIGTERM');
    const original = await readFile(path, 'utf8');
    const newer = original.replace(/"format":\s*\d+/, '"format":99');
    expect(newer).not.toBe(original);
    await writeFile(path, newer);

    const { app } = await startSolo(data);
    const { page, reason } = await waitForErrorPage(app);
    expect(reason).toBe(`${path} was written by a newer version of PrintRaft: please update this computer.`);
    await expectText(
      page.getByRole('main'),
      /install the same version as the other computers/,
      /Your saved data is safe/,
    );
    expect(await readFile(path, 'utf8')).toBe(newer);

    // Simulate an update by making the format readable again.
    await writeFile(path, original);
    await clickRecoveryAction(page, 'Try again');
    await printerOf(await showPrinters(page), 'P-1').waitFor();
  });
});

// These tests mount their own file systems.
describe.runIf(canMount)('disk errors', () => {
  it('reports a read-only disk and writes nothing', async () => {
    const data = await createTempDir();
    mount(data, 'ro,size=1m');
    const { app } = await startSolo(data);
    const { page, reason } = await waitForErrorPage(app);
    expect(reason).toBe(`The data folder ${data} is not writable.`);
    expect(await readTree(data)).toEqual(new Map());
    await clickRecoveryAction(page, 'Quit');
    expect(await app.ended).toEqual({ code: 0, signal: null });
  });

  it('reports a full disk at startup and recovers once space is freed', async () => {
    const data = await createTempDir();
    mount(data, 'size=24m');
    await fillDisk(data);
    const { app } = await startSolo(data);
    const { page, reason } = await waitForErrorPage(app);
    expect(reason).toBe(`The disk that holds the data folder ${data} is full.`);
    await freeDisk(data);
    await clickRecoveryAction(page, 'Try again');
    await waitForShopUi(page);
  });

  it('is read-only while its disk is full, and keeps acknowledged writes', async () => {
    const data = await createTempDir();
    mount(data, 'size=24m');
    const { app, url } = await startSolo(data);
    const page = await showPrinters(app);
    await addPrinterWithRetry(url, 'P-0');
    await fillDisk(data);
    const acknowledged = ['P-0'];
    for (let n = 1; n < 1_000; n += 1) {
      const status = await addPrinter(url, `P-${n}`).catch(() => null);
      if (status !== 201) break;
      acknowledged.push(`P-${n}`);
    }
    await expectText(noticeOf(page), /disk is full/, /Free up space/);
    await freeDisk(data);
    await addPrinterWithRetry(url, 'P-after');
    await printerOf(page, 'P-after').waitFor();
    for (const id of acknowledged.slice(-3)) await printerOf(page, id).waitFor();
  });
});
