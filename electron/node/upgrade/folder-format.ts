/**
 * Tells which format a data folder has, without writing to it. Synchronous, because the desktop app must choose its
 * profile folder before Electron is ready.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { FORMAT } from '#shared/contract/format.ts';
import { earlierRelease } from './releases.ts';

const Header = z.object({ format: z.number() });

/** Returns null if `shop.json` is missing or damaged, which `readShopFile` reports. */
export function formatOf(directory: string): number | null {
  try {
    return Header.parse(JSON.parse(readFileSync(join(directory, 'shop.json'), 'utf8'))).format;
  } catch {
    return null;
  }
}

/** Whether the folder is from an earlier build that was never released. */
export function isUnreleased(directory: string): boolean {
  const format = formatOf(directory) ?? FORMAT;
  return format < FORMAT && earlierRelease(format) === undefined;
}

/** Whether this build cannot open the folder. Nothing may be written to it then, not even a lock. */
export const isRefused = (directory: string): boolean =>
  isUnreleased(directory) || (formatOf(directory) ?? FORMAT) > FORMAT;
