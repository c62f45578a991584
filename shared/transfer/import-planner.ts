/** Builds an import plan by dry-running one row at a time and collecting errors by line. */
import { type FileMessage, fileMessage } from '../contract/file-issues.ts';
import type { ChangedRow, FileColumn, FileRow, ImportOptions } from '../contract/import-export.ts';
import type { SingleCommand } from '../domain/commands.ts';
import type { Id } from '../domain/text.ts';
import type { DryRun, DryRunResult, DryRunError } from './dry-run.ts';
import type { LineError, Row } from './sheets/read.ts';
import { refusedField } from './sheets/refusal-field.ts';
import {
  readableColumns,
  type RowPlan,
  type Sheet,
  type TableLayout,
  type UnvalidatedCommand,
} from './sheets/sheet.ts';

export type PlannedRow = Readonly<{ line: number; id: Id }>;
/** `generated`: the id is assigned automatically, and `id` is the one from the dry run. */
export type CreatedRow = PlannedRow & Readonly<{ generated: boolean }> & Pick<FileRow, 'number'>;
export type ImportPlan = Readonly<{
  creates: readonly CreatedRow[];
  changes: readonly (PlannedRow & Pick<ChangedRow, 'values'>)[];
  /** Rows that change nothing. */
  same: readonly PlannedRow[];
  /** The commands, in execution order. Empty if there are errors. */
  commands: readonly SingleCommand[];
  errors: readonly LineError[];
  /** Skipped or adjusted rows, with the reason. */
  warnings: readonly LineError[];
  columns: readonly FileColumn[];
  /** If the file exceeds the limits, the number of rows that fitted. The other fields are then empty. */
  overflow: number | null;
}>;

export class ImportPlanner {
  readonly errors: LineError[];
  readonly #warnings: LineError[];
  /** The line on which each new record is defined. */
  readonly #lines = new Map<Id, number>();
  readonly #sheet: Sheet;
  readonly #dryRun: DryRun;
  readonly #asksWeights: boolean;
  readonly #rows = { creates: [] as CreatedRow[], changes: [] as PlannedRow[], same: [] as PlannedRow[] };
  readonly #deferred: Readonly<{ row: Row; command: UnvalidatedCommand }>[] = [];

  /** @param read what was found while reading the rows */
  constructor(
    sheet: Sheet,
    dryRun: DryRun,
    read: Pick<ImportPlan, 'errors' | 'warnings'>,
    { weights }: ImportOptions,
  ) {
    this.#asksWeights = weights !== 'confirmed';
    this.#sheet = sheet;
    this.#dryRun = dryRun;
    this.errors = [...read.errors];
    this.#warnings = [...read.warnings];
  }

  /** Number of commands so far, including deferred ones. */
  get size(): number {
    return this.#dryRun.commands.length + this.#deferred.length;
  }

  get creates(): readonly CreatedRow[] {
    return this.#rows.creates;
  }

  plan(row: Row): void {
    const { line, given } = row;
    const plan = this.#sheet.plan(given, this.#dryRun.shop);
    for (const { field, ...message } of plan.issues) this.#addError(row, field, message);
    if (plan.issues.length > 0) return;
    const notice = plan.skipReason ?? plan.warning;
    if (notice !== undefined) {
      const { field, ...message } = notice;
      this.#warnings.push(rowError(this.#sheet, row, field, message));
    }
    if (plan.skipReason !== undefined) return;
    const before = this.#dryRun.commands.length;
    const id = this.#ensureRecord(row, plan);
    if (id === null || !this.#tryAll(row, plan.after(id))) return;
    const last = plan.deferred?.(id) ?? [];
    for (const command of last) this.#deferred.push({ row, command });
    // A record that comes from another shop's export was accepted there.
    if (
      plan.question !== undefined &&
      this.#asksWeights &&
      !(plan.create !== null && row.wasExported === true)
    ) {
      const { field, ...message } = plan.question;
      this.#addError(row, field, message);
    }
    if (plan.create !== null) {
      this.#lines.set(id, line);
      this.#rows.creates.push({ line, id, generated: given['id'] === undefined });
      return;
    }
    const isUnchanged = this.#dryRun.commands.length === before && last.length === 0;
    this.#rows[isUnchanged ? 'same' : 'changes'].push({ line, id });
  }

  /** Returns the id of the row's record, creating it if needed. Returns null if that is refused. */
  #ensureRecord(row: Row, { create, before = [], after, deferred: last }: RowPlan): Id | null {
    if (create === null) return String(row.given['id']);
    if (!this.#tryAll(row, before)) return null;
    const named = after('').length > 0 || (last?.('').length ?? 0) > 0;
    const result = this.#dryRun.try(create, named);
    if (result.ok) return result.id;
    this.#reportFailure(row, result);
    return null;
  }

  #tryAll(row: Row, commands: readonly UnvalidatedCommand[]): boolean {
    return commands.every((command) => {
      const result = this.#dryRun.try(command);
      if (!result.ok) this.#reportFailure(row, result);
      return result.ok;
    });
  }

  *finish(): Generator<undefined, undefined> {
    for (const { row, command } of this.#deferred) {
      this.#tryAll(row, [command]);
      yield;
    }
  }

  #reportFailure(row: Row, { errors }: Extract<DryRunResult, { ok: false }>): void {
    for (const error of errors)
      this.#addError(row, this.#fieldOf(error), this.#duplicateInFile(error) ?? error.issue);
  }

  /** Reports a duplicate within the file by line, since the user has never seen its generated id. */
  #duplicateInFile({ refusal }: DryRunError): FileMessage | null {
    const line = refusal?.code === 'duplicateProduct' ? this.#lines.get(refusal.params.id) : undefined;
    return line === undefined ? null : fileMessage('duplicateFilament', { line });
  }

  /** The field to blame for an error: the innermost one that has a column in the sheet. */
  #fieldOf({ path, refusal }: DryRunError): string | null {
    const has = (name: string | null) => readableColumns(this.#sheet).some(({ field }) => field === name);
    const named = refusal === null ? path.findLast(has) : refusedField(refusal);
    return named !== undefined && has(named) ? named : null;
  }

  #addError(row: Row, field: string | null, message: FileMessage): void {
    this.errors.push(rowError(this.#sheet, row, field, message));
  }

  result(columns: readonly FileColumn[]): ImportPlan {
    const errors = inLineOrder(this.errors);
    const commands = errors.length > 0 ? [] : this.#dryRun.commands;
    const warnings = inLineOrder(this.#warnings);
    return { ...this.#rows, commands, errors, warnings, columns, overflow: null };
  }
}

/** Also drops the repetitions from a row that stands for several records. */
export function inLineOrder(notes: readonly LineError[]): readonly LineError[] {
  const distinct = new Map(notes.map((note) => [`${note.line} ${note.column ?? ''} ${note.message}`, note]));
  return [...distinct.values()].sort((a, b) => a.line - b.line);
}

/** Builds an error located at the field's cell, or at the row if it has none. */
export function rowError(
  sheet: TableLayout,
  row: Row,
  field: string | null,
  message: FileMessage,
): LineError {
  const header = readableColumns(sheet).find((item) => item.field === field)?.header ?? null;
  const { line, column } = row.positionOf(header === null ? null : field);
  return { line, column: header, character: column, ...message };
}
