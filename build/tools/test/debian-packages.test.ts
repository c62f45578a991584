import { describe, expect, it } from 'vitest';
import { REQUIRED_COMMANDS, packagesFor, parseUnresolved } from './debian-packages.ts';

const LDD = `	linux-vdso.so.1 (0x00007ffd)
	libgtk-3.so.0 => not found
	libnss3.so => /usr/lib/x86_64-linux-gnu/libnss3.so (0x00007f)
	libasound.so.2 => not found
`;

describe('missing Debian packages', () => {
  it('parses unresolved libraries from ldd output', () => {
    expect(parseUnresolved(LDD)).toEqual(['libgtk-3.so.0', 'libasound.so.2']);
    expect(parseUnresolved('	libc.so.6 => /lib/libc.so.6')).toEqual([]);
  });

  it('lists each package once', () => {
    expect(packagesFor(['xvfb-run', 'Xvfb', 'ip', ...parseUnresolved(LDD)], () => false)).toEqual([
      'xvfb',
      'iproute2',
      'libgtk-3-0',
      'libasound2',
    ]);
  });

  it('uses the t64 name if apt knows it', () => {
    const known = (name: string) => name === 'libasound2t64';
    expect(packagesFor(['libasound.so.2', 'libnotify.so.4'], known)).toEqual(['libasound2t64', 'libnotify4']);
  });

  it('has a package for every required command', () => {
    for (const command of REQUIRED_COMMANDS) expect(packagesFor([command], () => false)).toHaveLength(1);
  });

  it('ignores unknown libraries', () => {
    expect(packagesFor(['libstrange.so.1'], () => false)).toEqual([]);
  });
});
