import { describe, expect, it } from 'vitest';
import { CONFFILES, controlFile, debVersion, DESKTOP_PACKAGE, LAUNCHER } from './deb-files.ts';

const METADATA = {
  ...DESKTOP_PACKAGE,
  version: '1.2.0',
  architecture: 'amd64',
  maintainer: 'Somebody <somebody@example.org>',
  description: 'What it is.',
  installedSize: 1234,
};

describe('controlFile', () => {
  it('has each field required by Debian Policy §5.3 exactly once', () => {
    const lines = controlFile(METADATA).trimEnd().split('\n');
    const fields = lines.filter((line) => !line.startsWith(' ')).map((line) => line.split(':')[0]);
    for (const field of ['Package', 'Version', 'Architecture', 'Maintainer', 'Description', 'Depends']) {
      expect(fields.filter((name) => name === field)).toEqual([field]);
    }
    expect(lines).toContain('Installed-Size: 1234');
  });

  it('accepts library packages with or without the t64 suffix', () => {
    expect(controlFile(METADATA)).toContain('libgtk-3-0t64 | libgtk-3-0,');
  });
});

it.each([
  ['1.2.0', '1.2.0'],
  ['1.2.0-beta.1', '1.2.0~beta.1'],
])('converts version %s to Debian version %s', (version, expected) => {
  expect(debVersion(version)).toBe(expected);
});

it('marks autostart as a conffile and sets the launcher command, URL scheme and window class', () => {
  expect(CONFFILES).toBe('/etc/xdg/autostart/printraft.desktop\n');
  expect(LAUNCHER).toMatch(/^\[Desktop Entry\]\n/);
  expect(LAUNCHER).toContain('\nExec=/usr/bin/printraft %U\n');
  expect(LAUNCHER).toContain('\nMimeType=x-scheme-handler/printraft;\n');
  expect(LAUNCHER).toContain('\nStartupWMClass=printraft\n');
});
