/**
 * Runs commands against an overlay of the shop before any are sent, to find refusals in advance. The result
 * holds only until the shop changes, so the real run can still be refused.
 */
import type { Refusal } from '../domain/results.ts';
import { apply } from '../domain/apply.ts';
import { type SingleCommand, SingleSchema } from '../domain/commands.ts';
import { ShopOverlay } from '../domain/state/overlay.ts';
import type { State } from '../domain/model.ts';
import { Spools } from '../domain/quantities.ts';
import type { Id } from '../domain/text.ts';
import { type FileMessage, fileMessage } from '../contract/file-issues.ts';
import { describeIssue } from './sheets/plan-edit.ts';
import type { UnvalidatedCommand } from './sheets/sheet.ts';

/** `path` names the field that failed validation. It is empty for a refusal. */
export type DryRunError = Readonly<{ path: readonly string[]; issue: FileMessage; refusal: Refusal | null }>;
export type DryRunResult =
  Readonly<{ ok: true; id: Id }> | Readonly<{ ok: false; errors: readonly DryRunError[] }>;

export class DryRun {
  /** The shop as it would be after the commands. */
  readonly shop: ShopOverlay;
  readonly #commands: SingleCommand[] = [];

  /** @param state is not modified, and must not change during the dry run */
  constructor(state: State) {
    this.shop = new ShopOverlay(state);
  }

  /** The accepted commands, ready to send. */
  get commands(): readonly SingleCommand[] {
    return this.#commands;
  }

  /**
   * Validates a command and applies it to the overlay.
   * @param pinId stores the generated id in the command, so that later commands can refer to it
   */
  try(input: UnvalidatedCommand, pinId = false): DryRunResult {
    const given = Object.entries(input).filter(([, value]) => value !== undefined);
    const parsed = SingleSchema.safeParse(Object.fromEntries(given));
    if (!parsed.success) {
      const errors = parsed.error.issues.map((issue) => ({
        path: issue.path.map(String),
        issue: describeIssue(issue, valueAt(input, issue.path)),
        refusal: null,
      }));
      return { ok: false, errors };
    }
    const index = this.#commands.length + 1;
    // Timestamps are assigned in the real run.
    const meta = { at: 0, index, actor: { operator: '', workstation: '' } };
    const { answer, changes, appends } = apply(this.shop, parsed.data, meta);
    if (!answer.ok) {
      const { refusal } = answer;
      return { ok: false, errors: [{ path: [], issue: fileMessage('refusal', { refusal }), refusal }] };
    }
    // A dry run's activity is never read, and keeping it would add considerable GC pressure.
    const kept = appends.filter(({ archive }) => archive !== 'activity');
    this.shop.commit(changes, kept);
    this.#record(pinId ? ({ ...parsed.data, id: answer.id } as SingleCommand) : parsed.data);
    return { ok: true, id: answer.id };
  }

  /** Merges consecutive identical spools into one command, which generates the same ids. */
  #record(command: SingleCommand): void {
    const last = this.#commands.at(-1);
    const merged = last === undefined ? null : mergeCommands(last, command);
    if (merged === null) this.#commands.push(command);
    else this.#commands[this.#commands.length - 1] = merged;
  }
}

/** Returns one command equivalent to both, or null. */
function mergeCommands(first: SingleCommand, second: SingleCommand): SingleCommand | null {
  if (first.type !== 'spool.create' || second.type !== 'spool.create') return null;
  const count = first.count + second.count;
  if (first.id !== undefined || !Spools.safeParse(count).success) return null;
  const isEqual = JSON.stringify({ ...first, count: 1 }) === JSON.stringify({ ...second, count: 1 });
  return isEqual ? { ...first, count } : null;
}

function valueAt(input: object, path: readonly PropertyKey[]): unknown {
  let value: unknown = input;
  for (const name of path)
    value = typeof value === 'object' && value !== null ? Reflect.get(value, name) : undefined;
  return value;
}
