/** Windows' rules for names and paths. Node.js bypasses them, and so can create files that Explorer cannot open. */
import { isAbsolute, relative, sep, win32 } from 'node:path';

const DEVICE_NAME = /^(con|prn|aux|nul|conin\$|conout\$|(com|lpt)[\d¹²³]) *(\.|$)/i;
const FORBIDDEN_CHARACTERS = /[<>:"/\\|?*\p{Cc}]/gu;

/**
 * The path that a person means. Explorer's "Copy as path" adds quotes, and Windows ignores the dots and spaces that end
 * a name.
 */
export function enteredPath(text: string, platform = process.platform): string {
  const path = text.replace(/^\s*"(.*)"\s*$/, '$1');
  if (platform !== 'win32') return path;
  // PowerShell 5.1 turns the last backslash of 'C:\My shop\' into a quote.
  return path
    .replace(/"$/, '')
    .trim()
    .replaceAll(/(?<=[^\\/.:\s])[. ]+(?=[\\/]|$)/g, '');
}

/** Also true for `folder` itself. Ignores case on Windows. */
export function isInside(path: string, folder: string): boolean {
  const way = relative(folder, path);
  return !isAbsolute(way) && way.split(sep)[0] !== '..';
}

/** The nearest name that a file can have on every system. */
export function portableName(name: string): string {
  const cleaned = name.replaceAll(FORBIDDEN_CHARACTERS, '_').replace(/[. ]+$/, '');
  return DEVICE_NAME.test(cleaned) ? `_${cleaned}` : cleaned;
}

/** Throws `EINVAL` on Windows if a file or folder must not be created at this path. */
export function assertCreatable(path: string, platform = process.platform): void {
  if (platform !== 'win32') return;
  const names = path.slice(win32.parse(path).root.length).split(/[\\/]/);
  const bad = names.find((name) => !/^\.\.?$/.test(name) && portableName(name) !== name);
  if (bad !== undefined)
    throw Object.assign(new Error(`Windows does not allow the name "${bad}"`), { code: 'EINVAL' });
}
