/**
 * Installs the packages of package-lock.json if they are missing or out of date, so that `npm start` and `npm test` work
 * in a fresh clone. This is plain JavaScript with no dependencies, so that an old Node.js can say that it is too old.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/** EX_UNAVAILABLE. Scripts can tell it from the exit codes of `printraft`. */
const UNAVAILABLE = 69;
const NETWORK_ERROR = /^npm error (network|code (ENOTFOUND|EAI_AGAIN|ECONN\w+|E\w+UNREACH|E\w*TIME\w*OUT))/m;
/**
 * An installation from a git URL passes its `--global` on. With npm's own pauses between retries, a computer without a
 * network would wait for over a minute before it is told.
 */
const INSTALL =
  'npm install --global=false --no-save --include=dev --ignore-scripts --no-audit --no-fund --loglevel=error --fetch-retry-maxtimeout=1000 --fetch-retry-mintimeout=500';

const root = new URL('..', import.meta.url);
/** npm's own list of what it has installed. */
const installedList = new URL('node_modules/.package-lock.json', root);
const readJson = (url) => JSON.parse(readFileSync(url, 'utf8'));

function fail(sentence) {
  console.error(sentence);
  process.exit(UNAVAILABLE);
}

/** Compares contents, because a copy of the folder or a switch of branches changes the files' times. */
function isUpToDate() {
  if (!existsSync(installedList)) return false;
  const installed = readJson(installedList).packages;
  const wanted = readJson(new URL('package-lock.json', root)).packages;
  // The entry without a path is the project itself. Most optional packages are for other systems.
  return Object.entries(wanted).every(([path, { version, optional }]) =>
    path in installed ? installed[path].version === version : path === '' || optional,
  );
}

const needed = Number(/\d+/.exec(readJson(new URL('package.json', root)).engines.node));
if (Number.parseInt(process.versions.node) < needed)
  fail(`PrintRaft needs Node.js ${needed} or later from https://nodejs.org, but this is ${process.version}.`);

if (!isUpToDate()) {
  // All output goes to stderr: stdout belongs to the command that runs next.
  console.error('Installing the packages that PrintRaft needs');
  // npm writes the list last, so an interrupted installation is never up to date.
  rmSync(installedList, { force: true });
  const { status, stderr } = spawnSync(INSTALL, { cwd: fileURLToPath(root), shell: true, encoding: 'utf8' });
  if (status !== 0)
    fail(
      NETWORK_ERROR.test(stderr)
        ? 'The packages cannot be downloaded, so check your internet connection and try again.'
        : stderr.trimEnd(),
    );
}
