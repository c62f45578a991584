import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, it, onTestFinished } from 'vitest';
import { runInSpareTime } from './vitest-run.ts';

/** Runs a command that goes on until it is stopped, and then says that it would run another. */
const TWO_IN_A_ROW = `
  import { run } from '${new URL('./vitest-run.ts', import.meta.url).href}';
  await run([process.execPath, '-e', 'console.log("first"); setTimeout(() => {}, 60_000)']);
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
  expect({ said, code: child.exitCode }).toEqual({ said: 'first\n', code: 130 });
});

it('what runs in spare time gives way to others, and its words and its failure are kept', async () => {
  // Its parent lowers it right after it has been started, which may be later than its first line.
  const onceLowered = `setInterval(() => {
    if (os.getPriority() < 10) return;
    console.log('out');
    console.error('error');
    process.exit(3);
  })`;
  const { code, said } = await runInSpareTime([process.execPath, '-e', onceLowered]);
  expect({ code, said: said.split(/\s+/).sort() }).toEqual({ code: 3, said: ['', 'error', 'out'] });
}, 30_000);
