/** Formats import plans and results. */
import { formatFileIssue } from '#shared/contract/file-issues.ts';
import {
  type ChangedValue,
  type FileNote,
  type FilePosition,
  isSheet,
  OPTION_FIELD,
  type ImportPreview,
} from '#shared/contract/import-export.ts';
import { formatRefusal } from '#shared/contract/refusal-messages.ts';
import type { SingleInput } from '#shared/domain/commands.ts';
import { titleOf } from '#shared/domain/catalogue/title.ts';
import type { Outcome } from '../../store/commands/command-client.ts';
import { fieldName, formatFieldValue } from '../../lib/format-field.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { imports } from '#shared/i18n/en/imports.ts';

/** `Line 3, Hex`; `spools[2].price`; empty for the file as a whole. */
export function formatFilePosition({ t }: Translator, { line, column, path }: FilePosition): string {
  if (line === undefined) return path ?? '';
  if (column === undefined || column === null) return t('imports.place.line', { line });
  return /^\d+$/.test(String(column))
    ? t('imports.place.character', { line, character: column })
    : t('imports.place.column', { line, column });
}

/** Translates an issue, falling back to the workstation's English message if it has no code. */
export const formatImportIssue = (translator: Translator, { message, reason }: FileNote): string =>
  reason === undefined ? message : formatFileIssue(translator, reason);

const isImportField = (field: string): field is keyof typeof imports.fields =>
  Object.hasOwn(imports.fields, field);

/** Labels a field that a column can be mapped to. */
export function formatImportField(translator: Translator, field: string): string {
  if (field.startsWith(OPTION_FIELD)) return field.slice(OPTION_FIELD.length);
  const name = isImportField(field) ? translator.t(`imports.fields.${field}`) : fieldName(translator, field);
  return name.charAt(0).toUpperCase() + name.slice(1);
}

/** Returns the file-level error if it is the only error. */
export function formatFileError(translator: Translator, { errors }: ImportPreview): string | null {
  const [only, ...others] = errors;
  if (only === undefined || others.length > 0 || formatFilePosition(translator, only) !== '') return null;
  return formatImportIssue(translator, only);
}

export function formatImportFailure(
  translator: Translator,
  outcome: Exclude<Outcome, { kind: 'accepted' | 'unknown' }>,
): string {
  const { t } = translator;
  switch (outcome.kind) {
    case 'refused':
      return t('imports.shopChanged', { reason: formatRefusal(translator, outcome.refusal) });
    case 'unavailable':
      return t('imports.unavailable');
    case 'failed':
      return t('imports.failed', {
        message: outcome.internal === true ? t('imports.checkFailures.internal') : outcome.message,
      });
  }
}

/** `3 printers`: records of the kind that the file holds. */
function counted({ t }: Translator, { kind }: ImportPreview, count: number): string {
  const key = kind === 'orders' || (kind !== null && isSheet(kind)) ? kind : 'records';
  return t(`imports.counted.${key}`, { count });
}

/** Summarises the plan, or why nothing would be imported. */
export function formatImportPlan(translator: Translator, planned: ImportPreview): string {
  const { t } = translator;
  const { counts, commands } = planned;
  const { creates, changes, same, errors } = counts;
  const fileError = formatFileError(translator, planned);
  if (fileError !== null) return fileError;
  if (errors > 0) return t('imports.errors', { count: errors });
  if (commands.length === 0 && planned.leftOut !== undefined) return withRemainder(translator, planned, '');
  if (commands.length === 0)
    return same === 0
      ? t('imports.nothingToImport')
      : t('imports.upToDate', { counted: counted(translator, planned, same) });
  const part = (key: 'add' | 'change' | 'unchanged', count: number) =>
    count > 0 ? [t(`imports.planned.${key}`, { count, counted: counted(translator, planned, count) })] : [];
  const parts = [...part('add', creates), ...part('change', changes), ...part('unchanged', same)];
  return withRemainder(translator, planned, t('imports.planned.message', { parts: parts.join(', ') }));
}

/** Appends the numbers of deferred and skipped records. */
function withRemainder({ t }: Translator, { left, leftOut }: ImportPreview, summary: string): string {
  const later = left === undefined ? '' : t('imports.remaining', { count: left });
  return joined(summary, later, leftOut === undefined ? '' : t('imports.skipped', { count: leftOut }));
}

/** Summarises a completed import. */
export function formatImportResult(translator: Translator, planned: ImportPreview): string {
  const { t } = translator;
  const part = (key: 'added' | 'changed', count: number) =>
    count > 0 ? [t(`imports.result.${key}`, { counted: counted(translator, planned, count) })] : [];
  const parts = [...part('added', planned.counts.creates), ...part('changed', planned.counts.changes)];
  return withRemainder(translator, planned, t('imports.result.message', { parts: parts.join(', ') }));
}

export type PreviewRow = Readonly<{
  position: string;
  id: string;
  number?: string;
  isNew: boolean;
  description: string;
}>;

/** Returns a row for each record to be created or updated, in file order. */
export function toPreviewRows(
  translator: Translator,
  { creates, changes, commands }: ImportPreview,
): readonly PreviewRow[] {
  const commandsById = new Map<string, SingleInput[]>();
  /** Create commands without an explicit id, in row order. */
  const unnamed: SingleInput[] = [];
  for (const command of commands) {
    const id = 'id' in command ? command.id : undefined;
    if (typeof id === 'string') commandsById.set(id, [...(commandsById.get(id) ?? []), command]);
    else if (command.type.endsWith('.create'))
      unnamed.push(...Array<SingleInput>(countOf(command)).fill(command));
  }
  const rows = [
    ...creates.map((row) => ({ row, isNew: true, values: [] })),
    ...changes.map((row) => ({ row, isNew: false, values: row.values ?? [] })),
  ].map(({ row, isNew, values }) => {
    const rowCommands = commandsById.get(row.id) ?? (isNew ? unnamed.splice(0, 1) : []);
    return {
      line: row.line ?? 0,
      position: formatFilePosition(translator, row),
      id: row.id,
      ...(row.number !== undefined && { number: row.number }),
      isNew,
      description: isNew
        ? describeCreation(translator, rowCommands)
        : values.map((value) => describeChange(translator, value)).join(' · '),
    };
  });
  return rows.sort((a, b) => a.line - b.line);
}

/** The number of rows a command covers. Identical spools share one command. */
const countOf = (command: SingleInput) => (command.type === 'spool.create' ? (command.count ?? 1) : 1);

const describeCreation = (translator: Translator, commands: readonly SingleInput[]) =>
  commands.map((command) => describeNewRecord(translator, command)).find((name) => name !== '') ?? '';

/** These cells hold names, where the activity log would look up ids. */
const NAMING_FIELDS: ReadonlySet<string> = new Set(['printer', 'spool', 'parts']);

/** `Location: Shelf 1 → Shelf 2` */
function describeChange(translator: Translator, { field, before, after, cells }: ChangedValue): string {
  const values = NAMING_FIELDS.has(field)
    ? cells.map((cell) => cell || translator.t('fields.nothing'))
    : [before, after].map((value) => formatFieldValue(translator, field, value));
  return `${formatImportField(translator, field)}: ${values.join(' → ')}`;
}

const joined = (...parts: readonly (string | null | undefined)[]) =>
  parts.filter((part) => part !== undefined && part !== null && part !== '').join(' ');

/** Describes a new record in enough detail to spot a mistake. */
function describeNewRecord({ t, number, grams }: Translator, command: SingleInput): string {
  switch (command.type) {
    case 'printer.create': {
      const { maker, model, nozzlesUm = [], materials = [] } = command;
      const nozzles = nozzlesUm.map((um) => number(um / 1_000)).join(', ');
      return joinDetails(
        joined(maker, model),
        nozzles === '' ? '' : t('fields.mm', { numbers: nozzles }),
        materials.join(', '),
      );
    }
    case 'product.create':
      return joinDetails(command.sku, command.name);
    case 'order.create':
      return joinDetails(
        command.customer,
        command.lines
          .map(({ quantity, name, sku }) => `${number(quantity)} × ${titleOf(name ?? sku ?? '')}`)
          .join(', '),
      );
    case 'task.create':
      return command.name;
    case 'filament.create':
      return joined(command.maker, command.material, command.colour);
    case 'spool.create': {
      const { filament, totalMg, remainingMg, location } = command;
      const amount = t('imports.amount', { left: grams(remainingMg), total: grams(totalMg) });
      if ('id' in filament)
        return joinDetails(t('imports.ofFilament', { filament: filament.id }), amount, location);
      const { maker, material, colour } = filament.product;
      return joinDetails(joined(maker, material, colour), amount, location);
    }
    case 'job.create':
      return joinDetails(command.file, `${number(command.copies ?? 1)} × ${grams(command.weightMg ?? 0)}`);
    default:
      return '';
  }
}

const joinDetails = (...parts: readonly (string | undefined)[]) =>
  parts.filter((part) => part !== undefined && part !== '').join(' · ');
