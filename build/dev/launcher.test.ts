/** Tiny scripts stand in for `npm start`, since only the order of processes matters. */
import { appendFileSync } from 'node:fs';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { until } from '../../electron/testing/until.ts';
import { createLauncher } from './launcher.ts';

/** Appends its lifecycle events to a file, one per line. */
const LIVES = `
  const { appendFileSync } = require('node:fs');
  const say = (word) => appendFileSync(process.argv[2], word + '\\n');
  process.on('message', say);
  process.on('disconnect', () => process.exit());
  process.on('SIGTERM', () => setTimeout(() => { say('stopped'); process.exit(); }, 50));
  say('started');
`;
const FAILS = `require('node:fs').appendFileSync(process.argv[2], 'failed\\n'); process.exit(3);`;

async function launcherOf(program: string) {
  const folder = await mkdtemp(join(tmpdir(), 'printraft-dev-'));
  const [entry, log] = [join(folder, 'start.cjs'), join(folder, 'log')];
  await writeFile(entry, program);
  await writeFile(log, '');
  const launcher = createLauncher({
    entry,
    args: [log],
    ended: (code) => appendFileSync(log, `ended ${code}\n`),
  });
  onTestFinished(async () => {
    await launcher.stop();
    await rm(folder, { recursive: true });
  });
  const words = async () => (await readFile(log, 'utf8')).split('\n').slice(0, -1);
  const untilWords = (...wanted: readonly string[]) =>
    until(wanted.join(), async () => (await words()).join() === wanted.join());
  return { entry, launcher, words, untilWords };
}

describe.runIf(process.platform !== 'win32')("createLauncher", () => {
  it("restarts only after the previous process exits, and forwards reloads", async () => {
    const { launcher, untilWords } = await launcherOf(LIVES);
    await launcher.restart();
    await untilWords('started');
    await launcher.restart();
    await untilWords('started', 'stopped', 'started');
    await launcher.reload();
    await untilWords('started', 'stopped', 'started', 'reload');
  });

  it("reports an unexpected exit and starts again on the next request", async () => {
    const { entry, launcher, untilWords } = await launcherOf(FAILS);
    await launcher.restart();
    await untilWords('failed', 'ended 3');
    await writeFile(entry, LIVES);
    await launcher.reload();
    await untilWords('failed', 'ended 3', 'started');
  });

  it("drops a pending restart once stopped", async () => {
    const { launcher, words, untilWords } = await launcherOf(LIVES);
    await launcher.restart();
    await untilWords('started');
    const restarted = launcher.restart();
    await launcher.stop();
    await restarted;
    expect(await words()).toEqual(['started', 'stopped']);
  });
});
