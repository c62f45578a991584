/** Process-level code shared by the entry points: build paths and fatal errors. */
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { errorMessage } from '#shared/contract/error-message.ts';

/** Returns the directory of the built web UI, or null if it is not built. */
export function webUiDirectory(): string | null {
  const directory = fileURLToPath(new URL('../renderer/', import.meta.url));
  return existsSync(directory) ? directory : null;
}

export const printError = (message: string) => process.stderr.write(`${message}\n`);

export const NO_AUTH_NOTICE = 'Sign-in is off (--no-auth): every user of this computer has full access.';

/** Prints a one-line error and exits with 1. */
export function die(cause: unknown): never {
  printError(`printraft: ${errorMessage(cause)}`);
  process.exit(1);
}
