import { describe, expect, it } from 'vitest';
import type { Facts } from './plan.ts';
import { appArguments, planLaunch } from './plan.ts';
import { windowless } from './sentences.ts';

const there = { kind: 'there', program: '/e/electron' } as const;
const fetchable = { kind: 'fetchable', installer: '/e/install.js' } as const;
const misnamed = { kind: 'misnamed', directory: '/no', program: 'electron' } as const;
const uninstalled = { kind: 'uninstalled' } as const;

const plan = (platform: Facts['platform'], env: Facts['env'], electron: Facts['electron']) =>
  planLaunch({ platform, env, electron });
const why = (...facts: Parameters<typeof plan>) => {
  const planned = plan(...facts);
  return planned.kind === 'windowless' ? windowless(planned.why) : planned.kind;
};

const open = { kind: 'open', program: '/e/electron' };
const fetch = { kind: 'fetch', installer: '/e/install.js' };

describe("with a display", () => {
  it.each<[Facts['platform'], Facts['env']]>([
    ['linux', { DISPLAY: ':0' }],
    ['linux', { WAYLAND_DISPLAY: 'wayland-0' }],
    ['linux', { DISPLAY: ':0', WAYLAND_DISPLAY: 'wayland-0' }],
    ['linux', { DISPLAY: '', WAYLAND_DISPLAY: 'wayland-0' }],
    ['freebsd', { DISPLAY: ':0' }],
    ['darwin', {}],
    ['win32', {}],
  ])("on %s with %j opens Electron, or downloads it if missing", (platform, env) => {
    expect(plan(platform, env, there)).toEqual(open);
    expect(plan(platform, env, fetchable)).toEqual(fetch);
  });

  it("runs headless if the override path is invalid", () => {
    expect(why('linux', { DISPLAY: ':0' }, misnamed)).toBe(
      'ELECTRON_OVERRIDE_DIST_PATH is set to /no, which does not contain electron. Starting PrintRaft without a window.',
    );
  });

  it("runs headless if the package is not installed", () => {
    expect(why('darwin', {}, uninstalled)).toBe(
      'Electron is not installed (run npm ci to install it). Starting PrintRaft without a window.',
    );
  });
});

describe("without a display", () => {
  it.each<[Facts['platform'], Facts['env']]>([
    ['linux', {}],
    ['linux', { DISPLAY: '' }],
    ['linux', { DISPLAY: '', WAYLAND_DISPLAY: '' }],
    ['freebsd', {}],
  ])("on %s with %j runs headless and does not download", (platform, env) => {
    for (const electron of [there, fetchable, misnamed, uninstalled]) {
      expect(why(platform, env, electron)).toBe(
        'No display found (neither DISPLAY nor WAYLAND_DISPLAY is set). Starting PrintRaft without a window.',
      );
    }
  });
});

describe("appArguments", () => {
  const place = { root: '/p', scheme: '/p/dist/node/scheme.cjs', own: ['--data', 'd'] };

  it("passes the scheme script, the project and the user flags in that order", () => {
    expect(appArguments({ ...place, isRoot: false })).toEqual(['-r', place.scheme, '/p', '--data', 'd']);
  });

  it("disables the sandbox only for root", () => {
    expect(appArguments({ ...place, isRoot: true })).toEqual([
      '-r',
      place.scheme,
      '--no-sandbox',
      '/p',
      '--data',
      'd',
    ]);
  });
});
