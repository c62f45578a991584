import { afterEach, describe, expect, it, vi } from 'vitest';
import { retryWhileLocked } from './retry-locked-file.ts';

const failure = (code: string, syscall: string) => Object.assign(new Error(code), { code, syscall });
const runOn = (platform: NodeJS.Platform) => vi.spyOn(process, 'platform', 'get').mockReturnValue(platform);
afterEach(() => vi.restoreAllMocks());

describe('retryWhileLocked', () => {
  it('waits on Windows for as long as the file is locked', async () => {
    runOn('win32');
    const replace = vi.fn<() => Promise<void>>().mockResolvedValue();
    for (let n = 0; n < 5; n++)
      replace
        .mockRejectedValueOnce(failure('EPERM', 'rename'))
        .mockRejectedValueOnce(failure('EBUSY', 'open'));
    await retryWhileLocked(replace);
    expect(replace).toHaveBeenCalledTimes(11);
  });

  it.each([
    ['win32', 'EPERM', 'open', 8],
    ['win32', 'ENOSPC', 'write', 1],
    ['linux', 'EPERM', 'rename', 1],
    ['linux', 'EBUSY', 'rename', 1],
  ] as const)('fails on %s with %s from %s at attempt %i', async (platform, code, syscall, attempts) => {
    runOn(platform);
    const replace = vi.fn<() => Promise<void>>().mockRejectedValue(failure(code, syscall));
    await expect(retryWhileLocked(replace)).rejects.toMatchObject({ code });
    expect(replace).toHaveBeenCalledTimes(attempts);
  });

  it('gives up at a limit or a signal', async () => {
    runOn('win32');
    const locked = () => Promise.reject(failure('EBUSY', 'open'));
    await expect(retryWhileLocked(locked, { limitMs: 50 })).rejects.toThrow('EBUSY');
    await expect(retryWhileLocked(locked, { signal: AbortSignal.abort() })).rejects.toThrow('aborted');
  });
});
