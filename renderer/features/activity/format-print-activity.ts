/** Formats how prints started and ended, and what printers reported. */
import { runName } from '#shared/domain/prints/names.ts';
import type { Activity } from '#shared/domain/model.ts';
import { en } from '#shared/i18n/en/index.ts';
import { distinct, sumBy } from '#shared/lib/arrays.ts';
import { formatFieldChanges, withDetail } from './format-changes.ts';
import { filamentOn, jobName, printName } from '../../store/replica/names.ts';
import type { PrinterAction } from '#shared/domain/printers/connection-schema.ts';
import {
  type ActionFormatter,
  asText,
  changeIn,
  type FormatContext,
  idOf,
  jobOf,
  nameIn,
  valueAfter,
} from './action-formatter.ts';
import { spoolsOf } from './format-spool-activity.ts';

export const corrected: ActionFormatter = ({ translator }, activity) => {
  const change = changeIn(activity, 'prints');
  const detail = change ? formatFieldChanges(translator, change) : '';
  const verb = detail !== '' ? 'corrected' : change?.after?.reviewed === false ? 'reopened' : 'accepted';
  return withDetail(
    translator,
    translator.t(`usage.phrases.${verb}`, { id: printName(change?.id ?? '') }),
    detail,
  );
};

export const assigned: ActionFormatter = ({ translator: { t } }, activity) => {
  const change = changeIn(activity, 'prints');
  const id = printName(change?.id ?? '');
  const job = asText(change?.after?.job);
  return job === ''
    ? t('usage.phrases.unassigned', { id, job: jobName(asText(change?.before?.job)) })
    : t('usage.phrases.assigned', { id, job: jobName(job) });
};

export const started: ActionFormatter = ({ translator, printer }, activity) => {
  const spools = distinct(spoolsOf(valueAfter(activity, 'prints', 'materials')));
  return translator.t(
    spools.some(Boolean) ? 'activity.phrases.started' : 'activity.phrases.startedWithoutSpool',
    {
      // Starting another copy of a running job changes no job field.
      id: jobName(idOf(activity, 'jobs') || asText(valueAfter(activity, 'prints', 'job'))),
      printer: printer(asText(valueAfter(activity, 'prints', 'printer'))),
      spool: translator.andList(spools.map((id) => filamentOn(id) || translator.t('materials.unknownSpool'))),
    },
  );
};

export function partsRejected(activity: Activity): number {
  const change = changeIn(activity, 'jobs');
  return Number(change?.after?.rejectedParts ?? 0) - Number(change?.before?.rejectedParts ?? 0);
}

/** Includes the total filament used by the prints that ended. */
export const ended =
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

export function formatPrinterEvent(
  context: FormatContext,
  activity: Activity,
  action: PrinterAction,
): string {
  const { t, grams } = context.translator;
  const printer = nameIn(context, activity, 'printers');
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
