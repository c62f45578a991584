/** Counts what a batch did to which kind of record, and puts that into words. */
import { activity as catalogue } from '#shared/i18n/en/activity.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { distinctBy, sumBy } from '#shared/lib/arrays.ts';

type Fields = Readonly<Record<string, unknown>>;
/** A command or an activity, with the `fields` that it sets. `count` is how many records it concerns. */
export type Step = Readonly<{ action: string; id: unknown; fields: Fields; count: number }>;
/** `action` is a command's type, or a more exact name in that form, such as `job.resume`. */
export type Tally = Readonly<{ action: string; count: number }>;

const onlySets = (fields: Fields, name: string) =>
  name in fields && Object.keys(fields).every((key) => [name, 'type', 'id'].includes(key));

/** What a person would call a step whose type stands for several things. */
function exactAction({ action, fields }: Step): string {
  if (action === 'printer.addSpool') return 'spool.create';
  if (action.endsWith('.import')) return action.replace('import', 'create');
  if (action === 'job.hold' && fields['held'] === false) return 'job.resume';
  if (action === 'printer.maintain' && !fields['on'] && fields['state'] !== 'maintenance')
    return 'printer.endMaintenance';
  if (action === 'printer.edit' && onlySets(fields, 'autoDispatch'))
    return fields['autoDispatch'] ? 'printer.autoStart' : 'printer.handStart';
  if (action === 'file.edit' && onlySets(fields, 'folder')) return 'file.move';
  if (action === 'file.edit' && onlySets(fields, 'tags')) return 'file.tag';
  if (action === 'part.edit' && fields['distinct'] === true) return 'part.keepSeparate';
  return action;
}

const isIn = <T extends object>(texts: T, key: string): key is keyof T & string => Object.hasOwn(texts, key);
const NOUNS = [
  'printer',
  'filament',
  'spool',
  'job',
  'print',
  'order',
  'product',
  'part',
  'file',
  'task',
] as const;
const nounOf = (action: string) => NOUNS.find((noun) => action.startsWith(`${noun}.`));
const verbOf = (action: string) => {
  const [, verb = ''] = action.split('.');
  return isIn(catalogue.batch.verbs, verb) ? verb : 'edit';
};

/** A record counts once, for the first thing that happened to it: a spool that is added and loaded has been added. */
export function tally(steps: readonly Step[]): readonly Tally[] {
  const named = steps.flatMap((step) => {
    const action = exactAction(step);
    const noun = nounOf(action);
    // A tray's new spool has its printer's id.
    const record = step.id && step.action !== 'printer.addSpool' ? JSON.stringify([noun, step.id]) : step;
    return noun ? { action: `${noun}.${verbOf(action)}`, record, count: step.count } : [];
  });
  const byAction = Map.groupBy(
    distinctBy(named, ({ record }) => record),
    ({ action }) => action,
  );
  return [...byAction].map(([action, all]) => ({ action, count: sumBy(all, 'count') }));
}

/** `added 2 printers and 8 spools and cancelled 1 job`. Empty if the tallies name no records. */
export function formatTallies({ t, number, andList }: Translator, tallies: readonly Tally[]): string {
  const phrases = [...Map.groupBy(tallies, ({ action }) => verbOf(action))].flatMap(([verb, all]) => {
    const things = all.flatMap(({ action, count }) => {
      const noun = nounOf(action);
      return noun ? t(`activity.batch.nouns.${noun}`, { number: number(count), count }) : [];
    });
    return things.length > 0 ? t(`activity.batch.verbs.${verb}`, { things: andList(things) }) : [];
  });
  return andList(phrases);
}
