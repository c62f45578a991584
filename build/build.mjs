/**
 * `npm run build [-- --force]`: installs the packages and runs bundle.ts, unless they and dist/ are up to date. This is
 * plain JavaScript with no dependencies, because every `npm start` and `npm run printraft` waits for it.
 */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import './install.mjs';

process.chdir(fileURLToPath(new URL('..', import.meta.url)));

/** Written last, so an interrupted build is never up to date. */
const STAMP = 'dist/node/.build-stamp';
const OUTPUTS = [STAMP, 'dist/renderer/index.html', 'dist/desktop/icons'];
/** EX_SOFTWARE. Scripts can tell it from the exit codes of `printraft`. */
const BUILD_FAILED = 70;

function fingerprintSources() {
  const sources = ['electron', 'renderer', 'shared', 'build']
    .flatMap((folder) => readdirSync(folder, { recursive: true, withFileTypes: true }))
    .filter((entry) => entry.isFile() && !/\.test\.tsx?$/.test(entry.name))
    .map((entry) => join(entry.parentPath, entry.name));
  const hash = createHash('sha256');
  for (const path of [...sources.sort(), 'package.json', 'package-lock.json', 'tsconfig.json']) {
    const stats = statSync(path, { throwIfNoEntry: false });
    hash.update(`${path} ${stats?.size} ${stats?.mtimeMs}\n`);
  }
  return hash.digest('hex');
}

const fingerprint = fingerprintSources();
const isUpToDate = OUTPUTS.every((path) => existsSync(path)) && readFileSync(STAMP, 'utf8') === fingerprint;

if (!isUpToDate || process.argv.includes('--force')) {
  rmSync(STAMP, { force: true });
  // All build output goes to stderr: stdout belongs to the command that runs next.
  const { status } = spawnSync(process.execPath, ['build/bundle.ts'], {
    stdio: ['ignore', 2, 2],
  });
  if (status === 0) writeFileSync(STAMP, fingerprint);
  else process.exitCode = BUILD_FAILED;
}
