/** Checks the parts of a release that cannot run here with their own tools. Each test needs its tool on PATH. */
import { spawnSync } from 'node:child_process';
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { createTempDir } from '#electron/test/support/fixtures.ts';
import { firewallVariables } from './firewall.ts';

const WORKFLOWS = fileURLToPath(new URL('../../.github/workflows', import.meta.url));
const INCLUDE = fileURLToPath(new URL('installer.nsh', import.meta.url));

const run = (program: string, ...args: string[]) =>
  spawnSync(program, args, { encoding: 'utf8', env: { ...process.env, ...firewallVariables() } });
const isInstalled = (program: string) => run(program, '-version').error === undefined;

it.runIf(isInstalled('actionlint'))('has workflows that pass actionlint', async () => {
  const files = (await readdir(WORKFLOWS)).map((name) => join(WORKFLOWS, name));
  expect(run('actionlint', ...files)).toMatchObject({ status: 0, stdout: '', stderr: '' });
});

it.runIf(isInstalled('makensis'))('has an NSIS include that compiles without warnings', async () => {
  const directory = await createTempDir();
  const script = join(directory, 'setup.nsi');
  // Provides what electron-builder's own script does. That one needs plugins that come only from GitHub.
  await writeFile(
    script,
    `Unicode true
    SetCompress off
    OutFile check.exe
    RequestExecutionLevel admin
    !define APP_EXECUTABLE_FILENAME PrintRaft.exe
    !define PRODUCT_NAME PrintRaft
    !define isUpdated '"$CMDLINE" == --updated'
    !include "${INCLUDE}"
    !include LogicLib.nsh
    Section
      !insertmacro customInstall
      WriteUninstaller "$INSTDIR\\uninstall.exe"
    SectionEnd
    Section Uninstall
      !insertmacro customUnInstall
    SectionEnd`,
  );
  expect(run('makensis', '-WX', '-V2', script)).toMatchObject({ status: 0, stdout: '', stderr: '' });
  const installer = await readFile(join(directory, 'check.exe'));
  for (const protocol of ['tcp', 'udp'])
    expect(
      installer.includes(`protocol=${protocol} localport=any profile=private,domain`, 0, 'utf16le'),
    ).toBe(true);
});
