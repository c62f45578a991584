import { spawn } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { createTempDir } from '../support/fixtures.ts';
import { until } from '../support/until.ts';
import { slicerScript } from '../../files/slicing/testing/slicing-shop.ts';

/** A process that nobody has waited for stays listed. */
const isRunning = (pid: string) =>
  existsSync(`/proc/${pid}`) && !/\) Z /.test(readFileSync(`/proc/${pid}/stat`, 'utf8'));

it.skipIf(process.platform !== 'linux')(
  'ends a program and its child when the workstation is killed',
  async () => {
    const cwd = await createTempDir();
    // It reports only once it has been running for a moment, as a template that loops has.
    const program = await slicerScript('sleep 60 & sleep 0.2; echo $$ $! > started; mv started pids; wait');
    const script = `const { runProgram } = await import(${JSON.stringify(import.meta.resolve('../../files/slicing/program.ts'))});
    await runProgram(${JSON.stringify(program)}, [], { cwd: ${JSON.stringify(cwd)}, signal: new AbortController().signal });`;
    const workstation = spawn(process.execPath, ['--input-type=module', '-e', script], { stdio: 'inherit' });
    onTestFinished(() => void workstation.kill('SIGKILL'));
    await until('the program runs', () => existsSync(join(cwd, 'pids')), 20_000);
    const pids = readFileSync(join(cwd, 'pids'), 'utf8').trim().split(' ');
    expect(pids.map(isRunning)).toEqual([true, true]);
    workstation.kill('SIGKILL');
    await until('both have ended', () => !pids.some(isRunning));
  },
);
