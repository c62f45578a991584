/** Finds slicers and OpenSCAD on the PATH, and where each system's installers put them. */
import { hash } from 'node:crypto';
import { constants } from 'node:fs';
import { access, stat } from 'node:fs/promises';
import { homedir } from 'node:os';
import { posix, win32 } from 'node:path';
import type { OperatingSystem } from '#shared/contract/network.ts';
import type { SlicerName } from '#shared/domain/files/profiles.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { listDirectory } from './files.ts';
import { operatingSystem } from './operating-system.ts';

/** `folders` are below Program Files. On macOS, each of `bundles` has a program that is called like the slicer. */
const PROGRAMS = {
  PrusaSlicer: {
    command: 'prusa-slicer',
    folders: ['Prusa3D/PrusaSlicer'],
    bundles: ['PrusaSlicer', 'Original Prusa Drivers/PrusaSlicer'],
    flatpak: 'com.prusa3d.PrusaSlicer',
  },
  OrcaSlicer: {
    command: 'orca-slicer',
    folders: ['OrcaSlicer'],
    bundles: ['OrcaSlicer'],
    flatpak: 'com.orcaslicer.OrcaSlicer',
  },
  BambuStudio: {
    command: 'bambu-studio',
    folders: ['Bambu Studio'],
    bundles: ['BambuStudio'],
    flatpak: 'com.bambulab.BambuStudio',
  },
  OpenSCAD: {
    command: 'openscad',
    folders: ['OpenSCAD', 'OpenSCAD (Nightly)'],
    bundles: ['OpenSCAD', 'OpenSCAD-2021.01'],
    flatpak: 'org.openscad.OpenSCAD',
  },
} as const;

export type ProgramName = SlicerName | 'OpenSCAD';

/** The slicer that a person has chosen, going by the name of its file. */
export function slicerAt(path: string): SlicerName {
  const name = win32.basename(path);
  if (/orca/i.test(name)) return 'OrcaSlicer';
  return /bambu/i.test(name) ? 'BambuStudio' : 'PrusaSlicer';
}

/** The path that a person has chosen for a slicer. Of several, the last counts. */
export const chosenPath = (name: SlicerName, paths: readonly string[]): string | undefined =>
  paths.findLast((path) => slicerAt(path) === name);

type Computer = Readonly<{ system: OperatingSystem; env: NodeJS.ProcessEnv; home: string }>;

/** The paths at which a slicer may be, those on the PATH first. */
export function usualPaths(name: ProgramName, { system, env, home }: Computer): string[] {
  const { command, folders, bundles, flatpak } = PROGRAMS[name];
  const rules = system === 'windows' ? win32 : posix;
  const join = (...parts: string[]) => rules.join(...parts);
  const program = system === 'windows' ? `${command}.exe` : command;
  const installed = {
    windows: [
      env['ProgramFiles'] ?? 'C:\\Program Files',
      join(env['LOCALAPPDATA'] ?? '', 'Programs'),
    ].flatMap((root) => folders.map((folder) => join(root, folder, program))),
    macos: ['/', home].flatMap((root) =>
      bundles.map((bundle) => join(root, 'Applications', `${bundle}.app/Contents/MacOS`, name)),
    ),
    linux: ['/var/lib', join(home, '.local/share')].map((root) => join(root, 'flatpak/exports/bin', flatpak)),
  };
  // OpenSCAD's snapshots install beside its release.
  const programs = name === 'OpenSCAD' && system === 'linux' ? [program, `${program}-nightly`] : [program];
  const onPath = (env['PATH'] ?? '')
    .split(rules.delimiter)
    .flatMap((directory) => programs.map((file) => join(directory, file)));
  // A relative entry would run whatever lies in the working directory.
  return distinct([...onPath, ...installed[system]]).filter((path) => rules.isAbsolute(path));
}

/**
 * The command that runs an installed slicer on the files in `directory`, and ends when it does. A Flatpak's own launcher
 * leaves the slicer running in the background, in a sandbox that sees little more than the home folder.
 */
export function workingCommand(program: string, directory: string): [string, ...string[]] {
  const found = Object.values(PROGRAMS).find(({ flatpak }) => program.endsWith(`/exports/bin/${flatpak}`));
  if (found === undefined) return [program];
  const { flatpak, command } = found;
  return [
    'flatpak',
    'run',
    ...(program.startsWith('/var/lib/') ? ['--system'] : []),
    '--die-with-parent',
    `--command=/app/bin/${command}`,
    `--filesystem=${directory.replace(/[\\:]/g, '\\$&')}`,
    `--cwd=${directory}`,
    // The slicer does not start in a language that the sandbox lacks.
    '--env=LC_ALL=C.UTF-8',
    flatpak,
  ];
}

/** The folder that stands in for `directory`. A snap cannot read hidden folders such as `~/.local`, but has one of its own. */
export function workingFolder(program: string, directory: string, home = homedir()): string {
  const snap = /\/snap\/bin\/([^/.]+)[^/]*$/.exec(program)?.[1];
  if (snap === undefined) return directory;
  return posix.join(home, 'snap', snap, 'common', `printraft-${hash('sha256', directory).slice(0, 12)}`);
}

/** An AppImage is not installed, but most people keep it in one of these folders. */
async function appImages(name: ProgramName, home: string): Promise<string[]> {
  const isMatch = (file: string) => file.endsWith('.AppImage') && file.replace('_', '').startsWith(name);
  const lists = ['Applications', '.local/bin'].map(async (folder) => {
    const files = await listDirectory(posix.join(home, folder)).catch(() => []);
    return files.filter(isMatch).map((file) => posix.join(home, folder, file));
  });
  return (await Promise.all(lists)).flat();
}

export const isProgram = (path: string): Promise<boolean> =>
  access(path, constants.X_OK).then(
    async () => (await stat(path)).isFile(),
    () => false,
  );

/** Returns the absolute paths of a slicer's installed copies. */
export async function findSlicer(name: ProgramName): Promise<string[]> {
  const computer = { system: operatingSystem(), env: process.env, home: homedir() };
  const paths = [...usualPaths(name, computer), ...(await appImages(name, computer.home))];
  const exists = await Promise.all(paths.map(isProgram));
  return paths.filter((_, position) => exists[position]);
}
