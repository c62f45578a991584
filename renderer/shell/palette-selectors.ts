/** Selects the command palette's results for a query. */
import { ACTION_GROUPS, type ActionGroup, PAGE_ACTIONS, type PageAction } from '#shared/contract/actions.ts';
import type { Shop } from '#shared/domain/model.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { findRecords, type RecordKind, type RecordMatch, WEAK_MATCH_RANK } from './record-search.ts';

export type PaletteSection =
  | Readonly<{ kind: 'actions'; group: ActionGroup | null; actions: readonly PageAction[] }>
  | Readonly<{ kind: 'records'; of: RecordKind; records: readonly RecordMatch[] }>;

/** Result limits. The weighing palette lists only spools, so it shows more. */
const MAX_RECORDS_PER_KIND = 5;
const MAX_SPOOLS = 20;
const MAX_ACTIONS = 6;
const KINDS: readonly RecordKind[] = ['printer', 'part', 'order', 'job', 'spool', 'filament'];

/** Returns all actions by group for an empty query, otherwise the matches, best first. */
export function searchPalette(
  translator: Translator,
  tables: Shop,
  text: string,
  offered: readonly PageAction[] = PAGE_ACTIONS,
): readonly PaletteSection[] {
  if (text.trim() === '')
    return ACTION_GROUPS.map((group): PaletteSection => ({
      kind: 'actions',
      group,
      actions: offered.filter((action) => action.group === group && action.palette),
    })).filter(hasItems);
  const actions: PaletteSection = {
    kind: 'actions',
    group: null,
    actions: actionsFor(translator, text, offered),
  };
  const found = KINDS.map((of) => ({ of, ...findRecords(tables, of, text, MAX_RECORDS_PER_KIND) })).sort(
    (a, b) => a.rank - b.rank,
  );
  const records = found.map(({ of, found: matches }): PaletteSection => ({
    kind: 'records',
    of,
    records: matches,
  }));
  // An id match ranks records above actions.
  const isId = found.some(({ rank }) => rank < WEAK_MATCH_RANK);
  return (isId ? [...records, actions] : [actions, ...records]).filter(hasItems);
}

/** Returns the results of the weighing palette. */
export function searchSpools(tables: Shop, text: string): readonly PaletteSection[] {
  const { found } = findRecords(tables, 'spool', text, MAX_SPOOLS);
  const section: PaletteSection = { kind: 'records', of: 'spool', records: found };
  return [section].filter(hasItems);
}

const hasItems = (section: PaletteSection) =>
  (section.kind === 'actions' ? section.actions : section.records).length > 0;

function actionsFor(
  { t, locale }: Translator,
  text: string,
  offered: readonly PageAction[],
): readonly PageAction[] {
  const terms = text.trim().toLocaleLowerCase(locale).split(/\s+/);
  return offered
    .filter(({ id, group, palette }) => {
      const name = `${t(`actions.names.${id}`)} ${t(`actions.groups.${group}`)}`.toLocaleLowerCase(locale);
      return palette && terms.every((word) => name.includes(word));
    })
    .slice(0, MAX_ACTIONS);
}

/** Returns a record's route, and the screen whose search should be set to its id. */
export function getRecordRoute({ kind, id }: Omit<RecordMatch, 'name'>): Readonly<{
  address: string;
  search: 'filament' | null;
}> {
  switch (kind) {
    case 'printer':
      return { address: `#/printers/${encodeURIComponent(id)}`, search: null };
    case 'spool':
    case 'filament':
      return { address: '#/filament', search: 'filament' };
    case 'part':
      return { address: `#/files/${encodeURIComponent(id)}`, search: null };
    case 'order':
      return { address: `#/orders/${encodeURIComponent(id)}`, search: null };
    case 'job':
      return { address: `#/jobs/${encodeURIComponent(id)}`, search: null };
  }
}
