/**
 * Finds the AppImage the app runs from. The executable itself is in a temporary mount that disappears on
 * exit.
 */
import { realpathSync } from 'node:fs';
import { sep } from 'node:path';

/**
 * @param env an AppImage sets these variables, but any program it starts inherits them
 * @param program path of this executable
 * @returns the path of the AppImage, or null if the executable is not inside one
 */
export function findAppImage(
  { APPIMAGE, APPDIR }: Readonly<Record<string, string | undefined>>,
  program: string,
): string | null {
  if (APPIMAGE === undefined || APPDIR === undefined) return null;
  try {
    // The temp directory that contains the mount may be a symlink.
    return program.startsWith(realpathSync(APPDIR) + sep) ? APPIMAGE : null;
  } catch {
    // The mount is gone, so it belonged to another program.
    return null;
  }
}
