/** Electron's profile directory, which holds caches and form drafts. */
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isLocked } from '../platform/fs-errors.ts';

/**
 * The size of the file that tests whether the profile is writable. It is more than Chromium writes before the window
 * opens.
 */
const PROBE_BYTES = 256 * 1024;

/**
 * Creates a temporary stand-in for a data directory that must not be written to. The settings are copied, so that the
 * window can explain the problem in the user's language.
 */
export function temporaryProfileRoot(directory: string): string {
  const root = mkdtempSync(join(tmpdir(), 'printraft-'));
  try {
    copyFileSync(join(directory, 'desktop', 'settings.json'), join(ensureProfileDir(root), 'settings.json'));
  } catch {
    // No settings were saved: the defaults apply.
  }
  return root;
}

/**
 * Returns the profile folder in a data directory, creating it if needed. Falls back to a temporary folder if
 * it is not writable (read-only or full disk, wrong owner), so that a window can still open and show the
 * error.
 */
export function ensureProfileDir(directory: string): string {
  const profile = join(directory, 'desktop');
  try {
    mkdirSync(profile, { recursive: true, mode: 0o700 });
    // A permission check would not detect a full disk.
    const probe = join(profile, `probe-${process.pid}`);
    try {
      writeFileSync(probe, Buffer.alloc(PROBE_BYTES));
    } finally {
      rmSync(probe, { force: true });
    }
    return profile;
  } catch (error) {
    // A virus scanner may have opened the probe.
    return isLocked(error) ? profile : mkdtempSync(join(tmpdir(), 'printraft-'));
  }
}
