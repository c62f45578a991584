/** What every command needs from the program. */
import { Option } from 'commander';
import { UsageError } from '../platform/flags.ts';
import type { ShopApi } from './api.ts';
import type { RestClient } from './client.ts';
import type { Columns } from './format.ts';
import type { Progress } from './progress.ts';
import type { RecordsApi } from './records-api.ts';

export type CliContext = Readonly<{
  /** The API of the selected workstation. Call it inside an action, once the options have been parsed. */
  api: () => ShopApi;
  /** The client behind `api`, for endpoints that only one command uses. */
  client: () => RestClient;
  /** The records, for a command that changes nothing. It also works while the shop is read-only, with a warning. */
  reader: () => RecordsApi;
  /** The records, for a command that changes them. Reads are always up to date. */
  writer: () => RecordsApi;
  readSecret: () => Promise<string>;
  readInvitation: () => Promise<string>;
  readNewPassword: () => Promise<string>;
  /** Takes a backup's passphrase from the environment, or else from the user if `ask` is set. */
  readNewPassphrase: (ask: boolean) => Promise<string | undefined>;
  /** Resolves with whether a browser was started, which it never is with --json. */
  openInBrowser: (createLink: () => Promise<string>) => Promise<boolean>;
  /** Prints the escaped message on stderr. */
  warn: (message: string) => void;
  /** Shows the progress of a transfer on stderr. */
  progress: (label: string, totalBytes: number) => Progress;
  isJson: () => boolean;
  /** Prints `json` with --json, and `text` otherwise. `text` must already be escaped. */
  print: (json: unknown, text: string) => void;
  /** Prints the rows, as a table unless --json is given. @param plural what the rows are, such as `spools` */
  printList: <Row>(plural: string, rows: readonly Row[], columns: Columns<NoInfer<Row>>) => void;
  /** Prints `{ success: true, ...details }` with --json, and the escaped message otherwise. */
  printSuccess: (message: string, details?: object) => void;
}>;

/** `--key`, for commands that change records. */
export const keyOption = (): Option =>
  new Option('--key <key>', 'idempotency key; a retry with the same key is applied only once').argParser(
    (key) => {
      // `/api/v2` needs at least 8 characters.
      if (/^[\x20-\x7e]{1,64}$/.test(key)) return key.padEnd(8, '_');
      throw new UsageError('--key must be 1 to 64 printable ASCII characters.');
    },
  );
