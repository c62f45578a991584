/**
 * `npm run dist`: packages the built app. Arguments are passed to electron-builder (`--linux dir`, `--win`,
 * `--mac dmg`), except `--deb` (build a Debian package with dpkg-deb) and `--output DIR`. `--linux dir` and
 * `--deb` work offline if an unpacked Electron is available: see choose-electron.ts.
 */
import { spawnSync } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { makeDeb } from './deb.ts';
import { planDist } from './dist-plan.ts';
import { findLocalElectron } from './local-electron.ts';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const BUILDER = dirname(createRequire(import.meta.url).resolve('electron-builder/package.json'));
const OUTPUT = join(ROOT, 'dist', 'packages');

async function main(args: readonly string[]): Promise<number> {
  const plan = planDist(args, process);
  const electron = plan.matchesHost ? await findLocalElectron(ROOT) : null;
  const output = plan.output === null ? OUTPUT : resolve(plan.output);
  if (electron !== null) await warnOnVersionMismatch(electron.version);
  const electronArgs = electron && [
    `-c.electronDist=${electron.directory}`,
    `-c.electronVersion=${electron.version}`,
  ];
  const outputArgs = plan.output === null ? [] : [`-c.directories.output=${output}`];
  const cli = join(BUILDER, 'cli.js');
  const builderArgs = [cli, ...plan.forwardedArgs, ...(electronArgs ?? []), ...outputArgs];
  const code = spawnSync(process.execPath, builderArgs, { cwd: ROOT, stdio: 'inherit' }).status ?? 1;
  if (code !== 0 || !plan.deb) return code;

  const unpacked = process.arch === 'x64' ? 'linux-unpacked' : `linux-${process.arch}-unpacked`;
  const file = await makeDeb({ app: join(output, unpacked), root: ROOT, output });
  process.stdout.write(`${file}\n`);
  return 0;
}

/** Releases must ship the Electron version in package.json. */
async function warnOnVersionMismatch(version: string): Promise<void> {
  const { devDependencies } = JSON.parse(await readFile(join(ROOT, 'package.json'), 'utf8')) as {
    devDependencies: { electron: string };
  };
  if (version === devDependencies.electron) return;
  process.stderr.write(
    `Packaging Electron ${version} instead of ${devDependencies.electron}: for testing only, do not distribute.\n`,
  );
}

try {
  process.exitCode = await main(process.argv.slice(2));
} catch (cause) {
  process.stderr.write(`dist: ${cause instanceof Error ? cause.message : String(cause)}\n`);
  process.exitCode = 1;
}
