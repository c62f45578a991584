/** Short logs that cover every command, each with the result that was recorded for it. */
import { createHash } from 'node:crypto';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { brotliCompressSync, brotliDecompressSync } from 'node:zlib';
import { apply } from '#shared/domain/apply.ts';
import { CommandSchema, InternalCommand, isInternalCommand } from '#shared/domain/commands.ts';
import { ARCHIVES, TABLES } from '#shared/domain/model.ts';
import type { Meta } from '#shared/domain/results.ts';
import { canonical } from '#shared/domain/canonical.ts';
import { Tables } from '#shared/domain/state/tables.ts';
import { GOLDEN_DIR } from './golden-data.ts';

export type CommandLog = Readonly<{
  /** The test that the commands were taken from. */
  name: string;
  /** For an empty shop. Commands omit their defaults, as they do in a real log. */
  entries: readonly Readonly<{ command: Readonly<{ type: string }>; meta: Meta }>[];
}>;
type RecordedLog = CommandLog & Readonly<{ result: string }>;

const PATH = join(GOLDEN_DIR, 'command-logs.json.br');

export const readLogs = async () =>
  JSON.parse(brotliDecompressSync(await readFile(PATH)).toString()) as RecordedLog[];

export const writeLogs = (logs: readonly RecordedLog[]): Promise<void> =>
  writeFile(PATH, brotliCompressSync(JSON.stringify(logs)));

export const schemaOf = (command: Readonly<{ type: string }>) =>
  isInternalCommand(command) ? InternalCommand : CommandSchema;

/**
 * Applies a log.
 * @returns a hash of its answers and of its records, and the types of the accepted commands
 * @throws ZodError if a command no longer matches its schema
 */
export function replay({ entries }: CommandLog): Readonly<{ result: string; accepted: string[] }> {
  const shop = new Tables();
  const hash = createHash('sha256');
  const accepted: string[] = [];
  for (const entry of entries) {
    const command = schemaOf(entry.command).parse(entry.command);
    const { answer, changes, appends } = apply(shop, command, entry.meta);
    shop.commit(changes, appends);
    hash.update(canonical(answer));
    if (answer.ok)
      accepted.push(...(command.type === 'batch' ? command.commands : [command]).map(({ type }) => type));
  }
  for (const table of TABLES)
    for (const [, row] of [...shop[table]].sort(([a], [b]) => (a < b ? -1 : 1)))
      hash.update(canonical([table, row]));
  for (const name of ARCHIVES)
    for (let n = 0; n < shop.archive[name].length; n++)
      hash.update(canonical([name, shop.archive[name].at(n)]));
  return { result: hash.digest('base64url').slice(0, 12), accepted };
}
