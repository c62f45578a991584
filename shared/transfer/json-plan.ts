/**
 * Import plans for JSON files. They resemble the CSV plans in `plan.ts`, but locate records by path instead
 * of by line.
 */
import { type FileMessage, fileMessage } from '../contract/file-issues.ts';
import type { ImportOptions, Remainder } from '../contract/import-export.ts';
import type { SingleCommand } from '../domain/commands.ts';
import type { Id } from '../domain/text.ts';
import type { DryRun } from './dry-run.ts';
import type { UnvalidatedCommand } from './sheets/sheet.ts';

/** `path` is a JSON path such as `[3].filament.density`. */
export type PathNote = Readonly<{ path: string }> & FileMessage;
export type PlannedRecord = Readonly<{ path: string; id: Id }>;
export type JsonPlan = Readonly<{
  creates: readonly PlannedRecord[];
  /** Records that already exist, and get what they lack. */
  changes: readonly PlannedRecord[];
  /** Records that already exist, by id or as the same product, and are left unchanged. */
  same: readonly PlannedRecord[];
  /** The commands, in execution order. Empty if there are errors. */
  commands: readonly SingleCommand[];
  errors: readonly PathNote[];
  /** Data that is altered or skipped on import. */
  warnings: readonly PathNote[];
  /** If the file exceeds the limits, the number of records that fitted. The other fields are then empty. */
  overflow: number | null;
}> &
  Remainder;

/** Longer than any valid id. Longer keys are truncated, since every message about the record repeats them. */
const MAX_NAME = 80;

/** `['spools', 3, 'id']` → `spools[3].id`. */
export function formatPath(path: readonly PropertyKey[]): string {
  return path
    .map((part, i) =>
      typeof part === 'number'
        ? `[${part}]`
        : `${i === 0 ? '' : '.'}${String(part).slice(0, MAX_NAME).toWellFormed()}`,
    )
    .join('');
}

/** Collects the outcome of dry-running each record. */
export class JsonPlanBuilder {
  readonly creates: PlannedRecord[] = [];
  readonly same: PlannedRecord[] = [];
  readonly errors: PathNote[] = [];
  readonly warnings: PathNote[] = [];
  readonly dryRun: DryRun;
  #skipped = 0;
  readonly #changed = new Set<Id>();

  constructor(dryRun: DryRun) {
    this.dryRun = dryRun;
  }

  /** Runs commands until one fails, and records its errors under `path`. */
  tryAll(
    path: string,
    commands: readonly UnvalidatedCommand[],
    names: Readonly<Record<string, string>> = {},
  ): boolean {
    return commands.every((command) => {
      const result = this.dryRun.try(command);
      if (result.ok) return true;
      for (const {
        path: [...fields],
        issue,
      } of result.errors) {
        const fieldName = fields.map((field) => names[field]).findLast((name) => name !== undefined);
        this.errors.push({ path: fieldName === undefined ? path : `${path}.${fieldName}`, ...issue });
      }
      return false;
    });
  }

  /** Like `tryAll`, but also lists the record as created on success. */
  create(
    path: string,
    id: Id,
    commands: readonly UnvalidatedCommand[],
    names?: Readonly<Record<string, string>>,
  ): boolean {
    const created = this.tryAll(path, commands, names);
    if (created) this.creates.push({ path, id });
    return created;
  }

  /** Those of these records that are listed in `same` count as changed. */
  markChanged(ids: readonly Id[]): void {
    for (const id of ids) this.#changed.add(id);
  }

  /** Leaves a record out, with a warning that says why. */
  skip(path: string, { message, reason }: FileMessage): void {
    this.#skipped += 1;
    const notice =
      reason === undefined ? { message: `skipped: ${message}` } : fileMessage('skipped', { issue: reason });
    this.warnings.push({ path, ...notice });
  }

  plan(): JsonPlan {
    const { creates, same, errors, warnings } = this;
    const commands = errors.length > 0 ? [] : this.dryRun.commands;
    return {
      creates,
      changes: same.filter(({ id }) => this.#changed.has(id)),
      same: same.filter(({ id }) => !this.#changed.has(id)),
      errors,
      warnings,
      commands,
      overflow: null,
      ...(this.#skipped > 0 && { leftOut: this.#skipped }),
    };
  }

  /** Returns an overflow plan if there are more than `maxCommands`, otherwise null. */
  overflow(maxCommands: number): JsonPlan | null {
    if (this.dryRun.commands.length <= maxCommands) return null;
    return { ...failedJsonPlan([]), overflow: Math.max(0, this.creates.length + this.same.length - 1) };
  }
}

/** A plan that contains only errors. */
export const failedJsonPlan = (errors: readonly PathNote[]): JsonPlan => ({
  creates: [],
  changes: [],
  same: [],
  commands: [],
  errors,
  warnings: [],
  overflow: null,
});

/** `limits` caps the commands of a file. Beyond it, the plan reports only the overflow. */
export type JsonPlanOptions = Pick<ImportOptions, 'prices'> &
  Readonly<{ limits?: Readonly<{ commands: number }> }>;
