/** `npm run dist -- headless`: packages the built workstation for the system's Node.js, on any architecture. */
import { cp, mkdir, readdir, symlink } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { createProgram } from '#electron/platform/flags.ts';
import { errorMessage } from '#shared/contract/error-message.ts';
import { runQuietly } from '../../tools/test/run-quietly.ts';
import { HEADLESS_PACKAGE } from '../deb-files.ts';
import { buildDeb, readManifest, withStagingTree } from '../deb.ts';

const HERE = fileURLToPath(new URL('.', import.meta.url));
const ROOT = join(HERE, '..', '..', '..');
const NAME = HEADLESS_PACKAGE.name;
const TAR_MS = 120_000;
/** The entry points in dist/node that are used only in the project folder and the npm package. */
const UNUSED_ENTRIES = ['bin.js', 'start.js', 'demo.js', 'clock-preload.js'];

/** The folder that both packages install in /opt. */
async function stageProgram(program: string): Promise<void> {
  const bundles = join(ROOT, 'dist', 'node');
  const scripts = (await readdir(bundles)).filter(
    (name) => name.endsWith('.js') && !UNUSED_ENTRIES.includes(name),
  );
  for (const name of [...scripts, 'package.json']) await cp(join(bundles, name), join(program, 'node', name));
  await cp(join(bundles, 'readers'), join(program, 'node', 'readers'), { recursive: true });
  await cp(join(ROOT, 'dist', 'renderer'), join(program, 'renderer'), { recursive: true });
  await cp(join(ROOT, 'LICENSE'), join(program, 'LICENSE'));
  for (const name of ['bin', 'systemd']) await cp(join(HERE, name), join(program, name), { recursive: true });
}

async function stageDebianFiles(tree: string): Promise<void> {
  const files = {
    DEBIAN: join(HERE, 'debian'),
    'usr/lib/systemd/system/printraft.service': join(HERE, 'systemd', 'printraft.service'),
    'usr/lib/sysusers.d/printraft.conf': join(HERE, 'systemd', 'sysusers.conf'),
    [`usr/share/doc/${NAME}/copyright`]: join(ROOT, 'LICENSE'),
  };
  for (const [to, from] of Object.entries(files)) await cp(from, join(tree, to), { recursive: true });
  await mkdir(join(tree, 'usr', 'bin'));
  for (const name of await readdir(join(HERE, 'bin')))
    await symlink(`/opt/${NAME}/bin/${name}`, join(tree, 'usr', 'bin', name));
  const notices = 'third-party-notices.txt';
  await symlink(`/opt/${NAME}/renderer/${notices}`, join(tree, 'usr', 'share', 'doc', NAME, notices));
}

async function main(): Promise<void> {
  const { output } = createProgram('npm run dist -- headless')
    .description('Build the headless Debian package and tarball. Needs dpkg-deb and GNU tar.')
    .option('--output <dir>', 'output folder', (text) => resolve(text), join(ROOT, 'dist', 'packages'))
    .parse()
    .opts<{ output: string }>();
  const manifest = await readManifest(ROOT);
  await mkdir(output, { recursive: true });
  await withStagingTree(async (tree) => {
    const opt = join(tree, 'opt');
    await stageProgram(join(opt, NAME));
    await stageDebianFiles(tree);
    const deb = await buildDeb(tree, { ...HEADLESS_PACKAGE, ...manifest, architecture: 'all' }, output);
    const tarball = join(output, `${NAME}-${manifest.version}.tar.gz`);
    await runQuietly('tar', ['--owner=0', '--group=0', '-czf', tarball, '-C', opt, NAME], TAR_MS);
    process.stdout.write(`${deb}\n${tarball}\n`);
  });
}

try {
  await main();
} catch (cause) {
  process.stderr.write(`error: ${errorMessage(cause)}\n`);
  process.exitCode = 1;
}
