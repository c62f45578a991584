/**
 * `npm run release -- smoke EXECUTABLE`: starts a packaged app once, on Linux, Windows or macOS. It creates a shop in a
 * temporary folder, adds a printer through the API, waits for the window to show it, and quits.
 */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { Command } from 'commander';
import { attachToPackagedWindow } from '#electron/desktop/testing/attach.ts';
import { addPrinterWithRetry } from '#electron/test/support/add-printer.ts';
import { runApp, type RunningApp } from '#electron/test/support/app-process.ts';
import { freePorts } from '#electron/test/support/free-ports.ts';
import { until } from '#electron/test/support/until.ts';
import { errorMessage } from '#shared/contract/error-message.ts';

const PRINTER = 'smoke-test';

async function exercise(app: RunningApp, url: string): Promise<void> {
  await app.ready();
  await addPrinterWithRetry(url, PRINTER);
  const { page } = await attachToPackagedWindow(app);
  // By address, because the window uses the system's language.
  await page.locator('nav a[href="#/printers"]').click();
  await page.getByText(PRINTER).first().waitFor();
  // A signal would kill the app on Windows.
  app.send('quit');
  await until('the app to quit', () => !app.isRunning);
  const { code, signal } = await app.ended;
  if (code !== 0) throw new Error(`The app exited with ${code ?? String(signal)}.`);
}

async function smoke(executable: string): Promise<void> {
  const data = await mkdtemp(join(tmpdir(), 'printraft-smoke-'));
  const [http = '', peerAddress = ''] = (await freePorts(2)).map((port) => `127.0.0.1:${port}`);
  const app = runApp({
    executable: resolve(executable),
    args: ['--data', data, '--create', 'Smoke test', '--http', http, '--link', peerAddress],
  });
  try {
    await Promise.all([exercise(app, `http://${http}`), app.ended]);
    console.log(`${executable} started, showed a new printer and quit.`);
  } catch (cause) {
    console.error(app.stderr);
    await app.kill();
    throw cause;
  } finally {
    await rm(data, { recursive: true, force: true, maxRetries: 10 });
  }
}

const program = new Command('npm run release -- smoke')
  .argument('<executable>', 'the packaged app')
  .action(smoke);

await program.parseAsync().catch((cause: unknown) => program.error(`smoke: ${errorMessage(cause)}`));
