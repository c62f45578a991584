/** Generates the text files of a Debian package. Pure. */

/** Libraries that Electron links against (`readelf -d`), plus libnotify, which it loads lazily. */
const DEPENDS = [
  'libasound2',
  'libatk-bridge2.0-0',
  'libatk1.0-0',
  'libatspi2.0-0',
  'libc6',
  'libcairo2',
  'libcups2',
  'libdbus-1-3',
  'libdrm2',
  'libexpat1',
  'libgbm1',
  'libgcc-s1',
  'libglib2.0-0',
  'libgtk-3-0',
  'libnotify4',
  'libnspr4',
  'libnss3',
  'libpango-1.0-0',
  'libudev1',
  'libx11-6',
  'libxcb1',
  'libxcomposite1',
  'libxdamage1',
  'libxext6',
  'libxfixes3',
  'libxkbcommon0',
  'libxrandr2',
] as const;
/** Renamed in the 64-bit time_t transition. Not all new packages provide the old name. */
const RENAMED: readonly string[] = [
  'libasound2',
  'libatk-bridge2.0-0',
  'libatk1.0-0',
  'libatspi2.0-0',
  'libcups2',
  'libglib2.0-0',
  'libgtk-3-0',
];

type DebPackage = Readonly<{ name: string; synopsis: string; depends: readonly string[]; conflicts: string }>;

export const DESKTOP_PACKAGE: DebPackage = {
  name: 'printraft',
  synopsis: 'records of a 3D-printing shop',
  depends: DEPENDS.map((name) => (RENAMED.includes(name) ? `${name}t64 | ${name}` : name)),
  // Both install /usr/bin/printraft, and a computer is one workstation.
  conflicts: 'printraft-headless',
};

export const HEADLESS_PACKAGE: DebPackage = {
  name: 'printraft-headless',
  synopsis: 'always-on workstation for a 3D-printing shop',
  depends: ['nodejs (>= 26)', 'systemd (>= 247)'],
  conflicts: 'printraft',
};

export type DebMetadata = DebPackage &
  Readonly<{
    version: string;
    /** dpkg architecture: amd64, arm64, all. */
    architecture: string;
    maintainer: string;
    description: string;
    /** In KiB. */
    installedSize: number;
  }>;

/** The control file (Debian Policy §5.3). */
export function controlFile(metadata: DebMetadata): string {
  return [
    `Package: ${metadata.name}`,
    `Version: ${debVersion(metadata.version)}`,
    'Section: misc',
    'Priority: optional',
    `Architecture: ${metadata.architecture}`,
    `Depends: ${metadata.depends.join(', ')}`,
    `Conflicts: ${metadata.conflicts}`,
    `Installed-Size: ${metadata.installedSize}`,
    `Maintainer: ${metadata.maintainer}`,
    `Description: ${metadata.synopsis}`,
    ` ${metadata.description}`,
    '',
  ].join('\n');
}

/** Debian needs `~` instead of `-` to sort a prerelease before its release. */
export function debVersion(version: string): string {
  return version.replace('-', '~');
}

/** dpkg preserves local edits to these files and removes them only on purge. */
export const CONFFILES = '/etc/xdg/autostart/printraft.desktop\n';

/** X11 matches windows by StartupWMClass; Wayland matches them by this file's name. */
export const LAUNCHER = desktopEntry({
  Name: 'PrintRaft',
  Comment: 'Manage 3D printers, filament and print jobs',
  Exec: '/usr/bin/printraft %U',
  Icon: 'printraft',
  Categories: 'Office;',
  MimeType: 'x-scheme-handler/printraft;',
  StartupWMClass: 'printraft',
});

function desktopEntry(keys: Readonly<Record<string, string>>): string {
  const lines = Object.entries(keys).map(([key, value]) => `${key}=${value}`);
  return ['[Desktop Entry]', 'Type=Application', ...lines, 'Terminal=false', ''].join('\n');
}
