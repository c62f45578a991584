/** Where Electron keeps what is its own: caches, the form drafts of the window. */
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** More than Chromium writes before there is a window. */
const ROOM = 256 * 1024;

/**
 * Creates a temporary stand-in for a data directory that must not be written to. The settings are copied, so that the
 * window can explain the problem in the user's language.
 */
export function temporaryProfileRoot(directory: string): string {
  const root = mkdtempSync(join(tmpdir(), 'printraft-'));
  try {
    copyFileSync(join(directory, 'desktop', 'settings.json'), join(profileIn(root), 'settings.json'));
  } catch {
    // No settings were saved: the defaults apply.
  }
  return root;
}

/**
 * The folder for it in a data directory, made if it is missing. Where nothing can be written there (a
 * read-only or full disk, somebody else's folder), one that lasts as long as this start: without it there
 * would be no window to say why.
 */
export function profileIn(directory: string): string {
  const profile = join(directory, 'desktop');
  try {
    mkdirSync(profile, { recursive: true, mode: 0o700 });
    // Written and not only asked for: permissions know of no full disk.
    const probe = join(profile, `probe-${process.pid}`);
    try {
      writeFileSync(probe, Buffer.alloc(ROOM));
    } finally {
      rmSync(probe, { force: true });
    }
    return profile;
  } catch {
    return mkdtempSync(join(tmpdir(), 'printraft-'));
  }
}
