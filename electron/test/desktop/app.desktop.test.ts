import { expect, it, onTestFinished } from 'vitest';
import { runCli } from '../../cli/testing/run-cli.ts';
import { connectToPage } from '../../desktop/testing/app-page.ts';
import { INSPECT_FLAG } from '../../desktop/testing/main-process.ts';
import { runApp } from '../support/app-process.ts';
import { freePorts } from '../support/free-ports.ts';
import { createTempDir } from '../support/fixtures.ts';
import { until } from '../support/until.ts';
import { fetchAsOwner } from '../support/owner.ts';

it('starts with a window and a workstation, and exits cleanly on SIGTERM', async () => {
  const [http, peerPort] = await freePorts(2);
  const addressFlags = ['--http', `127.0.0.1:${http}`, '--link', `127.0.0.1:${peerPort}`];
  const app = runApp({
    args: [INSPECT_FLAG, '--data', await createTempDir(), '--create', 'A', ...addressFlags],
  });
  onTestFinished(async () => {
    await app.kill();
  });
  await app.ready();

  const printers = await until('an empty list of printers', async () => {
    const response = await fetchAsOwner(`http://127.0.0.1:${http}/api/v1/printers`);
    return response.ok && (response.json() as Promise<unknown>);
  });
  expect(await runCli(`127.0.0.1:${http}`, ['lan'])).toMatchObject({ code: 0, stderr: '' });
  expect(printers).toEqual([]);

  const page = await connectToPage(app);
  await page.getByRole('heading', { level: 1, name: 'Today' }).waitFor();
  expect(page.url()).toMatch(/^app:\/\/printraft\//);

  expect(await app.kill('SIGTERM')).toEqual({ code: 0, signal: null });
});
