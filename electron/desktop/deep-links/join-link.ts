/** Parses the only supported deep link, `printraft://join/INVITATION`. */
import { z } from 'zod';

export const LINK_SCHEME = 'printraft';

/** Same limit as the contract's `joinWith`; longer than any invitation. */
const MAX_LENGTH = 4_096;

/** Checks only the character set. The workstation validates the invitation itself. */
const JoinLink = z
  .string()
  .max(MAX_LENGTH)
  .regex(/^printraft:\/\/join\/PR\d[0-9A-Z-]+\/?$/i)
  .transform((link) => link.slice(`${LINK_SCHEME}://join/`.length).replace(/\/$/, ''));

/** Returns the UI route for a join link, or null for anything else. */
export function routeForLink(link: string): string | null {
  const { data } = JoinLink.safeParse(link);
  return data === undefined ? null : `#/join/${data}`;
}

/**
 * Finds a deep link in the arguments. Its position varies: the OS appends it, but Chromium reorders switches.
 */
export function findDeepLink(argv: readonly string[]): string | null {
  return argv.findLast((argument) => /^printraft:/i.test(argument)) ?? null;
}
