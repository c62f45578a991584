import { describe, expect, it } from 'vitest';
import { awaitPanel } from './panel.ts';
import { isPosix } from '#shared/testing/platform.ts';

const NEVER_MS = 60_000;

/** Resolves with the names of the first `count` callbacks, in order. */
function calls(count: number, command: [string, ...string[]], timeoutMs: number): Promise<readonly string[]> {
  const recorded: string[] = [];
  return new Promise((resolve) => {
    const call = (name: string) => () => {
      recorded.push(name);
      if (recorded.length < count) return;
      stop();
      resolve(recorded);
    };
    const stop = awaitPanel({ onReady: call('ready'), onLateReady: call('late') }, command, timeoutMs);
  });
}

describe.runIf(isPosix)('awaitPanel', () => {
  it('is ready immediately if a panel exists', async () => {
    expect(await calls(1, ['true'], NEVER_MS)).toEqual(['ready']);
  });

  it('is ready immediately if detection fails', async () => {
    expect(await calls(1, ['/no/such/program'], NEVER_MS)).toEqual(['ready']);
    expect(await calls(1, ['false'], NEVER_MS)).toEqual(['ready']);
  });

  it('is ready after the timeout and reports a panel that starts later', async () => {
    expect(await calls(2, ['sleep', '0.3'], 0)).toEqual(['ready', 'late']);
  });
});
