/** The lines are real output from Chromium, glibc and Electron. */
import { describe, expect, it } from 'vitest';
import { describeEarlyExit } from './failure-reason.ts';
import type { EarlyExit } from './failure-reason.ts';

const prefix = '[29656:1125/205340.422554:';
const early = (exit: Partial<EarlyExit>): EarlyExit => ({ code: null, signal: null, lines: [], ...exit });

describe('describeEarlyExit', () => {
  it.each<[string, Partial<EarlyExit>, string]>([
    [
      'a display that does not answer',
      {
        signal: 'SIGSEGV',
        lines: [`${prefix}ERROR:ozone_platform_x11.cc(245)] Missing X server or $DISPLAY`],
      },
      'Cannot connect to the display (it is not running, or access was denied)',
    ],
    [
      'a missing library',
      {
        code: 127,
        lines: [
          '/e/electron: error while loading shared libraries: libgtk-3.so.0: cannot open shared object file: No such file or directory',
        ],
      },
      'Electron needs libgtk-3.so.0, which is not installed',
    ],
    [
      'a sandbox that needs its helper',
      {
        signal: 'SIGTRAP',
        lines: [
          `${prefix}FATAL:setuid_sandbox_host.cc(163)] The SUID sandbox helper binary was found, but is not configured correctly. Rather than run without sandboxing I'm aborting now. You need to make sure that /e/chrome-sandbox is owned by root and has mode 4755.`,
        ],
      },
      "Electron is not allowed to create its sandbox (to fix this, run: sudo chown root '/e/chrome-sandbox' && sudo chmod 4755 '/e/chrome-sandbox')",
    ],
    [
      'no sandbox at all',
      {
        code: 133,
        lines: [`${prefix}FATAL:zygote_host_impl_linux.cc(128)] No usable sandbox! Update your kernel`],
      },
      'Electron is not allowed to create its sandbox',
    ],
    [
      'a crash that a shell reports',
      { code: 139 },
      'The app exited before its window opened (exit code 139: most likely the display or graphics driver)',
    ],
    [
      'a silent crash',
      { signal: 'SIGABRT' },
      'The app exited before its window opened (SIGABRT: most likely the display or graphics driver)',
    ],
    ['a plain error exit', { code: 1 }, 'The app exited before its window opened (exit code 1)'],
    ['an external kill', { signal: 'SIGKILL' }, 'The app exited before its window opened (SIGKILL)'],
  ])('explains %s', (_, exit, expected) => {
    expect(describeEarlyExit(early(exit))).toBe(expected);
  });
});
