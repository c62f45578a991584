/** What every command needs from the program. */
import { Option } from 'commander';
import { UsageError } from '../platform/flags.ts';
import type { ShopApi } from './api.ts';

export type CliContext = Readonly<{
  /** The API of the selected workstation. Call it inside an action, once the options have been parsed. */
  api: () => ShopApi;
  /** Prints `json` with --json, and `text` otherwise. `text` must already be escaped. */
  print: (json: unknown, text: string) => void;
  /** Prints `{ success: true, ...details }` with --json, and the escaped message otherwise. */
  printSuccess: (message: string, details?: object) => void;
}>;

/** `--key`, for commands that change records. */
export const keyOption = (): Option =>
  new Option('--key <key>', 'idempotency key; a retry with the same key is applied only once').argParser(
    (key) => {
      if (/^[\x20-\x7e]{1,64}$/.test(key)) return key;
      throw new UsageError('--key must be 1 to 64 printable ASCII characters.');
    },
  );
