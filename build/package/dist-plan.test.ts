import { describe, expect, it } from 'vitest';
import { DistUsageError, planDist } from './dist-plan.ts';

const LINUX = { platform: 'linux', arch: 'x64' } as const;

describe('planDist', () => {
  it('passes arguments through to electron-builder', () => {
    const args = ['--linux', 'dir', '-c.compression=store'];
    expect(planDist(args, LINUX)).toEqual({
      forwardedArgs: args,
      deb: false,
      output: null,
      matchesHost: true,
    });
  });

  it('builds a Debian package from the unpacked app with --deb', () => {
    const plan = planDist(['--deb', '--output', '/tmp/there'], LINUX);
    expect(plan).toEqual({
      forwardedArgs: ['--linux', 'dir'],
      deb: true,
      output: '/tmp/there',
      matchesHost: true,
    });
  });

  it.each([
    [[], true],
    [['-l', 'AppImage', '--x64'], true],
    [['--win'], false],
    [['--mac', 'dmg'], false],
    [['--linux', 'dir', '--arm64'], false],
    [['--linux', 'deb:arm64'], false],
    [['--linux', '--win'], false],
  ])('uses the local Electron for %j: %s', (args, fits) => {
    expect(planDist(args, LINUX).matchesHost).toBe(fits);
  });

  it.each([[['--output']], [['--output', '--linux']], [['--deb', '--linux', 'rpm']]])(
    'rejects %j',
    (args) => {
      expect(() => planDist(args, LINUX)).toThrow(DistUsageError);
    },
  );

  it('rejects --deb outside Linux', () => {
    expect(() => planDist(['--deb'], { platform: 'win32', arch: 'x64' })).toThrow(DistUsageError);
  });
});
