/** Builds an import plan by dry-running one row at a time and collecting errors by line. */
import { type Said, said } from '../contract/file-flaws.ts';
import type { SingleCommand } from '../domain/commands.ts';
import type { Id } from '../domain/text.ts';
import type { Rehearsal, Tried, Trouble } from './rehearsal.ts';
import type { LineError, Row } from './sheets/read.ts';
import { refusedField } from './sheets/refused.ts';
import type { Ask, RowPlan, Sheet } from './sheets/sheet.ts';

export type PlannedRow = Readonly<{ line: number; id: Id }>;
/** `generated`: the id is assigned automatically, and `id` is the one from the dry run. */
export type CreatedRow = PlannedRow & Readonly<{ generated: boolean }>;
export type ImportPlan = Readonly<{
  creates: readonly CreatedRow[];
  changes: readonly PlannedRow[];
  /** Rows that change nothing. */
  same: readonly PlannedRow[];
  /** In execution order. Empty if there are errors. */
  commands: readonly SingleCommand[];
  errors: readonly LineError[];
  /** Skipped or adjusted rows, with the reason. */
  warnings: readonly LineError[];
  /** Unrecognised column headers. */
  ignored: readonly string[];
  /** If the file exceeds the limits, the number of rows that fitted. The other fields are then empty. */
  overflow: number | null;
}>;

export class Planning {
  readonly errors: LineError[];
  readonly #warnings: LineError[] = [];
  /** The line on which each new record is defined. */
  readonly #lines = new Map<Id, number>();
  readonly #sheet: Sheet;
  readonly #rehearsal: Rehearsal;
  readonly #done = { creates: [] as CreatedRow[], changes: [] as PlannedRow[], same: [] as PlannedRow[] };
  readonly #last: Readonly<{ row: Row; ask: Ask }>[] = [];

  /** @param errors errors found while reading the rows */
  constructor(sheet: Sheet, rehearsal: Rehearsal, errors: readonly LineError[]) {
    this.#sheet = sheet;
    this.#rehearsal = rehearsal;
    this.errors = [...errors];
  }

  /** Number of commands so far, including deferred ones. */
  get size(): number {
    return this.#rehearsal.commands.length + this.#last.length;
  }

  plan(row: Row): void {
    const { line, given } = row;
    const plan = this.#sheet.plan(given, this.#rehearsal.shop);
    for (const { field, ...why } of plan.flaws) this.#wrong(row, field, why);
    if (plan.flaws.length > 0) return;
    const told = plan.leave ?? plan.warning;
    if (told !== undefined) {
      const { field, ...why } = told;
      this.#warnings.push(rowError(this.#sheet, row, field, why));
    }
    if (plan.leave !== undefined) return;
    const before = this.#rehearsal.commands.length;
    const id = this.#make(row, plan);
    if (id === null || !this.#all(row, plan.after(id))) return;
    const last = plan.last?.(id) ?? [];
    for (const ask of last) this.#last.push({ row, ask });
    if (plan.create !== null) {
      this.#lines.set(id, line);
      this.#done.creates.push({ line, id, generated: given['id'] === undefined });
      return;
    }
    const nothing = this.#rehearsal.commands.length === before && last.length === 0;
    this.#done[nothing ? 'same' : 'changes'].push({ line, id });
  }

  /** Returns the id of the row's record, creating it if needed. Returns null if that is refused. */
  #make(row: Row, { create, before = [], after, last }: RowPlan): Id | null {
    if (create === null) return String(row.given['id']);
    if (!this.#all(row, before)) return null;
    const named = after('').length > 0 || (last?.('').length ?? 0) > 0;
    const tried = this.#rehearsal.try(create, named);
    if (tried.ok) return tried.id;
    this.#refused(row, tried);
    return null;
  }

  #all(row: Row, asks: readonly Ask[]): boolean {
    return asks.every((ask) => {
      const tried = this.#rehearsal.try(ask);
      if (!tried.ok) this.#refused(row, tried);
      return tried.ok;
    });
  }

  *finish(): Generator<undefined, undefined> {
    for (const { row, ask } of this.#last) {
      this.#all(row, [ask]);
      yield;
    }
  }

  #refused(row: Row, { troubles }: Extract<Tried, { ok: false }>): void {
    for (const trouble of troubles)
      this.#wrong(row, this.#fieldOf(trouble), this.#inFile(trouble) ?? trouble.said);
  }

  /** Reports a duplicate within the file by line, since the user has never seen its generated id. */
  #inFile({ refusal }: Trouble): Said | null {
    const line = refusal?.code === 'duplicateProduct' ? this.#lines.get(refusal.params.id) : undefined;
    return line === undefined ? null : said('sameFilament', { line });
  }

  /** The field to blame for an error: the innermost one that has a column in the sheet. */
  #fieldOf({ path, refusal }: Trouble): string | null {
    const has = (name: string | null) => this.#sheet.columns.some(({ field }) => field === name);
    const named = refusal === null ? path.findLast(has) : refusedField(refusal);
    return named !== undefined && has(named) ? named : null;
  }

  #wrong(row: Row, field: string | null, why: Said): void {
    this.errors.push(rowError(this.#sheet, row, field, why));
  }

  result(ignored: readonly string[]): ImportPlan {
    const errors = this.errors.sort((one, other) => one.line - other.line);
    const commands = errors.length > 0 ? [] : this.#rehearsal.commands;
    const warnings = this.#warnings;
    return { ...this.#done, commands, errors, warnings, ignored, overflow: null };
  }
}

/** Builds an error located at the field's cell, or at the row if it has none. */
export function rowError(sheet: Sheet, row: Row, field: string | null, why: Said): LineError {
  const header = sheet.columns.find((one) => one.field === field)?.header ?? null;
  const { line, column } = row.place(header === null ? null : field);
  return { line, column: header, character: column, ...why };
}
