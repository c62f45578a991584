/** Tiny scripts stand in for `npm start`, since only the order of processes matters. */
import { appendFileSync } from 'node:fs';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { until } from '#electron/test/support/until.ts';
import { createLauncher } from './launcher.ts';

/** Appends its lifecycle events to a file, one per line. */
const LONG_RUNNING = `
  const { appendFileSync } = require('node:fs');
  const say = (word) => appendFileSync(process.argv[2], word + '\\n');
  process.on('message', say);
  process.on('disconnect', () => process.exit());
  process.on('SIGTERM', () => setTimeout(() => { say('stopped'); process.exit(); }, 50));
  say('started');
`;
const FAILS = `require('node:fs').appendFileSync(process.argv[2], 'failed\\n'); process.exit(3);`;

async function setup(program: string) {
  const folder = await mkdtemp(join(tmpdir(), 'printraft-dev-'));
  const entry = join(folder, 'start.cjs');
  const log = join(folder, 'log');
  await writeFile(entry, program);
  await writeFile(log, '');
  const launcher = createLauncher({
    entry,
    args: [log],
    onExit: (code) => appendFileSync(log, `ended ${code}\n`),
  });
  onTestFinished(async () => {
    await launcher.stop();
    await rm(folder, { recursive: true });
  });
  const events = async () => (await readFile(log, 'utf8')).split('\n').slice(0, -1);
  const waitForEvents = (...expected: readonly string[]) =>
    until(expected.join(), async () => (await events()).join() === expected.join());
  return { entry, launcher, events, waitForEvents };
}

describe.runIf(process.platform !== 'win32')('createLauncher', () => {
  it('restarts only after the previous process exits, and forwards reloads', async () => {
    const { launcher, waitForEvents } = await setup(LONG_RUNNING);
    await launcher.restart();
    await waitForEvents('started');
    await launcher.restart();
    await waitForEvents('started', 'stopped', 'started');
    await launcher.reload();
    await waitForEvents('started', 'stopped', 'started', 'reload');
  });

  it('reports an unexpected exit and starts again on the next request', async () => {
    const { entry, launcher, waitForEvents } = await setup(FAILS);
    await launcher.restart();
    await waitForEvents('failed', 'ended 3');
    await writeFile(entry, LONG_RUNNING);
    await launcher.reload();
    await waitForEvents('failed', 'ended 3', 'started');
  });

  it('drops a pending restart once stopped', async () => {
    const { launcher, events, waitForEvents } = await setup(LONG_RUNNING);
    await launcher.restart();
    await waitForEvents('started');
    const restarted = launcher.restart();
    await launcher.stop();
    await restarted;
    expect(await events()).toEqual(['started', 'stopped']);
  });
});
