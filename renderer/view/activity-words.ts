/** Formats an activity as a sentence: `Ada weighed spool S-0007: 412 g → 398 g`. */
import type { Told } from '../../shared/domain/activity.ts';
import type { Activity } from '../../shared/domain/model.ts';
import { activity as catalogue } from '../../shared/words/en/activity.ts';
import type { Words } from '../../shared/words/words.ts';
import { changesWords, detailed, fieldsWords, gistOf } from './change-words.ts';
import { valueWords } from './field-words.ts';

/** Looks up an undone activity, if it is loaded. */
export type Original = (id: string) => Activity | undefined;
const UNKNOWN: Original = () => undefined;

/** Returns the full sentence, including the actor. */
export function activityWords(words: Words, activity: Activity, original = UNKNOWN): string {
  const [who, deed] = [whoWords(words, activity), deedWords(words, activity, original)];
  return words.t('activity.sentence', { who, deed });
}

/** Returns the operator, or names the workstation if none was selected. */
export function whoWords({ t }: Words, who: Pick<Activity, 'operator' | 'workstation'>): string {
  const { operator, workstation } = who;
  if (operator !== '') return operator;
  return workstation === '' ? t('activity.who.somebody') : t('activity.who.at', { workstation });
}

/** Addresses the actor, in languages that do so: `You weighed spool S-0007: …`. */
export function ownDeedWords(words: Words, activity: Activity): string {
  return words.t('activity.own', { deed: deedWords(words, activity) });
}

/** Describes the user's undo of an activity: `You undid “weighed spool S-0007: …”`. */
export function ownUndoWords(words: Words, original: Activity): string {
  return words.t('activity.ownUndo', { deed: deedWords(words, original) });
}

/** Returns the verb phrase for `activity.sentence`. */
export function deedWords(words: Words, activity: Activity, original = UNKNOWN): string {
  return deed({ words, printer: (id) => id, original }, activity);
}

/** Plain text or a printer reference. */
export type DeedPart = string | Readonly<{ printer: string }>;

// Unicode noncharacters, reserved for internal use, so they do not occur in text.
const [BEGIN, END] = ['\uFDD0', '\uFDD1'];

/** Like `formatAction`, but splits out printers so that they can be rendered as links. */
export function deedParts(words: Words, activity: Activity, original = UNKNOWN): readonly DeedPart[] {
  const marked = deed({ words, printer: (id) => `${BEGIN}${id}${END}`, original }, activity);
  return marked
    .split(new RegExp(`(${BEGIN}[^${END}]*${END})`))
    .filter((part) => part !== '')
    .map((part) => (part.startsWith(BEGIN) ? { printer: part.slice(1, -1) } : part));
}

type Telling = Readonly<{
  words: Words;
  printer: (id: string) => string;
  original: Original;
  /** Quotation depth. */
  depth?: number;
}>;
/** An undo of an undo quotes both. Deeper nesting would be unreadable. */
const MAX_DEPTH = 2;
type Deed = (telling: Telling, activity: Activity) => string;

function deed(telling: Telling, activity: Activity): string {
  const { t } = telling.words;
  const member = memberWords(telling.words, activity);
  if (member !== null) return member;
  const known = Object.hasOwn(DEEDS, activity.action) ? DEEDS[activity.action] : undefined;
  const said = (known ?? changed)(telling, activity);
  return activity.note === '' ? said : t('activity.noted', { deed: said, note: activity.note });
}

const find = ({ changes }: Activity, table: Told) => changes.find((change) => change.table === table);
const idOf = (activity: Activity, table: Told) => find(activity, table)?.id ?? '';
const after = (activity: Activity, table: Told, field: string) => find(activity, table)?.after?.[field];
const text = (value: unknown) => (typeof value === 'string' ? value : '');

/** Returns the record's id, passed through the printer formatter for a printer. */
const named = ({ printer }: Telling, activity: Activity, table: Told) =>
  table === 'printers' ? printer(idOf(activity, table)) : idOf(activity, table);

const changes = ({ words, printer }: Telling, activity: Activity) =>
  changesWords(words, activity.changes, ({ table, id }) => (table === 'printers' ? printer(id) : id));

/** Fallback for actions from a newer version. */
const changed: Deed = (telling, activity) =>
  telling.words.t('activity.deeds.changed', { changes: changes(telling, activity) });

const edited =
  (table: 'filaments' | 'spools' | 'printers' | 'jobs'): Deed =>
  (telling, activity) => {
    const { words } = telling;
    const change = find(activity, table);
    const said = words.t(`activity.deeds.edited.${table}`, { id: named(telling, activity, table) });
    return detailed(words, said, change ? fieldsWords(words, change) : '');
  };

const did =
  (verb: 'retired' | 'broughtBack', table: 'filaments' | 'spools' | 'printers'): Deed =>
  (telling, activity) =>
    telling.words.t(`activity.deeds.${verb}.${table}`, { id: named(telling, activity, table) });

const added =
  (table: 'filaments' | 'printers' | 'jobs', detail: (activity: Activity) => string = () => ''): Deed =>
  (telling, activity) => {
    const id = named(telling, activity, table);
    return detailed(
      telling.words,
      telling.words.t(`activity.deeds.added.${table}`, { id }),
      detail(activity),
    );
  };

const productOf = (activity: Activity) =>
  ['maker', 'material', 'colour']
    .map((field) => text(after(activity, 'filaments', field)))
    .filter((part) => part !== '')
    .join(' ');

const addedSpools: Deed = ({ words: { t, number } }, activity) => {
  const ids = activity.changes.flatMap(({ table, id, before }) =>
    table === 'spools' && before === null ? [id] : [],
  );
  const [first = '', last = ''] = [ids[0], ids.at(-1)];
  return ids.length > 1
    ? t('activity.deeds.addedSpools', { number: number(ids.length), first, last })
    : t('activity.deeds.added.spools', { id: first });
};

const weighed: Deed = ({ words }, activity) => {
  const change = find(activity, 'spools');
  const [was = '', is = ''] = [change?.before, change?.after].map((side) =>
    valueWords(words, 'remainingMg', side?.remainingMg),
  );
  return words.t('activity.deeds.weighed', { id: change?.id ?? '', was, is });
};

const moved: Deed = ({ words, printer }, activity) => {
  const { t } = words;
  const change = find(activity, 'spools');
  const [was, is] = [change?.before ?? {}, change?.after ?? {}];
  const id = change?.id ?? '';
  const slot = valueWords(words, 'slot', is.slot ?? was.slot);
  if (text(is.printer) !== '')
    return t('activity.deeds.put', { id, printer: printer(text(is.printer)), slot });
  if (is.printer === undefined && 'slot' in is) return t('activity.deeds.toSlot', { id, slot });
  const [from, place] = [text(was.printer), text(is.location)];
  if (from === '')
    return place === '' ? t('activity.deeds.toNoPlace', { id }) : t('activity.deeds.toPlace', { id, place });
  return place === ''
    ? t('activity.deeds.out', { id, printer: printer(from) })
    : t('activity.deeds.outTo', { id, printer: printer(from), place });
};

const maintained: Deed = (telling, activity) => {
  const into = after(activity, 'printers', 'state') === 'maintenance';
  const printer = named(telling, activity, 'printers');
  return telling.words.t(`activity.deeds.${into ? 'intoMaintenance' : 'backToWork'}`, { printer });
};

const started: Deed = ({ words, printer }, activity) =>
  words.t('activity.deeds.started', {
    // Starting another copy of a running job changes no job field.
    id: idOf(activity, 'jobs') || text(after(activity, 'prints', 'job')),
    printer: printer(text(after(activity, 'prints', 'printer'))),
    spool: text(after(activity, 'prints', 'spool')),
  });

const changedSpool: Deed = ({ words: { t }, printer }, activity) => {
  const change = find(activity, 'prints');
  const [was, is] = [text(change?.before?.spool), text(change?.after?.spool)];
  // The new spool takes the old one's slot unless it was already loaded.
  const into = activity.changes.find(({ table, id }) => table === 'spools' && id === is)?.after?.printer;
  return text(into) === ''
    ? t('activity.deeds.changedSpool', { was, is })
    : t('activity.deeds.changedSpoolOn', { was, is, printer: printer(text(into)) });
};

/** Includes the total filament used by the prints that ended. */
const ended =
  (how: 'finished' | 'failed' | 'cancelled'): Deed =>
  ({ words, printer }, activity) => {
    const { t } = words;
    const used = activity.changes
      .filter(({ table }) => table === 'prints')
      .reduce((sum, change) => sum + Number(change.after?.usedMg ?? 0), 0);
    const id = idOf(activity, 'jobs');
    const where = activity.changes.flatMap((change) =>
      change.table === 'printers' ? [printer(change.id)] : [],
    );
    const said =
      how === 'cancelled' || where.length === 0
        ? t(`activity.deeds.${how}`, { id })
        : t(`activity.deeds.${how}On`, { id, printers: where.join(', ') });
    return detailed(words, said, used > 0 ? t('activity.used', { grams: words.grams(used) }) : '');
  };

const job =
  (deed: (activity: Activity) => 'moved' | 'held' | 'goesOn'): Deed =>
  ({ words: { t } }, activity) =>
    t(`activity.deeds.${deed(activity)}`, { id: idOf(activity, 'jobs') });

type MemberDeed = keyof typeof catalogue.deeds.member;
const isMemberDeed = (name: string): name is MemberDeed => Object.hasOwn(catalogue.deeds.member, name);

/** Formats a membership activity, whose note names its target. Returns null for other activities. */
function memberWords({ t }: Words, { action, note: name }: Activity): string | null {
  const [kind, deed = ''] = action.split('.');
  if (kind !== 'member') return null;
  const named = name !== '' && isMemberDeed(`${deed}For`) ? `${deed}For` : deed;
  return isMemberDeed(named) ? t(`activity.deeds.member.${named}`, { name }) : null;
}

const fileOf = (activity: Activity) => text(after(activity, 'jobs', 'file'));

const DEEDS: Readonly<Record<string, Deed>> = {
  'filament.create': added('filaments', productOf),
  'filament.edit': edited('filaments'),
  'filament.retire': did('retired', 'filaments'),
  'filament.restore': did('broughtBack', 'filaments'),
  'spool.create': addedSpools,
  'spool.edit': edited('spools'),
  'spool.weigh': weighed,
  'spool.move': moved,
  'spool.retire': did('retired', 'spools'),
  'spool.restore': did('broughtBack', 'spools'),
  'printer.create': added('printers'),
  'printer.edit': edited('printers'),
  'printer.clear': (telling, activity) =>
    telling.words.t('activity.deeds.cleared', { printer: named(telling, activity, 'printers') }),
  'printer.maintain': maintained,
  'printer.retire': did('retired', 'printers'),
  'printer.restore': did('broughtBack', 'printers'),
  'job.create': added('jobs', fileOf),
  'job.repeat': ({ words: { t } }, activity) =>
    t('activity.deeds.repeated', { file: fileOf(activity), id: idOf(activity, 'jobs') }),
  'job.edit': edited('jobs'),
  'job.move': job(() => 'moved'),
  'job.hold': job((activity) => (after(activity, 'jobs', 'held') === true ? 'held' : 'goesOn')),
  'job.start': started,
  'job.changeSpool': changedSpool,
  'job.finish': ended('finished'),
  'job.fail': ended('failed'),
  'job.cancel': ended('cancelled'),
  'activity.undo': (telling, activity) => {
    const { t } = telling.words;
    const { depth = 0 } = telling;
    const original = depth < MAX_DEPTH ? telling.original(activity.undoes ?? '') : undefined;
    return original === undefined
      ? t('activity.deeds.undone', {
          id: activity.undoes ?? '',
          changes: changes(telling, { ...activity, changes: gistOf(activity.changes) }),
        })
      : t('activity.deeds.tookBack', { deed: deed({ ...telling, depth: depth + 1 }, original) });
  },
};
