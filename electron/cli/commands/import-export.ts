/** `import` and `export`. */
import { type Command, Option } from 'commander';
import {
  CONFLICT_SIDES,
  DATE_ORDERS,
  DECIMAL_MARKS,
  type ExportName,
  EXPORTS,
  FILE_KINDS,
  type FileKind,
} from '#shared/contract/import-export.ts';
import { formatErrorCount, type ImportResponse, problemErrors } from '#shared/contract/imports.ts';
import { UsageError } from '../../platform/flags.ts';
import type { ImportSettings } from '../api.ts';
import { type CliContext, keyOption } from '../context.ts';
import { CliError, type FileError, ImportError } from '../errors.ts';
import { writeExportFile, readImportFile } from '../files.ts';
import { formatTable, escapeText } from '../format.ts';
import { withFlag } from './import-flags.ts';

const EXPORT_DESCRIPTIONS: Readonly<Record<ExportName | 'activity', string>> = {
  filament: 'Export filament products as CSV.',
  printers: 'Export printers as CSV.',
  spools: 'Export spools as CSV.',
  jobs: 'Export all jobs, including finished ones, as CSV.',
  products: 'Export the products that are on sale as CSV.',
  orders: 'Export all orders as CSV, with one row per line.',
  prints: 'Export all ended prints, with their usage and cost, as CSV.',
  activity: 'Export the activity log as CSV.',
  everything: 'Export all records and their history as JSON.',
};

export function addImportExportCommands(program: Command, { api, print, printSuccess }: CliContext): void {
  program
    .command('import <file>')
    .description('Import a CSV file, an .xlsx workbook, or an export from PrintRaft or another program.')
    .option('--kind <kind>', `file contents: ${FILE_KINDS.join(', ')} (default: detect)`, parseKind)
    .addOption(
      new Option(
        '--map <header=field>',
        'import a CSV column as this field, or ignore it with "header="; repeatable',
      )
        .argParser(addMapping)
        .default([], 'detect'),
    )
    .addOption(
      new Option('--date-order <order>', 'how to read 4/3/26 (default: detect)').choices(DATE_ORDERS),
    )
    .addOption(new Option('--decimal <mark>', 'the decimal mark (default: detect)').choices(DECIMAL_MARKS))
    .option('--sheet <name>', 'the sheet to import, if a workbook has several')
    .addOption(
      new Option('--keep <side>', 'the value to keep if both the file and the shop have changed it').choices(
        CONFLICT_SIDES,
      ),
    )
    .option('--confirm-weights', 'import weights that are implausible for a spool')
    .option('--confirm-repeats', 'add partly used spools that look just like ones in the shop')
    .option('--confirm-prices', "take prices in another currency to be in the shop's")
    .addOption(
      new Option('--cancelled <number>', 'save this new order as cancelled, and do not print it; repeatable')
        .argParser((number, earlier: readonly string[]) => [...earlier, number])
        .default([], 'none'),
    )
    .option('--dry-run', 'preview the changes without applying them')
    .addOption(keyOption())
    .action(async (path: string, { dryRun, ...settings }: ImportSettings & { dryRun?: true }) => {
      const send = dryRun ? api().previewImport : api().importFile;
      const result = await send(settings, await readImportFile(path)).catch((cause: unknown) => {
        if (!(cause instanceof CliError) || cause.problem?.errors === undefined) throw cause;
        throw new ImportError(cause.message, path, cause.problem.errors.map(withFlag), { cause });
      });
      if (result.errors.length > 0) {
        const message = `Nothing would be imported: ${formatErrorCount(result.counts.errors)}.`;
        throw new ImportError(message, path, problemErrors(result.errors).map(withFlag));
      }
      print({ success: true, ...result }, formatImport(path, result, settings.cancelled));
    });

  const group = program.command('export').description('Export records as CSV or JSON.');
  for (const name of [...EXPORTS, 'activity'] as const) {
    const command = group.command(name).description(EXPORT_DESCRIPTIONS[name]);
    if (name === 'orders') command.option('--id <id>', 'export only this order');
    command
      .option('--out <file>', 'write to a file instead of stdout')
      .option('--local', "use this workstation's copy; works while the shop is read-only")
      .action(async ({ out, local, id }: { out?: string; local?: true; id?: string }) => {
        const target = id === undefined ? name : { order: id };
        const download = () =>
          local
            ? api().exportFile(target, 'local')
            : api().exportFile(target, 'linearizable').catch(suggestLocal);
        if (out !== undefined) {
          printSuccess(`Saved ${out}.`, { file: out, bytes: await writeExportFile(out, download) });
          return;
        }
        // A program reading the pipe would treat the byte order mark as part of the first column name.
        const text = (await download()).replace(/^\uFEFF/, '');
        print(name === 'everything' ? JSON.parse(text) : { success: true, csv: text }, text);
      });
  }
}

function addMapping(pair: string, earlier: readonly string[]): readonly string[] {
  if (pair.lastIndexOf('=') > 0) return [...earlier, pair];
  throw new UsageError(`--map must look like "Shelf no=Location", not "${pair}".`);
}

function parseKind(text: string): FileKind {
  const kind = FILE_KINDS.find((name) => name === text.toLowerCase());
  if (kind !== undefined) return kind;
  throw new UsageError(`--kind must be one of ${FILE_KINDS.join(', ')}, not "${text}".`);
}

/** A workstation that has lost its majority can still export its own copy. */
function suggestLocal(cause: unknown): never {
  if (!(cause instanceof CliError) || cause.problem?.status !== 503 || cause.problem.code === 'exportsBusy')
    throw cause;
  const hint = "Use --local to export this workstation's copy, which may be missing recent changes.";
  throw new CliError('unavailable', `${cause.message.replace(/\.$/, '')}. ${hint}`, { cause });
}

const KIND_LABELS: Readonly<Record<FileKind, string>> = {
  filament: 'filament',
  printers: 'printers',
  spools: 'spools',
  jobs: 'jobs',
  products: 'products',
  orders: 'orders',
  everything: 'a full PrintRaft export',
  spoolman: 'Spoolman data',
  original: 'data from the original Python system',
};

/** @param cancelled the numbers of the new orders that are saved as cancelled */
export function formatImport(
  file: string,
  result: ImportResponse,
  cancelled: readonly string[] = [],
): string {
  const { kind, applied, counts, warnings, ignored, left, leftOut } = result;
  const { creates, changes, same } = counts;
  const summary = applied
    ? `Imported ${file}: ${creates} added, ${changes} updated, ${same} unchanged.`
    : `${file} contains ${KIND_LABELS[kind]}: ${creates} to add, ${changes} to update, ${same} unchanged.`;
  const parts = [`${escapeText(summary)}\n`, formatRows(result, cancelled)];
  if (warnings.length > 0) {
    const notes = problemErrors(warnings);
    parts.push(formatFileErrors(file, notes) + andMore(counts.warnings - warnings.length));
  }
  if (ignored.length > 0) parts.push(`Ignored unknown columns: ${escapeText(ignored.join(', '))}\n`);
  if (leftOut !== undefined) parts.push(`Skipped ${leftOut}; see the warnings above.\n`);
  if (left !== undefined) parts.push(`Import the same file again for the remaining ${left}.\n`);
  if (!applied) parts.push('Dry run: nothing was changed.\n');
  return parts.filter((part) => part !== '').join('\n');
}

function formatRows(
  { creates, changes, counts, applied }: ImportResponse,
  cancelled: readonly string[],
): string {
  const add = applied ? 'added' : 'add';
  const rows = [
    ...creates.map((row) => ({
      ...row,
      values: undefined,
      action: row.number !== undefined && cancelled.includes(row.number) ? `${add} as cancelled` : add,
    })),
    ...changes.map((row) => ({ ...row, action: applied ? 'updated' : 'update' })),
  ].sort((a, b) => (a.line ?? 0) - (b.line ?? 0));
  if (rows.length === 0) return '';
  const hasLines = rows.some(({ line }) => line !== undefined);
  const text = formatTable(rows, {
    [hasLines ? 'LINE' : 'PATH']: ({ line, path = '' }) => String(line ?? path),
    ACTION: 'action',
    ID: ({ id, generated = false }) => (generated ? `${id} (or next free ID)` : id),
    ...(rows.some(({ values }) => values !== undefined) && {
      CHANGES: ({ values = [] }: (typeof rows)[number]) =>
        values
          .map(({ column, cells }) => `${column}: ${cells.map((cell) => cell || '–').join(' → ')}`)
          .join(', '),
    }),
  });
  return text + andMore(counts.creates + counts.changes - rows.length);
}

const andMore = (count: number) => (count > 0 ? `… and ${count} more\n` : '');

/** Formats errors like a compiler, so that editors can jump to them: `spools.csv:3:21: Hex: must be a colour`. */
export function formatFileErrors(file: string, errors: readonly FileError[]): string {
  return errors
    .map(({ line, character, column = '', path, message }) => {
      const position = [file, line, character].filter((part) => part !== undefined).join(':');
      const parts = line === undefined ? [file, path, message] : [position, column, message];
      return `${escapeText(parts.filter((part) => part !== '').join(': '))}\n`;
    })
    .join('');
}
