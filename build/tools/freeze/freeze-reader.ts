/** Freezes a released commit's reader, so that later builds can open its data. See docs/development/releasing.md. */
import { execFileSync, execSync } from 'node:child_process';
import { hash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdtempDisposable, readFile, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { brotliCompressSync } from 'node:zlib';
import { build } from 'vite';
import { readerFile, type Release } from '#electron/node/upgrade/releases.ts';
import type { Reader } from '#electron/node/upgrade/types.ts';

const ROOT = join(import.meta.dirname, '..', '..', '..');
const UPGRADE = join('electron', 'node', 'upgrade');
const LIST = join(ROOT, UPGRADE, 'readers', 'releases.json');

const git = (args: readonly string[], cwd = ROOT) =>
  execFileSync('git', args, { cwd, encoding: 'utf8' }).trim();

/** Checks out a commit with the dependencies of its lock file. */
function checkOut(commit: string, directory: string): void {
  git(['clone', '--quiet', '--shared', '--no-checkout', ROOT, directory]);
  git(['checkout', '--quiet', '--detach', commit], directory);
  // The first two releases are older than `reader.ts`, so a patch adds it.
  const patch = join(import.meta.dirname, `${commit.slice(0, 8)}.patch`);
  if (existsSync(patch)) git(['apply', patch], directory);
  execSync('npm ci --include=dev --ignore-scripts --no-audit --no-fund', {
    cwd: directory,
    stdio: ['ignore', 2, 2],
  });
}

/** Bundles a checkout's reader into one CommonJS file that needs only Node's own modules, and returns its path. */
async function bundle(checkout: string): Promise<string> {
  await build({
    root: checkout,
    configFile: false,
    logLevel: 'warn',
    ssr: { noExternal: true },
    build: {
      ssr: join(UPGRADE, 'reader.ts'),
      // Electron 33, which the desktop tests run, has Node 20.
      target: 'node20',
      minify: true,
      rolldownOptions: {
        output: { format: 'cjs', strict: true, codeSplitting: false, entryFileNames: 'reader.cjs' },
      },
    },
  });
  return join(checkout, 'dist', 'reader.cjs');
}

/**
 * Writes the commit's reader to `readers/` and adds it to `releases.json`.
 * @param beforeWriting may use the commit's checkout. If it rejects, nothing is written.
 * @throws if the commit's format is not newer than the last release's
 */
export async function freezeReader(
  revision: string,
  beforeWriting?: (release: Release, checkout: string) => Promise<void>,
): Promise<Release> {
  const commit = git(['rev-parse', '--verify', `${revision}^{commit}`]);
  await using checkout = await mkdtempDisposable(join(tmpdir(), 'printraft-release-'));
  checkOut(commit, checkout.path);
  const script = await bundle(checkout.path);
  const { format } = (createRequire(script)(script) as { reader: Reader }).reader;
  const releases = JSON.parse(await readFile(LIST, 'utf8')) as Release[];
  if (releases.some((release) => release.format >= format))
    throw new Error(`Format ${format} or a later one has been released, and a reader is never replaced.`);
  const compressed = brotliCompressSync(await readFile(script));
  const release = { format, commit, sha256: hash('sha256', compressed) };
  await beforeWriting?.(release, checkout.path);
  await writeFile(readerFile(release), compressed);
  await writeFile(LIST, `${JSON.stringify([...releases, release], null, 2)}\n`);
  return release;
}
