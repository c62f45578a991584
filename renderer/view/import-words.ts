/** Formats import plans and results. */
import { flawWords } from '../../shared/contract/file-flaws.ts';
import { type FileNote, type FilePlace, isSheet, type Planned } from '../../shared/contract/files.ts';
import { sentence } from '../../shared/contract/words.ts';
import type { SingleInput } from '../../shared/domain/commands.ts';
import type { Outcome } from '../store/commander.ts';
import { fieldName } from './field-words.ts';
import type { Words } from '../../shared/words/words.ts';

/** `Line 3, Hex`; `spools[2].price`; empty for the file as a whole. */
export function placeWords({ t }: Words, { line, column, path }: FilePlace): string {
  if (line === undefined) return path ?? '';
  if (column === undefined || column === null) return t('imports.place.line', { line });
  return /^\d+$/.test(String(column))
    ? t('imports.place.character', { line, character: column })
    : t('imports.place.column', { line, column });
}

/** Translates an issue, falling back to the workstation's English message if it has no code. */
export const noteWords = (words: Words, { message, why }: FileNote): string =>
  why === undefined ? message : flawWords(words, why);

/** Returns the file-level error if it is the only error. */
export function wholeOf(words: Words, { errors }: Planned): string | null {
  const [only, ...others] = errors;
  if (only === undefined || others.length > 0 || placeWords(words, only) !== '') return null;
  return noteWords(words, only);
}

export function notBroughtIn(
  words: Words,
  outcome: Exclude<Outcome, { kind: 'accepted' | 'unknown' }>,
): string {
  const { t } = words;
  switch (outcome.kind) {
    case 'refused':
      return t('imports.shopChanged', { why: sentence(words, outcome.refusal) });
    case 'unavailable':
      return t('imports.unavailable');
    case 'failed':
      return t('imports.failed', {
        message: outcome.internal === true ? t('imports.whyNot.internal') : outcome.message,
      });
  }
}

/** `3 printers`: records of the kind that the file holds. */
function counted({ t }: Words, { kind }: Planned, count: number): string {
  const what = kind !== null && isSheet(kind) ? kind : 'records';
  return t(`imports.counted.${what}`, { count });
}

/** Summarises the plan, or why nothing would be imported. */
export function planWords(words: Words, planned: Planned): string {
  const { t } = words;
  const { counts, commands } = planned;
  const { creates, changes, same, errors } = counts;
  const whole = wholeOf(words, planned);
  if (whole !== null) return whole;
  if (errors > 0) return t('imports.errors', { count: errors });
  if (commands.length === 0 && planned.leftOut !== undefined) return withRest(words, planned, '');
  if (commands.length === 0)
    return same === 0
      ? t('imports.nothing')
      : t('imports.allHere', { counted: counted(words, planned, same) });
  const part = (what: 'add' | 'change' | 'stay', count: number) =>
    count > 0 ? [t(`imports.would.${what}`, { count, counted: counted(words, planned, count) })] : [];
  const parts = [...part('add', creates), ...part('change', changes), ...part('stay', same)];
  return withRest(words, planned, t('imports.would.sentence', { parts: parts.join(', ') }));
}

/** Appends the numbers of deferred and skipped records. */
function withRest({ t }: Words, { left, leftOut }: Planned, said: string): string {
  const later = left === undefined ? '' : t('imports.left', { count: left });
  return joined(said, later, leftOut === undefined ? '' : t('imports.leftOut', { count: leftOut }));
}

/** Summarises a completed import. */
export function doneWords(words: Words, planned: Planned): string {
  const { t } = words;
  const part = (what: 'added' | 'changed', count: number) =>
    count > 0 ? [t(`imports.did.${what}`, { counted: counted(words, planned, count) })] : [];
  const parts = [...part('added', planned.counts.creates), ...part('changed', planned.counts.changes)];
  return withRest(words, planned, t('imports.did.sentence', { parts: parts.join(', ') }));
}

export type RowWords = Readonly<{ where: string; id: string; isNew: boolean; words: string }>;

/** Returns a row for each record to be created or updated, in file order. */
export function rowsOf(words: Words, { creates, changes, commands }: Planned): readonly RowWords[] {
  const about = new Map<string, SingleInput[]>();
  /** Create commands without an explicit id, in row order. */
  const unnamed: SingleInput[] = [];
  for (const command of commands) {
    const id = 'id' in command ? command.id : undefined;
    if (typeof id === 'string') about.set(id, [...(about.get(id) ?? []), command]);
    else if (command.type.endsWith('.create'))
      unnamed.push(...Array<SingleInput>(countOf(command)).fill(command));
  }
  const rows = [
    ...creates.map((row) => ({ row, isNew: true })),
    ...changes.map((row) => ({ row, isNew: false })),
  ].map(({ row, isNew }) => {
    const own = about.get(row.id) ?? (isNew ? unnamed.splice(0, 1) : []);
    return {
      line: row.line ?? 0,
      where: placeWords(words, row),
      id: row.id,
      isNew,
      words: wordsOf(words, own, isNew),
    };
  });
  return rows.sort((one, other) => one.line - other.line);
}

/** The number of rows a command covers. Identical spools share one command. */
const countOf = (command: SingleInput) => (command.type === 'spool.create' ? (command.count ?? 1) : 1);

/** Message keys for changes other than edits. */
const DEEDS = {
  'spool.weigh': 'left',
  'spool.move': 'place',
  'spool.retire': 'retired',
  'spool.restore': 'backInUse',
  'filament.retire': 'retired',
  'filament.restore': 'backInUse',
  'printer.retire': 'retired',
  'printer.restore': 'backInUse',
  'printer.maintain': 'maintenance',
  'job.hold': 'onHold',
} as const;

const hasDeed = (type: string): type is keyof typeof DEEDS => Object.hasOwn(DEEDS, type);

function wordsOf(words: Words, commands: readonly SingleInput[], isNew: boolean): string {
  if (isNew) return commands.map((command) => nameOf(words, command)).find((name) => name !== '') ?? '';
  const deeds = commands.flatMap(({ type, ...fields }) => {
    if (hasDeed(type)) return [words.t(`imports.deeds.${DEEDS[type]}`)];
    if (!type.endsWith('.edit')) return [];
    return Object.keys(fields)
      .filter((field) => field !== 'id')
      .map((field) => fieldName(words, field));
  });
  return [...new Set(deeds)].join(', ');
}

const joined = (...parts: readonly (string | null | undefined)[]) =>
  parts.filter((part) => part !== undefined && part !== null && part !== '').join(' ');

/** Describes a new record in enough detail to spot a mistake. */
function nameOf({ t, number, grams }: Words, command: SingleInput): string {
  switch (command.type) {
    case 'printer.create': {
      const { maker, model, nozzlesUm = [], materials = [] } = command;
      const nozzles = nozzlesUm.map((um) => number(um / 1_000)).join(', ');
      return told(
        joined(maker, model),
        nozzles === '' ? '' : t('fields.mm', { numbers: nozzles }),
        materials.join(', '),
      );
    }
    case 'filament.create':
      return joined(command.maker, command.material, command.colour);
    case 'spool.create': {
      const { filament, totalMg, remainingMg, location } = command;
      const amount = t('imports.amount', { left: grams(remainingMg), total: grams(totalMg) });
      if ('id' in filament) return told(t('imports.ofFilament', { filament: filament.id }), amount, location);
      const { maker, material, colour } = filament.product;
      return told(joined(maker, material, colour), amount, location);
    }
    case 'job.create':
      return told(command.file, `${number(command.copies ?? 1)} × ${grams(command.weightMg)}`);
    default:
      return '';
  }
}

const told = (...parts: readonly (string | undefined)[]) =>
  parts.filter((part) => part !== undefined && part !== '').join(' · ');
