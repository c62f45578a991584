/** Downloads and unpacks Electron. Its own installer is of no use, because it writes into `node_modules`. */
import { createWriteStream, existsSync } from 'node:fs';
import { mkdir, mkdtempDisposable, rename, rm, symlink } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { download } from '@electron/get';
import checksums from 'electron/checksums.json' with { type: 'json' };
import { openPromise } from 'yauzl';
import { errorMessage } from '#shared/contract/error-message.ts';
import { ELECTRON_VERSION } from './find-electron.ts';
import { outputText } from './output-text.ts';

export type FetchOptions = Readonly<{
  /** Where to unpack it. The folder appears only once it is complete. */
  directory: string;
  /** The path that the executable will have. */
  program: string;
  /** How long the server may send nothing. A slow download is never given up. */
  stallMs: number;
  /** Cancels the download. */
  stop: AbortSignal;
}>;

/** Resolves with null on success, or with the reason for failure. Never rejects. */
export async function fetchElectron({
  directory,
  program,
  stallMs,
  stop,
}: FetchOptions): Promise<string | null> {
  const stalled = new AbortController();
  const timer = setTimeout(() => stalled.abort(), stallMs);
  try {
    await mkdir(dirname(directory), { recursive: true });
    await using staging = await mkdtempDisposable(`${directory}-partial-`);
    const archive = await download(ELECTRON_VERSION, {
      // Electron's own installer reads this variable too. It is for a mirror that has its own builds.
      checksums: process.env.electron_use_remote_checksums ? undefined : checksums,
      tempDirectory: staging.path,
      downloadOptions: {
        signal: AbortSignal.any([stop, stalled.signal]),
        getProgressCallback: () => timer.refresh(),
      },
    });
    const unpacked = join(staging.path, 'unpacked');
    await unzip(archive, unpacked, stop);
    // Another start may have finished first.
    if (existsSync(program)) return null;
    await rm(directory, { recursive: true, force: true });
    await rename(unpacked, directory);
    return null;
  } catch (cause) {
    const isStalled = cause instanceof Error && cause.name === 'AbortError';
    return isStalled ? outputText.stalled(stallMs) : outputText.unfetched(errorMessage(cause));
  } finally {
    clearTimeout(timer);
  }
}

const FILE_TYPE = 0o170000;
const SYMBOLIC_LINK = 0o120000;

/** Keeps permissions, and the symbolic links of the macOS app. It trusts the archive, whose checksum has been verified. */
async function unzip(archive: string, directory: string, signal: AbortSignal): Promise<void> {
  const zip = await openPromise(archive);
  for await (const entry of zip.eachEntry()) {
    const path = join(directory, entry.fileName);
    const isFolder = entry.fileName.endsWith('/');
    await mkdir(isFolder ? path : dirname(path), { recursive: true });
    if (isFolder) continue;
    const mode = entry.externalFileAttributes >>> 16;
    const content = await zip.openReadStreamPromise(entry);
    if ((mode & FILE_TYPE) === SYMBOLIC_LINK) await symlink(await text(content), path);
    // An archive from Windows has no permissions.
    else await pipeline(content, createWriteStream(path, { mode: mode & 0o777 || 0o644 }), { signal });
  }
}
