/**
 * Takes back what the shop's own rule of taking back (`shared/domain/undo.ts`) does not, or what is to go back all at once:
 * with the commands that somebody would send who did it by hand. It is worked out in this window, since the shop's rules have
 * to stay the same on every workstation. So it is this window that looks whether a record is still as it was left: what
 * somebody else does to it in the moment until the commands arrive is met as it would be by a hand.
 */
import { type ActivityChange, field, leftAs, same } from '../../shared/domain/activity.ts';
import type { Refusal } from '../../shared/domain/answers.ts';
import { Commands, type CommandType, MAX_BATCH, type SingleInput } from '../../shared/domain/commands.ts';
import { ENTITIES } from '../../shared/domain/entities.ts';
import type { Activity, Shop } from '../../shared/domain/model.ts';
import { isOfPrints } from '../../shared/domain/rewind.ts';
import { isUndoable } from '../../shared/domain/undo.ts';
import { perObject } from '../view/memo.ts';

const INVERTIBLE: ReadonlySet<string> = new Set<CommandType>([
  ...(['filament.create', 'filament.retire', 'filament.restore'] as const),
  ...(['spool.create', 'spool.retire', 'spool.restore'] as const),
  ...(['printer.create', 'printer.retire', 'printer.restore'] as const),
  ...(['job.create', 'job.repeat'] as const),
]);

/** Whether other commands take back what such a one did, where the shop has no rule for that. */
export const hasInverse = (action: string) => INVERTIBLE.has(action);

/** How several activities are taken back. */
export type Inverse = Readonly<{
  /** To be carried out in this order, all of them or none; none where nothing can be taken back. */
  commands: readonly SingleInput[];
  /** The activities that they take back. */
  back: readonly string[];
  /** Why others cannot be, by their ids. An activity that is in neither can be taken back after these. */
  refused: ReadonlyMap<string, Refusal>;
}>;

/** One command that takes activities back, or those that only the shop's own rule takes back, one by one. */
export type StepBack = Inverse | Readonly<{ prints: readonly string[] }>;

/** No command says the opposite of what was said of a print, nor of what a scale told of one. */
const changesPrints = ({ action, changes }: Activity) =>
  isOfPrints(action) || changes.some(({ table }) => table === 'prints');

/** The steps that take activities back, the newest first: what was printed from a new spool goes before the spool. */
export function stepsBack(newestFirst: readonly Activity[], shop: Shop): readonly StepBack[] {
  const now = new Rewound(shop);
  const runs: Activity[][] = [];
  for (const activity of newestFirst) {
    const run = runs.at(-1);
    if (run?.[0] && changesPrints(run[0]) === changesPrints(activity)) run.push(activity);
    else runs.push([activity]);
  }
  return runs.map((run) => {
    if (run.some((activity) => !changesPrints(activity))) return inverseOf(run, shop, now);
    for (const { changes } of run) for (const change of changes) now.takeBack(change);
    return { prints: run.map(({ id }) => id) };
  });
}

/** @param newestFirst in the order in which they are taken back @param now the shop as it is then */
export function inverseOf(
  newestFirst: readonly Activity[],
  shop: Shop,
  now: Rewound = new Rewound(shop),
): Inverse {
  const commands: SingleInput[] = [];
  const back: string[] = [];
  const refused = new Map<string, Refusal>();
  for (const activity of newestFirst) {
    const found = commandsFor(activity, now);
    if ('code' in found) refused.set(activity.id, found);
    else if (commands.length + found.length > MAX_BATCH) break;
    else {
      commands.push(...found);
      back.push(activity.id);
      for (const change of activity.changes) now.takeBack(change);
    }
  }
  return { commands, back, refused };
}

/** Whether any of them can still be taken back: cheap enough to ask at each change of the shop. */
export function anyIsAsLeft(activities: readonly Activity[], shop: Shop): boolean {
  const now = new Rewound(shop);
  return activities.some(
    ({ action, changes }) =>
      (isUndoable(action) || hasInverse(action)) && changes.every((change) => now.isAsLeft(change)),
  );
}

type Fields = Readonly<Record<string, unknown>>;

/** Asked for at each change of the shop. */
const leftBy = perObject(leftAs);

/** The records of a shop as they will be once some changes are taken back. */
class Rewound {
  readonly #shop: Shop;
  readonly #fields = new Map<string, Fields>();

  constructor(shop: Shop) {
    this.#shop = shop;
  }

  read({ table, id }: ActivityChange, name: string): unknown {
    const back = this.#fields.get(`${table} ${id}`);
    if (back !== undefined && name in back) return back[name];
    const record = this.#shop[table].get(id);
    return record === undefined ? undefined : field(record, name);
  }

  /** Whether the record is there, and each field that was changed as the change left it. */
  isAsLeft(change: ActivityChange): boolean {
    return (
      this.#shop[change.table].has(change.id) &&
      leftBy(change).every(([name, value]) => same(this.read(change, name), value))
    );
  }

  /** Whether a copy of a job is being printed, of which only the prints tell. */
  isPrinting(job: string): boolean {
    return [...this.#shop.prints.values()].some((print) => {
      const now = { ...print, ...this.#fields.get(`prints ${print.id}`) };
      return print.job === job && now.outcome === 'running' && !('retired' in now);
    });
  }

  takeBack({ table, id, before }: ActivityChange): void {
    const key = `${table} ${id}`;
    this.#fields.set(key, { ...this.#fields.get(key), ...(before ?? { retired: true }) });
    // Its filament is used by one spool less, or by one more.
    if (table !== 'spools' || (before !== null && before.retired === undefined)) return;
    const filament = this.#shop.spools.get(id)?.filament;
    if (filament === undefined) return;
    const spools = this.#spoolsOf(filament) + (before?.retired === false ? 1 : -1);
    this.#fields.set(`filaments ${filament}`, { ...this.#fields.get(`filaments ${filament}`), spools });
  }

  #spoolsOf(filament: string): number {
    return Number(this.read({ table: 'filaments', id: filament, before: null, after: null }, 'spools'));
  }
}

/** What takes an activity back, or why nothing does. */
function commandsFor({ id, action, changes }: Activity, now: Rewound): readonly SingleInput[] | Refusal {
  const notUndoable: Refusal = { code: 'notUndoable', params: { activity: id } };
  if (!isUndoable(action) && !hasInverse(action)) return notUndoable;
  const changed = changes.find(
    (change) =>
      !now.isAsLeft(change) ||
      (change.table === 'jobs' && change.before === null && now.isPrinting(change.id)),
  );
  if (changed !== undefined)
    return { code: 'changedSince', params: { kind: ENTITIES[changed.table].kind, id: changed.id } };
  const commands: SingleInput[] = [];
  for (const change of [...changes].sort((one, other) => TURN[one.table] - TURN[other.table])) {
    // A new spool may have brought its filament along, which others are of by now: that stays.
    if (action === 'spool.create' && change.table === 'filaments') {
      const own = changes.filter(({ table }) => table === 'spools').length;
      if (Number(now.read(change, 'spools')) > own) continue;
    }
    const found = inverse(change, now);
    if (found === null) return notUndoable;
    commands.push(...found);
  }
  return commands;
}

/** A printer is back before its spools are put into it, and a filament goes after its spools. */
const TURN = { printers: 0, spools: 1, jobs: 1, prints: 1, filaments: 2 } as const;

/** Null where no command says that. */
function inverse(change: ActivityChange, now: Rewound): readonly SingleInput[] | null {
  const { table, id, before } = change;
  if (table === 'prints') return null;
  if (table === 'jobs') return before === null ? [{ type: 'job.cancel', id }] : jobEdited(id, before);
  if (before === null) return [{ type: `${ENTITIES[table].kind}.retire`, id }];
  const { retired, ...fields } = before;
  if (retired === true) return [{ type: `${ENTITIES[table].kind}.retire`, id }];
  const restored: readonly SingleInput[] =
    retired === false ? [{ type: `${ENTITIES[table].kind}.restore`, id }] : [];
  const edited =
    table === 'filaments'
      ? wordsOf('filament.edit', id, fields)
      : table === 'printers'
        ? printerEdited(id, fields)
        : spoolEdited(change, fields, now);
  return edited && [...restored, ...edited];
}

function printerEdited(id: string, { state, ...words }: Fields): readonly SingleInput[] | null {
  if (state === undefined) return wordsOf('printer.edit', id, words);
  // Nobody can say that there is something on its plate again.
  return state === 'plate' ? null : [{ type: 'printer.maintain', id, on: state === 'maintenance' }];
}

function spoolEdited(change: ActivityChange, fields: Fields, now: Rewound): readonly SingleInput[] | null {
  const { id } = change;
  const { remainingMg, printer, slot, location, ...words } = fields;
  const edited = wordsOf('spool.edit', id, words);
  if (edited === null) return null;
  const moved = [printer, slot, location].some((value) => value !== undefined);
  const place = Object.fromEntries(
    ['printer', 'slot', 'location'].map((name) => [
      name,
      name in fields ? fields[name] : now.read(change, name),
    ]),
  );
  return [
    ...(remainingMg === undefined
      ? []
      : [{ type: 'spool.weigh', id, remainingMg: Number(remainingMg) } as const]),
    // Where a spool was is what the command takes.
    ...(moved ? [{ type: 'spool.move', id, ...place } as const] : []),
    ...edited,
  ];
}

function jobEdited(id: string, before: Fields): readonly SingleInput[] | null {
  const { held, orderDueAt, ...words } = before;
  // A due date takes the job's place in the queue along; a place of its own cannot be said.
  if (orderDueAt !== undefined && orderDueAt !== words.dueAt) return null;
  const edited = wordsOf('job.edit', id, words);
  if (edited === null || held === undefined) return edited;
  return [...edited, { type: 'job.hold', id, held: held === true }];
}

/** An edit that gives these fields back, if there are any; null where it does not take one of them. */
function wordsOf(
  type: 'filament.edit' | 'spool.edit' | 'printer.edit' | 'job.edit',
  id: string,
  fields: Fields,
): readonly SingleInput[] | null {
  const names = Object.keys(fields);
  if (names.length === 0) return [];
  if (names.some((name) => !(name in Commands[type].shape))) return null;
  // What was in a record is what the schema of its command lets in.
  return [{ type, id, ...fields }];
}
