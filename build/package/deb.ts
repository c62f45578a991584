/** Builds Debian packages using only dpkg-deb. */
import { createHash } from 'node:crypto';
import {
  chmod,
  copyFile,
  cp,
  lstat,
  mkdir,
  mkdtemp,
  readdir,
  readFile,
  rm,
  symlink,
  writeFile,
} from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { sumBy } from '#shared/lib/arrays.ts';
import { runQuietly } from '../tools/test/run-quietly.ts';
import {
  CONFFILES,
  controlFile,
  type DebMetadata,
  debVersion,
  DESKTOP_PACKAGE,
  LAUNCHER,
} from './deb-files.ts';

export type DebOptions = Readonly<{
  /** The unpacked app from electron-builder. */
  app: string;
  /** The project root, after a build. */
  root: string;
  /** Output directory. */
  output: string;
}>;

/** xz takes minutes to compress 230 MB on a small machine. */
const BUILD_MS = 1_200_000;
const PROBE_TIMEOUT_MS = 10_000;
/** Sizes of the hicolor icon theme. */
const HICOLOR = ['16x16', '24x24', '32x32', '48x48', '64x64', '128x128', '256x256', '512x512'] as const;

/**
 * Packages the desktop app and returns the package's path. It needs no maintainer scripts: dpkg triggers update menus
 * and icons. User data lives in home directories and is never touched.
 */
export async function makeDeb({ app, root, output }: DebOptions): Promise<string> {
  const architecture = (await runQuietly('dpkg', ['--print-architecture'], PROBE_TIMEOUT_MS)).trim();
  return withStagingTree(async (tree) => {
    await stageFiles(tree, app, root);
    await writeText(join(tree, 'DEBIAN', 'conffiles'), CONFFILES);
    return buildDeb(tree, { ...DESKTOP_PACKAGE, ...(await readManifest(root)), architecture }, output);
  });
}

type Manifest = Pick<DebMetadata, 'version' | 'description'>;

export async function readManifest(root: string): Promise<Manifest> {
  const { version, description } = JSON.parse(await readFile(join(root, 'package.json'), 'utf8')) as Manifest;
  return { version, description };
}

/** Runs `work` with an empty folder, which is deleted afterwards. */
export async function withStagingTree<T>(work: (tree: string) => Promise<T>): Promise<T> {
  const tree = await mkdtemp(join(tmpdir(), 'printraft-deb-'));
  try {
    return await work(tree);
  } finally {
    await rm(tree, { recursive: true, force: true });
  }
}

/**
 * Normalises the modes in `tree`, builds `NAME_VERSION_ARCHITECTURE.deb` from it and returns the path. dpkg-deb honours
 * DPKG_DEB_COMPRESSOR_TYPE and DPKG_DEB_COMPRESSOR_LEVEL. Rejects with dpkg-deb's output.
 */
export async function buildDeb(
  tree: string,
  metadata: Omit<DebMetadata, 'maintainer' | 'installedSize'>,
  output: string,
): Promise<string> {
  const debian = join(tree, 'DEBIAN');
  const files = (await listFiles(tree)).filter(({ path }) => dirname(path) !== debian);
  const installedSize = Math.ceil(sumBy(files, 'size') / 1024);
  await writeText(
    join(debian, 'control'),
    controlFile({ ...metadata, maintainer: MAINTAINER, installedSize }),
  );
  await writeText(join(debian, 'md5sums'), await md5sums(tree, files));
  await normaliseModes(tree);
  const file = join(output, `${metadata.name}_${debVersion(metadata.version)}_${metadata.architecture}.deb`);
  await runQuietly('dpkg-deb', ['--root-owner-group', '--build', tree, file], BUILD_MS);
  return file;
}

const MAINTAINER = 'The PrintRaft authors <authors@printraft.example>';

async function stageFiles(tree: string, app: string, root: string): Promise<void> {
  const program = join(tree, 'opt', 'PrintRaft');
  await mkdir(dirname(program), { recursive: true });
  await cp(app, program, { recursive: true, verbatimSymlinks: true });
  // Tells the updater which package to download.
  await writeText(join(program, 'resources', 'package-type'), 'deb');
  // Chromium needs the setuid sandbox if unprivileged user namespaces are disabled, as on Ubuntu.
  await chmod(join(program, 'chrome-sandbox'), 0o4755);
  await mkdir(join(tree, 'usr', 'bin'), { recursive: true });
  await symlink('../../opt/PrintRaft/printraft', join(tree, 'usr', 'bin', 'printraft'));

  const share = join(tree, 'usr', 'share');
  await writeText(join(share, 'applications', 'printraft.desktop'), LAUNCHER);
  await copy(join(root, 'LICENSE'), join(share, 'doc', 'printraft', 'copyright'));
  for (const size of HICOLOR) {
    const icon = join(root, 'dist', 'desktop', 'icons', 'app', `${size}.png`);
    await copy(icon, join(share, 'icons', 'hicolor', size, 'apps', 'printraft.png'));
  }
  const autostart = join(root, 'build', 'package', 'autostart.desktop');
  await copy(autostart, join(tree, 'etc', 'xdg', 'autostart', 'printraft.desktop'));
}

async function writeText(file: string, text: string): Promise<void> {
  await mkdir(dirname(file), { recursive: true });
  await writeFile(file, text);
  await chmod(file, 0o644);
}

async function copy(from: string, to: string): Promise<void> {
  await mkdir(dirname(to), { recursive: true });
  await copyFile(from, to);
  await chmod(to, 0o644);
}

/** Makes everything world-readable and writable only by root, regardless of the builder's umask. */
async function normaliseModes(folder: string): Promise<void> {
  await chmod(folder, 0o755);
  for (const entry of await readdir(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) await normaliseModes(path);
    else if (entry.isFile()) await chmod(path, sharedMode((await lstat(path)).mode));
  }
}

function sharedMode(mode: number): number {
  return (mode & 0o4000) | ((mode & 0o100) === 0 ? 0o644 : 0o755);
}

type StagedFile = Readonly<{ path: string; size: number }>;

async function listFiles(tree: string): Promise<readonly StagedFile[]> {
  const entries = await readdir(tree, { recursive: true, withFileTypes: true });
  const files = entries
    .filter((entry) => entry.isFile())
    .map(({ name, parentPath }) => join(parentPath, name));
  return Promise.all(files.sort().map(async (path) => ({ path, size: (await lstat(path)).size })));
}

/** For `dpkg --verify`. */
async function md5sums(tree: string, files: readonly StagedFile[]): Promise<string> {
  const lines: string[] = [];
  for (const { path } of files) {
    const sum = createHash('md5')
      .update(await readFile(path))
      .digest('hex');
    lines.push(`${sum}  ${relative(tree, path)}\n`);
  }
  return lines.join('');
}
