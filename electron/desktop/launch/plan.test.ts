import { describe, expect, it } from 'vitest';
import type { LaunchEnvironment } from './plan.ts';
import { appArguments, planLaunch } from './plan.ts';
import { formatFallback } from './output-text.ts';

const installed = { kind: 'installed', program: '/e/electron' } as const;
const fetchable = { kind: 'fetchable', directory: '/e', program: '/e/electron' } as const;
const badOverride = { kind: 'badOverride', directory: '/no', program: 'electron' } as const;

const plan = (
  platform: LaunchEnvironment['platform'],
  env: LaunchEnvironment['env'],
  electron: LaunchEnvironment['electron'],
) => planLaunch({ platform, env, electron });
const fallbackReason = (...args: Parameters<typeof plan>) => {
  const planned = plan(...args);
  return planned.kind === 'headless' ? formatFallback(planned.reason) : planned.kind;
};

const open = { kind: 'open', program: '/e/electron' };
const fetch = { kind: 'fetch', directory: '/e', program: '/e/electron' };

describe('with a display', () => {
  it.each<[LaunchEnvironment['platform'], LaunchEnvironment['env']]>([
    ['linux', { DISPLAY: ':0' }],
    ['linux', { WAYLAND_DISPLAY: 'wayland-0' }],
    ['linux', { DISPLAY: ':0', WAYLAND_DISPLAY: 'wayland-0' }],
    ['linux', { DISPLAY: '', WAYLAND_DISPLAY: 'wayland-0' }],
    ['freebsd', { DISPLAY: ':0' }],
    ['darwin', {}],
    ['win32', {}],
  ])('on %s with %j opens Electron, or downloads it if missing', (platform, env) => {
    expect(plan(platform, env, installed)).toEqual(open);
    expect(plan(platform, env, fetchable)).toEqual(fetch);
  });

  it('runs headless if the override path is invalid', () => {
    expect(fallbackReason('linux', { DISPLAY: ':0' }, badOverride)).toBe(
      'ELECTRON_OVERRIDE_DIST_PATH is set to /no, which does not contain electron. Starting PrintRaft without a window.',
    );
  });
});

describe('without a display', () => {
  it.each<[LaunchEnvironment['platform'], LaunchEnvironment['env']]>([
    ['linux', {}],
    ['linux', { DISPLAY: '' }],
    ['linux', { DISPLAY: '', WAYLAND_DISPLAY: '' }],
    ['freebsd', {}],
  ])('on %s with %j runs headless and does not download', (platform, env) => {
    for (const electron of [installed, fetchable, badOverride]) {
      expect(fallbackReason(platform, env, electron)).toBe(
        'No display found (neither DISPLAY nor WAYLAND_DISPLAY is set). Starting PrintRaft without a window.',
      );
    }
  });
});

describe('appArguments', () => {
  const base = { root: '/p', scheme: '/p/dist/node/scheme.cjs', userArgs: ['--data', 'd'] };

  it('passes the scheme script, the project and the user flags in that order', () => {
    expect(appArguments({ ...base, isRoot: false })).toEqual(['-r', base.scheme, '/p', '--data', 'd']);
  });

  it('disables the sandbox only for root', () => {
    expect(appArguments({ ...base, isRoot: true })).toEqual([
      '-r',
      base.scheme,
      '--no-sandbox',
      '/p',
      '--data',
      'd',
    ]);
  });
});
