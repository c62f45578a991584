import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { emptyPlace } from '../electron/testing/place.ts';
import { runInSpareTime } from './vitest-run.ts';

/** Runs a command that takes a while to stop, beside one that does not, and then says that it would run another. */
const TWO_IN_A_ROW = `
  import { devNull } from 'node:os';
  import { run, runInSpareTime } from '${new URL('./vitest-run.ts', import.meta.url).href}';
  void runInSpareTime([process.execPath, '-e', 'setTimeout(() => {}, 60_000)'], devNull);
  await run([process.execPath, '-e', \`
    process.on('SIGINT', () => setTimeout(() => { console.log('cleared up'); process.exit(); }, 500));
    console.log('first');
    setTimeout(() => {}, 60_000);
  \`]);
  console.log('second');
`;

// Windows has no signals to send.
it.skipIf(process.platform === 'win32')('Ctrl-C ends all, not just the suite that is under way', async () => {
  const child = spawn(process.execPath, ['--import', 'tsx', '--input-type=module', '-e', TWO_IN_A_ROW]);
  onTestFinished(() => void child.kill());
  let said = '';
  child.stdout.on('data', (text: Buffer) => (said += String(text)));
  await once(child.stdout, 'data');
  child.kill('SIGINT');
  await once(child, 'close');
  expect({ said, code: child.exitCode }).toEqual({ said: 'first\ncleared up\n', code: 130 });
});

it('what runs in spare time gives way to others, and its words and its failure are kept', async () => {
  // Its parent lowers it right after it has been started, which may be later than its first line.
  const onceLowered = `setInterval(() => {
    if (os.getPriority() < 10) return;
    console.log('out');
    console.error('error');
    process.exit(3);
  })`;
  const log = join(await emptyPlace(), 'log');
  expect(await runInSpareTime([process.execPath, '-e', onceLowered], log)).toBe(3);
  expect(await readFile(log, 'utf8')).toBe('out\nerror\n');
}, 30_000);
