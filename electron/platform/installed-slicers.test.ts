import { expect, it } from 'vitest';
import { usualPaths, workingCommand, workingFolder } from './installed-slicers.ts';

it('runs the slicer in a Flatpak itself, with access to its folder', () => {
  const command = workingCommand('/var/lib/flatpak/exports/bin/com.prusa3d.PrusaSlicer', '/srv/a:b');
  expect(command.join(' ')).toMatch(
    /^flatpak run .*--die-with-parent --command=\/app\/bin\/prusa-slicer .* com.prusa3d.PrusaSlicer$/,
  );
  expect(command).toContain(String.raw`--filesystem=/srv/a\:b`);
  expect(workingCommand('/usr/bin/prusa-slicer', '/srv')).toEqual(['/usr/bin/prusa-slicer']);
});

it('looks on the PATH and among the Flatpaks on Linux, but never in the working directory', () => {
  const env = { PATH: '/usr/bin::.:bin:/usr/bin' };
  expect(usualPaths('PrusaSlicer', { system: 'linux', env, home: '/home/ada' })).toEqual([
    '/usr/bin/prusa-slicer',
    '/var/lib/flatpak/exports/bin/com.prusa3d.PrusaSlicer',
    '/home/ada/.local/share/flatpak/exports/bin/com.prusa3d.PrusaSlicer',
  ]);
});

it('looks inside the apps on macOS', () => {
  expect(usualPaths('BambuStudio', { system: 'macos', env: {}, home: '/Users/ada' })).toEqual([
    '/Applications/BambuStudio.app/Contents/MacOS/BambuStudio',
    '/Users/ada/Applications/BambuStudio.app/Contents/MacOS/BambuStudio',
  ]);
});

it("looks among the computer's and the person's programs on Windows", () => {
  const computer = { system: 'windows', home: 'C:\\Users\\Ada' } as const;
  const env = {
    PATH: 'C:\\Tools;.',
    ProgramFiles: 'D:\\Apps',
    LOCALAPPDATA: 'C:\\Users\\Ada\\AppData\\Local',
  };
  expect(usualPaths('OrcaSlicer', { ...computer, env })).toEqual([
    'C:\\Tools\\orca-slicer.exe',
    'D:\\Apps\\OrcaSlicer\\orca-slicer.exe',
    'C:\\Users\\Ada\\AppData\\Local\\Programs\\OrcaSlicer\\orca-slicer.exe',
  ]);
  expect(usualPaths('PrusaSlicer', { ...computer, env: {} })).toEqual([
    'C:\\Program Files\\Prusa3D\\PrusaSlicer\\prusa-slicer.exe',
  ]);
});

it("looks for OpenSCAD's snapshot too", () => {
  const paths = usualPaths('OpenSCAD', { system: 'linux', env: { PATH: '/usr/bin' }, home: '/home/ada' });
  expect(paths.slice(0, 2)).toEqual(['/usr/bin/openscad', '/usr/bin/openscad-nightly']);
});

it('gives a snap a folder that it can read, one for each workstation', () => {
  const folderOf = (program: string, data = 'a') =>
    workingFolder(program, `/home/ada/.local/${data}`, '/home/ada');
  expect(folderOf('/usr/bin/openscad')).toBe('/home/ada/.local/a');
  expect(folderOf('/snap/bin/openscad-nightly')).toMatch(
    /^\/home\/ada\/snap\/openscad-nightly\/common\/[^./]+$/,
  );
  expect(folderOf('/snap/bin/openscad')).not.toBe(folderOf('/snap/bin/openscad', 'b'));
});
