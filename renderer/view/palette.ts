/** Selects the command palette's results for a query. */
import { ACTION_GROUPS, PAGE_ACTIONS } from '../../shared/contract/actions.ts';
import type { ActionGroup, PageAction } from '../../shared/contract/actions.ts';
import type { Shop } from '../../shared/domain/model.ts';
import type { Words } from '../../shared/words/words.ts';
import { findRecords, LOOSE } from './finder.ts';
import type { Found, FoundKind } from './finder.ts';

export type Offer =
  | Readonly<{ kind: 'actions'; group: ActionGroup | null; actions: readonly PageAction[] }>
  | Readonly<{ kind: 'records'; of: FoundKind; records: readonly Found[] }>;

/** Result limits. The weighing palette lists only spools, so it shows more. */
const RECORDS = 5;
const SPOOLS = 20;
const COMMANDS = 6;
const KINDS: readonly FoundKind[] = ['printer', 'job', 'spool', 'filament'];

/** Returns all actions by group for an empty query, otherwise the matches, best first. */
export function offersFor(words: Words, tables: Shop, text: string): readonly Offer[] {
  if (text.trim() === '')
    return ACTION_GROUPS.map((group): Offer => ({
      kind: 'actions',
      group,
      actions: PAGE_ACTIONS.filter((action) => action.group === group && action.palette),
    })).filter(hasSome);
  const actions: Offer = { kind: 'actions', group: null, actions: actionsFor(words, text) };
  const found = KINDS.map((of) => ({ of, ...findRecords(tables, of, text, RECORDS) })).sort(
    (a, b) => a.rank - b.rank,
  );
  const records = found.map(({ of, found: those }): Offer => ({ kind: 'records', of, records: those }));
  // An id match ranks records above actions.
  const isId = found.some(({ rank }) => rank < LOOSE);
  return (isId ? [...records, actions] : [actions, ...records]).filter(hasSome);
}

/** Returns the results of the weighing palette. */
export function spoolsFor(tables: Shop, text: string): readonly Offer[] {
  const { found } = findRecords(tables, 'spool', text, SPOOLS);
  const offer: Offer = { kind: 'records', of: 'spool', records: found };
  return [offer].filter(hasSome);
}

const hasSome = (offer: Offer) => (offer.kind === 'actions' ? offer.actions : offer.records).length > 0;

function actionsFor({ t, locale }: Words, text: string): readonly PageAction[] {
  const wanted = text.trim().toLocaleLowerCase(locale).split(/\s+/);
  return PAGE_ACTIONS.filter(({ id, group, palette }) => {
    const name = `${t(`actions.names.${id}`)} ${t(`actions.groups.${group}`)}`.toLocaleLowerCase(locale);
    return palette && wanted.every((word) => name.includes(word));
  }).slice(0, COMMANDS);
}

/** Returns a record's route, and the screen whose search should be set to its id. */
export function placeOfRecord({ kind, id }: Found): Readonly<{
  address: string;
  search: 'filament' | 'jobs' | null;
}> {
  switch (kind) {
    case 'printer':
      return { address: `#/printers/${encodeURIComponent(id)}`, search: null };
    case 'spool':
    case 'filament':
      return { address: '#/filament', search: 'filament' };
    case 'job':
      return { address: '#/jobs', search: 'jobs' };
  }
}
