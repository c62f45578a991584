/** Formats an activity as a sentence: `Ada weighed spool PLA Red: 412 g → 398 g`. */
import { isPrinterAction, type LoggedTable } from '#shared/domain/activity/activity.ts';
import { runName } from '#shared/domain/prints/names.ts';
import { ENTITIES } from '#shared/domain/entities.ts';
import type { Activity, PrintMaterial } from '#shared/domain/model.ts';
import { activity as catalogue } from '#shared/i18n/en/activity.ts';
import { en } from '#shared/i18n/en/index.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import type { Task } from '#shared/domain/maintenance/schema.ts';
import { distinct, sumBy } from '#shared/lib/arrays.ts';
import { formatChanges, withDetail, formatFieldChanges, primaryChanges } from './format-changes.ts';
import { formatOrderAction } from './format-order-activity.ts';
import {
  filamentName,
  filamentOn,
  jobName,
  jobView,
  partName,
  printName,
} from '../../store/replica/names.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { formatFieldValue } from '../../lib/format-field.ts';
import type { Actor } from '#shared/domain/results.ts';
import type { PrinterAction } from '#shared/domain/printers/connection-schema.ts';

/** Looks up an undone activity, if it is loaded. */
export type ActivityLookup = (id: string) => Activity | undefined;
const NO_LOOKUP: ActivityLookup = () => undefined;

/** Returns the full sentence, including the actor. */
export function formatActivity(translator: Translator, activity: Activity, original = NO_LOOKUP): string {
  const who = formatActor(translator, activity);
  const phrase = formatAction(translator, activity, original);
  return translator.t('activity.message', { who, phrase });
}

/** Activities that come from a printer's reports, not from a person. */
const AUTOMATIC =
  /^(?:job\.dispatch|order\.sync|folder\.import|print\.(?!(?:correct|assign|accept|fail|cancel)$)|printer\.(?:run|identify))/;

/** Returns the operator, or names the workstation if there is none. A token is marked, so it cannot pass for a person. */
export function formatActor({ t }: Translator, who: Actor & Partial<Pick<Activity, 'action'>>): string {
  if (AUTOMATIC.test(who.action ?? '')) return t('activity.who.app');
  const { operator, workstation, principal } = who;
  if (principal?.kind === 'token') return t('activity.who.token', { name: operator });
  if (operator !== '') return operator;
  if (principal?.kind === 'owner' || principal?.kind === 'v1')
    return t(`activity.who.${principal.kind}`, { workstation });
  return workstation === '' ? t('activity.who.somebody') : t('activity.who.at', { workstation });
}

/** Addresses the actor, in languages that do so: `You weighed spool PLA Red: …`. */
export function formatOwnAction(translator: Translator, activity: Activity): string {
  return translator.t('activity.own', { phrase: formatAction(translator, activity) });
}

/** Describes the user's undo of an activity: `You undid “weighed spool PLA Red: …”`. */
export function formatOwnUndo(translator: Translator, original: Activity): string {
  if (original.undoes !== null) return translator.t('activity.ownRedo');
  return translator.t('activity.ownUndo', { phrase: formatAction(translator, original) });
}

/** Returns the verb phrase for `activity.message`. */
export function formatAction(translator: Translator, activity: Activity, original = NO_LOOKUP): string {
  return formatActionParts(translator, activity, original)
    .map((part) => (typeof part === 'string' ? part : translator.printerName(part.printer)))
    .join('');
}

/** Plain text or a printer reference. */
export type ActionPart = string | Readonly<{ printer: string }>;

// Unicode noncharacters, reserved for internal use, so they do not occur in text.
const BEGIN = '\uFDD0';
const END = '\uFDD1';

/** Like `formatAction`, but splits out printers so that they can be rendered as links. */
export function formatActionParts(
  translator: Translator,
  activity: Activity,
  original = NO_LOOKUP,
): readonly ActionPart[] {
  const marked = phrase({ translator, printer: (id) => `${BEGIN}${id}${END}`, original }, activity);
  return marked
    .split(new RegExp(`(${BEGIN}[^${END}]*${END})`))
    .filter((part) => part !== '')
    .map((part) => (part.startsWith(BEGIN) ? { printer: part.slice(1, -1) } : part));
}

type FormatContext = Readonly<{
  translator: Translator;
  printer: (id: string) => string;
  original: ActivityLookup;
}>;
type ActionFormatter = (context: FormatContext, activity: Activity) => string;

function phrase(context: FormatContext, activity: Activity): string {
  const { t } = context.translator;
  const own =
    formatMemberAction(context.translator, activity) ?? formatOrderAction(context.translator, activity);
  if (own !== null) return own;
  const access = accessActionKey(activity);
  if (access !== null) {
    const role = activity.role === undefined ? '' : t(`kinds.role.${activity.role}`);
    return t(`activity.phrases.access.${access}`, { name: activity.note, role });
  }
  if (isPrinterAction(activity.action)) return formatPrinterEvent(context, activity, activity.action);
  const formatter = Object.hasOwn(FORMATTERS, activity.action) ? FORMATTERS[activity.action] : undefined;
  const message = (formatter ?? fromCatalogue)(context, activity);
  // The note of a file's or task's activity is its name.
  return activity.note === '' || find(activity, 'files') || find(activity, 'tasks')
    ? message
    : t('activity.noted', { phrase: message, note: activity.note });
}

const find = ({ changes }: Activity, table: LoggedTable) => changes.find((change) => change.table === table);
const idOf = (activity: Activity, table: LoggedTable) => find(activity, table)?.id ?? '';
const after = (activity: Activity, table: LoggedTable, field: string) =>
  find(activity, table)?.after?.[field];
const text = (value: unknown) => (typeof value === 'string' ? value : '');

function nameOf({ printer }: FormatContext, table: LoggedTable, id: string): string {
  if (table === 'printers') return printer(id);
  if (table === 'spools') return filamentOn(id);
  if (table === 'filaments') return filamentName(id);
  if (table === 'prints') return printName(id);
  if (table === 'parts') return partName(id);
  return table === 'jobs' ? jobName(id) : id;
}

/** Names the activity's first record in a table. */
const named = (context: FormatContext, activity: Activity, table: LoggedTable) =>
  nameOf(context, table, idOf(activity, table));

const jobOf = (activity: Activity) => jobName(idOf(activity, 'jobs'));

const changes = (context: FormatContext, activity: Activity) =>
  formatChanges(context.translator, activity.changes, ({ table, id }) =>
    table === 'files' || table === 'tasks' ? activity.note : nameOf(context, table, id),
  );

/** The catalogue key of each command type that a feature lists under `activityPhrases`. */
const PHRASE_KEYS = new Map(
  Object.entries(en).flatMap(([feature, texts]) =>
    Object.keys('activityPhrases' in texts ? texts.activityPhrases : {}).map((type) => [
      type,
      `${feature}.activityPhrases.${type}`,
    ]),
  ),
);

/**
 * Fills in the command's phrase with the `id` of its record and the `changes` to that record's fields. An action
 * without a phrase, such as one from a newer version, gets a list of all its changes.
 */
const fromCatalogue: ActionFormatter = (context, activity) => {
  const { translator } = context;
  const key = PHRASE_KEYS.get(activity.action);
  const change = activity.changes.find(({ table }) => activity.action.startsWith(`${ENTITIES[table].kind}.`));
  if (key === undefined || change === undefined)
    return translator.t('activity.phrases.changed', { changes: changes(context, activity) });
  const params = {
    id: named(context, activity, change.table),
    changes: formatFieldChanges(translator, change),
  };
  // The key comes from the catalogue, but its type is lost on the way.
  return (translator.t as (key: string, params: object) => string)(key, params);
};

const edited =
  (table: 'filaments' | 'spools' | 'printers' | 'jobs'): ActionFormatter =>
  (context, activity) => {
    const { translator } = context;
    const change = find(activity, table);
    const message = translator.t(`activity.phrases.edited.${table}`, { id: named(context, activity, table) });
    return withDetail(translator, message, change ? formatFieldChanges(translator, change) : '');
  };

const added =
  (table: 'filaments' | 'printers'): ActionFormatter =>
  (context, activity) =>
    context.translator.t(`activity.phrases.added.${table}`, { id: named(context, activity, table) });

const addedSpools: ActionFormatter = ({ translator: { t, number } }, { changes }) => {
  const spools = changes.filter(({ table, before }) => table === 'spools' && before === null);
  const id = filamentOn(spools[0]?.id ?? '');
  return spools.length > 1
    ? t('activity.phrases.addedSpools', { number: number(spools.length), id })
    : t('activity.phrases.added.spools', { id });
};

const importedFromFolder: ActionFormatter = ({ translator: { t, andList } }, { changes }) => {
  const jobs = changes.flatMap(({ table, id, before }) =>
    table === 'jobs' && before === null ? jobName(id) : [],
  );
  return jobs.length > 0 ? t('folder.imported', { jobs: andList(jobs) }) : t('folder.exportedAgain');
};

const weighed: ActionFormatter = ({ translator }, activity) => {
  const change = find(activity, 'spools');
  const [was = '', is = ''] = [change?.before, change?.after].map((side) =>
    formatFieldValue(translator, 'remainingMg', side?.remainingMg),
  );
  const id = filamentOn(change?.id ?? '');
  const message =
    change?.after?.remainingMg === undefined
      ? translator.t('usage.phrases.sameWeight', { id })
      : translator.t('activity.phrases.weighed', { id, was, is });
  // In earlier releases, a weighing could change a print's grams.
  return after(activity, 'prints', 'usage') === undefined
    ? message
    : translator.t('usage.phrases.settled', { phrase: message, id: printName(idOf(activity, 'prints')) });
};

const backdated: ActionFormatter = ({ translator }, activity) => {
  const prints = activity.changes.filter(({ table, after }) => table === 'prints' && after?.usage);
  const [was = [], is = []] = [prints[0]?.before, prints[0]?.after].map((side) => spoolsOf(side?.usage));
  const id = is.find((spool, index) => spool !== was[index]) ?? idOf(activity, 'spools');
  return translator.t('usage.phrases.backdated', { id: filamentOn(id), count: prints.length });
};

const corrected: ActionFormatter = ({ translator }, activity) => {
  const change = find(activity, 'prints');
  const detail = change ? formatFieldChanges(translator, change) : '';
  const verb = detail !== '' ? 'corrected' : change?.after?.reviewed === false ? 'reopened' : 'accepted';
  return withDetail(
    translator,
    translator.t(`usage.phrases.${verb}`, { id: printName(change?.id ?? '') }),
    detail,
  );
};

const assigned: ActionFormatter = ({ translator: { t } }, activity) => {
  const change = find(activity, 'prints');
  const id = printName(change?.id ?? '');
  const job = text(change?.after?.job);
  return job === ''
    ? t('usage.phrases.unassigned', { id, job: jobName(text(change?.before?.job)) })
    : t('usage.phrases.assigned', { id, job: jobName(job) });
};

const updatedByClient: ActionFormatter = (context, activity) => {
  const fields = find(activity, 'spools')?.after ?? {};
  if (fields.retired) return fromCatalogue(context, { ...activity, action: 'spool.retire' });
  const isWeighing =
    'weighedAt' in fields &&
    Object.keys(fields).every((name) => ['weighedAt', 'remainingMg', 'openedAt'].includes(name));
  return (isWeighing ? weighed : edited('spools'))(context, activity);
};

const moved: ActionFormatter = ({ translator, printer }, activity) => {
  const { t } = translator;
  const change = find(activity, 'spools');
  const was = change?.before ?? {};
  const is = change?.after ?? {};
  const id = filamentOn(change?.id ?? '');
  // A move within a printer does not list it, and the spool may have left it since.
  const holder = text(is.printer) || (find(activity, 'printers')?.id ?? '');
  const number = Number(is.slot ?? was.slot ?? 1);
  const slot = translator.slotName(holder, number) ?? String(number);
  if (text(is.printer) !== '')
    return t('activity.phrases.loaded', { id, printer: printer(text(is.printer)), slot });
  if (is.printer === undefined && 'slot' in is) return t('activity.phrases.toSlot', { id, slot });
  const from = text(was.printer);
  const place = text(is.location);
  if (from === '')
    return place === ''
      ? t('activity.phrases.toNoPlace', { id })
      : t('activity.phrases.toPlace', { id, place });
  return place === ''
    ? t('activity.phrases.unloaded', { id, printer: printer(from) })
    : t('activity.phrases.unloadedTo', { id, printer: printer(from), place });
};

const maintained: ActionFormatter = (context, activity) => {
  const into = after(activity, 'printers', 'state') === 'maintenance';
  const printer = named(context, activity, 'printers');
  return context.translator.t(`activity.phrases.${into ? 'maintenanceStarted' : 'maintenanceEnded'}`, {
    printer,
  });
};

/** The spools in a print's logged `materials` or `usage`. */
const spoolsOf = (materials: unknown = []) =>
  (materials as readonly PrintMaterial[]).map(({ spool }) => spool);

const started: ActionFormatter = ({ translator, printer }, activity) => {
  const spools = distinct(spoolsOf(after(activity, 'prints', 'materials')));
  return translator.t(
    spools.some(Boolean) ? 'activity.phrases.started' : 'activity.phrases.startedWithoutSpool',
    {
      // Starting another copy of a running job changes no job field.
      id: jobName(idOf(activity, 'jobs') || text(after(activity, 'prints', 'job'))),
      printer: printer(text(after(activity, 'prints', 'printer'))),
      spool: translator.andList(spools.map((id) => filamentOn(id) || translator.t('materials.unknownSpool'))),
    },
  );
};

const changedSpool: ActionFormatter = ({ translator, printer }, activity) => {
  const { t } = translator;
  const change = find(activity, 'prints');
  const old = spoolsOf(change?.before?.materials);
  const current = spoolsOf(change?.after?.materials);
  const position = old.findIndex((spool, index) => spool !== current[index]);
  const was = text(old[position]);
  const is = text(current[position]);
  // The new spool takes the old one's slot unless it was already loaded.
  const into = activity.changes.find(({ table, id }) => table === 'spools' && id === is)?.after?.printer;
  const spools = { was: filamentOn(was), is: filamentOn(is) };
  return text(into) === ''
    ? t('activity.phrases.changedSpool', spools)
    : t('activity.phrases.changedSpoolOn', { ...spools, printer: printer(text(into)) });
};

const replacedSpool: ActionFormatter = (context, activity) => {
  const spools = activity.changes.filter(({ table }) => table === 'spools');
  const loaded = spools.find((change) => text(change.after?.printer) !== '');
  const old = spools.find(({ after }) => after?.printer === null || after?.retired === true);
  if (loaded === undefined)
    return (after(activity, 'prints', 'materials') ? changedSpool : edited('spools'))(context, activity);
  if (old === undefined) return moved(context, { ...activity, changes: [loaded] });
  const printer = context.printer(text(loaded.after?.printer));
  const [was = '', is = ''] = [old, loaded].map(({ id }) => filamentOn(id));
  return context.translator.t('activity.phrases.replacedSpool', { was, is, printer });
};

function partsRejected(activity: Activity): number {
  const change = find(activity, 'jobs');
  return Number(change?.after?.rejectedParts ?? 0) - Number(change?.before?.rejectedParts ?? 0);
}

/** Includes the total filament used by the prints that ended. */
const ended =
  (outcome: 'finished' | 'failed' | 'cancelled'): ActionFormatter =>
  ({ translator, printer }, activity) => {
    const { t } = translator;
    const printChanges = activity.changes.filter(({ table }) => table === 'prints');
    const used = sumBy(printChanges, (change) => Number(change.after?.usedMg ?? 0));
    const id = jobOf(activity) || idOf(activity, 'prints');
    const printerNames = activity.changes.flatMap((change) =>
      change.table === 'printers' ? [printer(change.id)] : [],
    );
    const message =
      outcome === 'cancelled' || printerNames.length === 0
        ? t(`activity.phrases.${outcome}`, { id })
        : t(`activity.phrases.${outcome}On`, { id, printers: printerNames.join(', ') });
    const count = partsRejected(activity);
    const details = [
      ...(used > 0 ? [t('activity.used', { grams: translator.grams(used) })] : []),
      ...(count > 0 ? [t('parts.badCount', { count })] : []),
    ];
    return withDetail(translator, message, details.join(', '));
  };

const fileChange =
  (verb: 'added' | 'edited' | 'deleted'): ActionFormatter =>
  ({ translator }, activity) => {
    const change = find(activity, 'files');
    const message = translator.t(`activity.phrases.file.${verb}`, { name: activity.note });
    return withDetail(translator, message, change?.before ? formatFieldChanges(translator, change) : '');
  };

const taskChange =
  (verb: 'create' | 'edit' | 'complete' | 'retire' | 'restore'): ActionFormatter =>
  ({ translator }, activity) => {
    const change = find(activity, 'tasks');
    const { log }: Partial<Task> = change?.after ?? {};
    const detail =
      verb === 'edit' && change ? formatFieldChanges(translator, change) : (log?.[0]?.note ?? '');
    return withDetail(
      translator,
      translator.t(`maintenance.phrases.${verb}`, { name: activity.note }),
      detail,
    );
  };

type MemberActionKey = keyof typeof catalogue.phrases.member;
const isMemberActionKey = (name: string): name is MemberActionKey =>
  Object.hasOwn(catalogue.phrases.member, name);

/** Formats a membership activity, whose note names its target. Returns null for other activities. */
function formatMemberAction({ t }: Translator, { action, note: name }: Activity): string | null {
  const [kind, phrase = ''] = action.split('.');
  if (kind !== 'member') return null;
  const named = name !== '' && isMemberActionKey(`${phrase}For`) ? `${phrase}For` : phrase;
  return isMemberActionKey(named) ? t(`activity.phrases.member.${named}`, { name }) : null;
}

type AccessActionKey = keyof typeof catalogue.phrases.access;

/** Returns the catalogue key of an access event, such as `userSetRole` for `user.setRole`, or null for other activities. */
export function accessActionKey({ action }: Activity): AccessActionKey | null {
  const key = action.replace(/\.(.)/, (_, initial: string) => initial.toUpperCase());
  return Object.hasOwn(catalogue.phrases.access, key) ? (key as AccessActionKey) : null;
}

function formatPrinterEvent(context: FormatContext, activity: Activity, action: PrinterAction): string {
  const { t, grams } = context.translator;
  const printer = named(context, activity, 'printers');
  const [control = '', values = ''] = action === 'printer.control' ? activity.note.split(/ (.*)/s) : [];
  const key = control === 'set-light' || control === 'set-power' ? `${control.slice(4)}-${values}` : control;
  if (Object.hasOwn(en.controls.log, key))
    return t(`controls.log.${key as keyof typeof en.controls.log}`, { printer, values });
  const formatNote =
    action === 'printer.confirmSpool' ? filamentOn : action.startsWith('printer.run') ? runName : String;
  const message = t(`activity.phrases.connected.${action}`, {
    printer,
    name: formatNote(activity.note) || t('activity.phrases.connected.unnamed'),
  });
  if (action === 'print.fail' || action === 'print.cancel')
    return withDetail(context.translator, message, activity.note);
  const used = activity.changes.reduce(
    (sum, change) => sum + Number(change.before?.remainingMg ?? 0) - Number(change.after?.remainingMg ?? 0),
    0,
  );
  return withDetail(context.translator, message, used > 0 ? t('activity.used', { grams: grams(used) }) : '');
}

/** An archived job is not in the replica, but the activity has the name of its file. */
const newJobOf = (activity: Activity) =>
  jobView(useReplica.getState().tables.jobs.get(idOf(activity, 'jobs')))?.name ??
  runName(text(after(activity, 'jobs', 'file')));

/** Longer chains of undos are not followed. */
const MAX_UNDOS = 50;

/** Quotes the change at the start of a chain of undos. The first undoes it, the second redoes it, and so on. */
const undone: ActionFormatter = (context, activity) => {
  const { t } = context.translator;
  let original: Activity | undefined = activity;
  for (let undos = 1; undos <= MAX_UNDOS && original?.undoes; undos++) {
    original = context.original(original.undoes);
    if (original?.undoes === null)
      return t(`activity.phrases.${undos % 2 === 1 ? 'undid' : 'redid'}`, {
        phrase: phrase(context, original),
      });
  }
  return t('activity.phrases.undone', {
    id: activity.undoes ?? '',
    changes: changes(context, { ...activity, changes: primaryChanges(activity.changes) }),
  });
};

/** The actions whose text takes more than a phrase from `activityPhrases`. */
const FORMATTERS: Readonly<Record<string, ActionFormatter>> = {
  'settings.correctPrice': (context, activity) =>
    context.translator.t('reports.correct.activity', { changes: changes(context, activity) }),
  'settings.deleteOrderFiles': ({ translator: { t } }) => t('personalised.oldFiles.activity'),
  'filament.create': added('filaments'),
  'filament.edit': edited('filaments'),
  'spool.create': addedSpools,
  'spool.edit': edited('spools'),
  'folder.import': importedFromFolder,
  'spool.weigh': weighed,
  'spool.backdate': backdated,
  'spool.move': moved,
  'spool.link': moved,
  'printer.changeSpool': replacedSpool,
  'printer.addSpool': addedSpools,
  'spoolman.addFilament': added('filaments'),
  'spoolman.updateFilament': edited('filaments'),
  'spoolman.deleteFilament': (context, activity) =>
    fromCatalogue(context, { ...activity, action: 'filament.retire' }),
  'spoolman.addSpool': addedSpools,
  'spoolman.updateSpool': updatedByClient,
  'spoolman.use': ({ translator }, activity) =>
    translator.t('activity.phrases.reportedUse', { id: filamentOn(idOf(activity, 'spools')) }),
  'printer.create': added('printers'),
  'printer.edit': edited('printers'),
  'printer.identify': edited('printers'),
  'printer.maintain': maintained,
  'task.create': taskChange('create'),
  'task.edit': taskChange('edit'),
  'task.complete': taskChange('complete'),
  'task.retire': taskChange('retire'),
  'task.restore': taskChange('restore'),
  'job.create': ({ translator: { t } }, activity) =>
    t('activity.phrases.added.jobs', { id: newJobOf(activity) }),
  'job.repeat': ({ translator: { t } }, activity) =>
    t('activity.phrases.repeated', { file: newJobOf(activity) }),
  'job.edit': edited('jobs'),
  'job.hold': ({ translator: { t } }, activity) =>
    t(`activity.phrases.${after(activity, 'jobs', 'held') === true ? 'held' : 'resumed'}`, {
      id: jobOf(activity),
    }),
  'job.start': started,
  'job.changeSpool': changedSpool,
  'job.finish': ended('finished'),
  'job.fail': ended('failed'),
  'job.reject': ({ translator: { t } }, activity) =>
    t('parts.phrase', { id: jobOf(activity), count: partsRejected(activity) }),
  'job.cancel': ended('cancelled'),
  'print.correct': corrected,
  'print.assign': assigned,
  'file.add': fileChange('added'),
  'file.edit': fileChange('edited'),
  'file.delete': fileChange('deleted'),
  'activity.undo': undone,
};
