/**
 * Commands tried on top of the shop, one after the other, before any of them is sent: so that a file that would be
 * refused half way through is not begun. What is tried is known to go through only as long as nobody else changes the
 * shop; whoever sends the commands stops at the first that is refused all the same.
 */
import type { Refusal } from '../domain/answers.ts';
import { apply } from '../domain/apply.ts';
import { type SingleCommand, SingleSchema } from '../domain/commands.ts';
import { Layer } from '../domain/layer.ts';
import type { State } from '../domain/model.ts';
import { Spools } from '../domain/quantities.ts';
import type { Id } from '../domain/text.ts';
import { RULES_VERSION } from '../domain/versions.ts';
import { type Said, said } from '../contract/file-flaws.ts';
import { issueWords } from './sheets/edited.ts';
import type { Ask } from './sheets/sheet.ts';

/** `path`: the field that the schema did not like; none where a rule refused. */
export type Trouble = Readonly<{ path: readonly string[]; said: Said; refusal: Refusal | null }>;
export type Tried = Readonly<{ ok: true; id: Id }> | Readonly<{ ok: false; troubles: readonly Trouble[] }>;

export class Rehearsal {
  /** As it would be. */
  readonly shop: Layer;
  readonly #commands: SingleCommand[] = [];

  /** By the newest rules, whichever the shop follows. @param state which is left as it is, and has to stay so */
  constructor(state: State) {
    this.shop = new Layer(state);
  }

  /** What went through so far, as it is to be sent. */
  get commands(): readonly SingleCommand[] {
    return this.#commands;
  }

  /**
   * Checks a command and carries it out on top of the shop.
   * @param fixed the command is kept with the id that a new record got here: where later ones name it
   */
  try(ask: Ask, fixed = false): Tried {
    const given = Object.entries(ask).filter(([, value]) => value !== undefined);
    const parsed = SingleSchema.safeParse(Object.fromEntries(given));
    if (!parsed.success) {
      const troubles = parsed.error.issues.map((issue) => ({
        path: issue.path.map(String),
        said: issueWords(issue, valueAt(ask, issue.path)),
        refusal: null,
      }));
      return { ok: false, troubles };
    }
    const index = this.#commands.length + 1;
    // No clock is asked: when something was made is told by those who send it.
    const meta = { at: 0, index, version: RULES_VERSION, actor: { operator: '', workstation: '' } };
    const { answer, changes, filings } = apply(this.shop, parsed.data, meta);
    if (!answer.ok) {
      const { refusal } = answer;
      return { ok: false, troubles: [{ path: [], said: said('refusal', { refusal }), refusal }] };
    }
    // Nobody reads who did what in a rehearsal, and it would be much of what the garbage collector has to move meanwhile.
    const kept = filings.filter(({ archive }) => archive !== 'activity');
    this.shop.commit(changes, kept);
    this.#keep(fixed ? { ...parsed.data, id: answer.id } : parsed.data);
    return { ok: true, id: answer.id };
  }

  /** Equal spools that follow each other are one command: it gives them the same ids. */
  #keep(command: SingleCommand): void {
    const last = this.#commands.at(-1);
    const more = last === undefined ? null : together(last, command);
    if (more === null) this.#commands.push(command);
    else this.#commands[this.#commands.length - 1] = more;
  }
}

/** One command in place of two, if there is one. */
function together(one: SingleCommand, other: SingleCommand): SingleCommand | null {
  if (one.type !== 'spool.create' || other.type !== 'spool.create') return null;
  const count = one.count + other.count;
  if (one.id !== undefined || !Spools.safeParse(count).success) return null;
  const isEqual = JSON.stringify({ ...one, count: 1 }) === JSON.stringify({ ...other, count: 1 });
  return isEqual ? { ...one, count } : null;
}

function valueAt(ask: object, path: readonly PropertyKey[]): unknown {
  let value: unknown = ask;
  for (const name of path)
    value = typeof value === 'object' && value !== null ? Reflect.get(value, name) : undefined;
  return value;
}
