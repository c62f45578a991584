/** Formats an activity as a sentence: `Ada weighed spool PLA Red: 412 g → 398 g`. */
import { isPrinterAction } from '#shared/domain/activity/activity.ts';
import { runName } from '#shared/domain/prints/names.ts';
import type { Activity } from '#shared/domain/model.ts';
import { activity as catalogue } from '#shared/i18n/en/activity.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import type { Task } from '#shared/domain/maintenance/schema.ts';
import { formatFieldChanges, primaryChanges, withDetail } from './format-changes.ts';
import { formatOrderAction } from './format-order-activity.ts';
import { filamentOn, jobName, jobView } from '../../store/replica/names.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import type { Actor } from '#shared/domain/results.ts';
import {
  type ActionFormatter,
  type ActivityLookup,
  added,
  asText,
  changeIn,
  edited,
  type FormatContext,
  fromCatalogue,
  idOf,
  jobOf,
  listChanges,
  nameIn,
  valueAfter,
} from './action-formatter.ts';
import {
  assigned,
  corrected,
  ended,
  formatPrinterEvent,
  partsRejected,
  started,
} from './format-print-activity.ts';
import {
  addedSpools,
  backdated,
  changedSpool,
  moved,
  replacedSpool,
  updatedByClient,
  weighed,
} from './format-spool-activity.ts';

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
  return activity.note === '' || changeIn(activity, 'files') || changeIn(activity, 'tasks')
    ? message
    : t('activity.noted', { phrase: message, note: activity.note });
}

const importedFromFolder: ActionFormatter = ({ translator: { t, andList } }, { changes }) => {
  const jobs = changes.flatMap(({ table, id, before }) =>
    table === 'jobs' && before === null ? jobName(id) : [],
  );
  return jobs.length > 0 ? t('folder.imported', { jobs: andList(jobs) }) : t('folder.exportedAgain');
};

const maintained: ActionFormatter = (context, activity) => {
  const into = valueAfter(activity, 'printers', 'state') === 'maintenance';
  const printer = nameIn(context, activity, 'printers');
  return context.translator.t(`activity.phrases.${into ? 'maintenanceStarted' : 'maintenanceEnded'}`, {
    printer,
  });
};

const fileChange =
  (verb: 'added' | 'edited' | 'deleted'): ActionFormatter =>
  ({ translator }, activity) => {
    const change = changeIn(activity, 'files');
    const message = translator.t(`activity.phrases.file.${verb}`, { name: activity.note });
    return withDetail(translator, message, change?.before ? formatFieldChanges(translator, change) : '');
  };

const taskChange =
  (verb: 'create' | 'edit' | 'complete' | 'retire' | 'restore'): ActionFormatter =>
  ({ translator }, activity) => {
    const change = changeIn(activity, 'tasks');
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

/** An archived job is not in the replica, but the activity has the name of its file. */
const newJobOf = (activity: Activity) =>
  jobView(useReplica.getState().tables.jobs.get(idOf(activity, 'jobs')))?.name ??
  runName(asText(valueAfter(activity, 'jobs', 'file')));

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
    changes: listChanges(context, { ...activity, changes: primaryChanges(activity.changes) }),
  });
};

/** The actions whose text takes more than a phrase from `activityPhrases`. */
const FORMATTERS: Readonly<Record<string, ActionFormatter>> = {
  'settings.correctPrice': (context, activity) =>
    context.translator.t('reports.correct.activity', { changes: listChanges(context, activity) }),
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
    t(`activity.phrases.${valueAfter(activity, 'jobs', 'held') === true ? 'held' : 'resumed'}`, {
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
