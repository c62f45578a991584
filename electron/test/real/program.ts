/** Runs other people's programs for the tests of one file. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeEach } from 'vitest';
import { type ProcessOptions, RunningProcess } from '../support/running-process.ts';
import { until } from '../support/until.ts';

/** Python starts slowly on a busy machine. */
const START_TIMEOUT_MS = 180_000;
const SHOWN_CHARACTERS = 6000;

export type Program = Readonly<{
  name: string;
  command: readonly [file: string, ...args: string[]];
  /** Polled until it returns true. Rejecting counts as false. */
  isReady: () => Promise<boolean>;
}> &
  Pick<ProcessOptions, 'cwd' | 'env'>;

/**
 * Call it at the top of a test file. After the file's tests, all programs are killed with their children and all
 * folders are deleted. When a test fails, what the programs printed during it is shown.
 */
export function managePrograms() {
  const running: { name: string; child: RunningProcess }[] = [];
  const folders: string[] = [];

  beforeEach(({ onTestFailed }) => {
    const before = running.map(({ child }) => [child.stdout.length, child.stderr.length]);
    onTestFailed(() => {
      for (const [index, { name, child }] of running.entries())
        console.error(`${name} printed:\n${outputOf(child, ...(before[index] ?? []))}`);
    });
  });
  afterAll(async () => {
    await Promise.all(running.map(({ child }) => child.kill()));
    await Promise.all(folders.map((folder) => rm(folder, { recursive: true, force: true })));
  });

  return {
    /** Creates a temporary folder. */
    async folder(): Promise<string> {
      const folder = await mkdtemp(join(tmpdir(), 'printraft-real-'));
      folders.push(folder);
      return folder;
    },
    /** Resolves once the program is ready. Rejects with its output if it exits first or takes too long. */
    async start({ name, command: [file, ...args], isReady, ...options }: Program): Promise<RunningProcess> {
      const env = { PYTHONUNBUFFERED: '1', ...options.env };
      const child = new RunningProcess(file, args, { ...options, env, group: true });
      running.push({ name, child });
      const ready = () => {
        if (!child.isRunning) throw new Error('It exited.');
        return isReady().catch(() => false);
      };
      try {
        await Promise.race([until(name, ready, START_TIMEOUT_MS), child.ended.then(ready)]);
      } catch (cause) {
        throw new Error(`${name} did not start. It printed:\n${outputOf(child)}`, { cause });
      }
      return child;
    },
  };
}

const outputOf = ({ stdout, stderr }: RunningProcess, stdoutFrom = 0, stderrFrom = 0) =>
  stdout.slice(stdoutFrom).slice(-SHOWN_CHARACTERS) + stderr.slice(stderrFrom).slice(-SHOWN_CHARACTERS);
