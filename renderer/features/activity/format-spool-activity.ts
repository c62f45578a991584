/** Formats what was done to spools: adding, weighing, moving and changing them. */
import type { PrintMaterial } from '#shared/domain/model.ts';
import { filamentOn, printName } from '../../store/replica/names.ts';
import { formatFieldValue } from '../../lib/format-field.ts';
import {
  type ActionFormatter,
  asText,
  changeIn,
  edited,
  fromCatalogue,
  idOf,
  valueAfter,
} from './action-formatter.ts';

export const addedSpools: ActionFormatter = ({ translator: { t, number } }, { changes }) => {
  const spools = changes.filter(({ table, before }) => table === 'spools' && before === null);
  const id = filamentOn(spools[0]?.id ?? '');
  return spools.length > 1
    ? t('activity.phrases.addedSpools', { number: number(spools.length), id })
    : t('activity.phrases.added.spools', { id });
};

export const weighed: ActionFormatter = ({ translator }, activity) => {
  const change = changeIn(activity, 'spools');
  const [was = '', is = ''] = [change?.before, change?.after].map((side) =>
    formatFieldValue(translator, 'remainingMg', side?.remainingMg),
  );
  const id = filamentOn(change?.id ?? '');
  const message =
    change?.after?.remainingMg === undefined
      ? translator.t('usage.phrases.sameWeight', { id })
      : translator.t('activity.phrases.weighed', { id, was, is });
  // In earlier releases, a weighing could change a print's grams.
  return valueAfter(activity, 'prints', 'usage') === undefined
    ? message
    : translator.t('usage.phrases.settled', { phrase: message, id: printName(idOf(activity, 'prints')) });
};

export const backdated: ActionFormatter = ({ translator }, activity) => {
  const prints = activity.changes.filter(({ table, after }) => table === 'prints' && after?.usage);
  const [was = [], is = []] = [prints[0]?.before, prints[0]?.after].map((side) => spoolsOf(side?.usage));
  const id = is.find((spool, index) => spool !== was[index]) ?? idOf(activity, 'spools');
  return translator.t('usage.phrases.backdated', { id: filamentOn(id), count: prints.length });
};

export const updatedByClient: ActionFormatter = (context, activity) => {
  const fields = changeIn(activity, 'spools')?.after ?? {};
  if (fields.retired) return fromCatalogue(context, { ...activity, action: 'spool.retire' });
  const isWeighing =
    'weighedAt' in fields &&
    Object.keys(fields).every((name) => ['weighedAt', 'remainingMg', 'openedAt'].includes(name));
  return (isWeighing ? weighed : edited('spools'))(context, activity);
};

export const moved: ActionFormatter = ({ translator, printer }, activity) => {
  const { t } = translator;
  const change = changeIn(activity, 'spools');
  const was = change?.before ?? {};
  const is = change?.after ?? {};
  const id = filamentOn(change?.id ?? '');
  // A move within a printer does not list it, and the spool may have left it since.
  const holder = asText(is.printer) || (changeIn(activity, 'printers')?.id ?? '');
  const number = Number(is.slot ?? was.slot ?? 1);
  const slot = translator.slotName(holder, number) ?? String(number);
  if (asText(is.printer) !== '')
    return t('activity.phrases.loaded', { id, printer: printer(asText(is.printer)), slot });
  if (is.printer === undefined && 'slot' in is) return t('activity.phrases.toSlot', { id, slot });
  const from = asText(was.printer);
  const place = asText(is.location);
  if (from === '')
    return place === ''
      ? t('activity.phrases.toNoPlace', { id })
      : t('activity.phrases.toPlace', { id, place });
  return place === ''
    ? t('activity.phrases.unloaded', { id, printer: printer(from) })
    : t('activity.phrases.unloadedTo', { id, printer: printer(from), place });
};

/** The spools in a print's logged `materials` or `usage`. */
export const spoolsOf = (materials: unknown = []) =>
  (materials as readonly PrintMaterial[]).map(({ spool }) => spool);

export const changedSpool: ActionFormatter = ({ translator, printer }, activity) => {
  const { t } = translator;
  const change = changeIn(activity, 'prints');
  const old = spoolsOf(change?.before?.materials);
  const current = spoolsOf(change?.after?.materials);
  const position = old.findIndex((spool, index) => spool !== current[index]);
  const was = asText(old[position]);
  const is = asText(current[position]);
  // The new spool takes the old one's slot unless it was already loaded.
  const into = activity.changes.find(({ table, id }) => table === 'spools' && id === is)?.after?.printer;
  const spools = { was: filamentOn(was), is: filamentOn(is) };
  return asText(into) === ''
    ? t('activity.phrases.changedSpool', spools)
    : t('activity.phrases.changedSpoolOn', { ...spools, printer: printer(asText(into)) });
};

export const replacedSpool: ActionFormatter = (context, activity) => {
  const spools = activity.changes.filter(({ table }) => table === 'spools');
  const loaded = spools.find((change) => asText(change.after?.printer) !== '');
  const old = spools.find(({ after }) => after?.printer === null || after?.retired === true);
  if (loaded === undefined)
    return (valueAfter(activity, 'prints', 'materials') ? changedSpool : edited('spools'))(context, activity);
  if (old === undefined) return moved(context, { ...activity, changes: [loaded] });
  const printer = context.printer(asText(loaded.after?.printer));
  const [was = '', is = ''] = [old, loaded].map(({ id }) => filamentOn(id));
  return context.translator.t('activity.phrases.replacedSpool', { was, is, printer });
};
