/**
 * Import plans for JSON files. They resemble the CSV plans in `plan.ts`, but locate records by path instead
 * of by line.
 */
import type { Said } from '../contract/file-flaws.ts';
import type { Remainder } from '../contract/files.ts';
import type { SingleCommand } from '../domain/commands.ts';
import type { Id } from '../domain/text.ts';
import type { Rehearsal } from './rehearsal.ts';
import type { Ask } from './sheets/sheet.ts';

/** `path` is a JSON path such as `[3].filament.density`. */
export type PathNote = Readonly<{ path: string }> & Said;
export type PlannedRecord = Readonly<{ path: string; id: Id }>;
export type SourcePlan = Readonly<{
  creates: readonly PlannedRecord[];
  /** Records that already exist, by id or as the same product, and are left unchanged. */
  same: readonly PlannedRecord[];
  /** In execution order. Empty if there are errors. */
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
export function pathText(path: readonly PropertyKey[]): string {
  return path
    .map((part, i) =>
      typeof part === 'number'
        ? `[${part}]`
        : `${i === 0 ? '' : '.'}${String(part).slice(0, MAX_NAME).toWellFormed()}`,
    )
    .join('');
}

/** Collects the outcome of dry-running each record. */
export class SourceNotes {
  readonly creates: PlannedRecord[] = [];
  readonly same: PlannedRecord[] = [];
  readonly errors: PathNote[] = [];
  readonly warnings: PathNote[] = [];
  readonly rehearsal: Rehearsal;

  constructor(rehearsal: Rehearsal) {
    this.rehearsal = rehearsal;
  }

  /** Runs commands until one fails, and records its errors under `path`. */
  all(path: string, asks: readonly Ask[], names: Readonly<Record<string, string>> = {}): boolean {
    return asks.every((ask) => {
      const tried = this.rehearsal.try(ask);
      if (tried.ok) return true;
      for (const {
        path: [...fields],
        said,
      } of tried.troubles) {
        const named = fields.map((field) => names[field]).findLast((name) => name !== undefined);
        this.errors.push({ path: named === undefined ? path : `${path}.${named}`, ...said });
      }
      return false;
    });
  }

  /** Like `tryAll`, but also lists the record as created on success. */
  create(path: string, id: Id, asks: readonly Ask[], names?: Readonly<Record<string, string>>): boolean {
    const made = this.all(path, asks, names);
    if (made) this.creates.push({ path, id });
    return made;
  }

  plan(): SourcePlan {
    const { creates, same, errors, warnings } = this;
    const commands = errors.length > 0 ? [] : this.rehearsal.commands;
    return { creates, same, errors, warnings, commands, overflow: null };
  }

  /** Returns an overflow plan if there are more than `maxCommands`, otherwise null. */
  overflow(most: number): SourcePlan | null {
    if (this.rehearsal.commands.length <= most) return null;
    return { ...noPlan([]), overflow: Math.max(0, this.creates.length + this.same.length - 1) };
  }
}

/** A plan that contains only errors. */
export const noPlan = (errors: readonly PathNote[]): SourcePlan => ({
  creates: [],
  same: [],
  commands: [],
  errors,
  warnings: [],
  overflow: null,
});

/** `most` limits the commands of a file. Beyond it, the plan reports only the overflow. */
export type SourceOptions = Readonly<{ most?: Readonly<{ commands: number }> }>;
