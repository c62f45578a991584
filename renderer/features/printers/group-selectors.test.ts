import { describe, expect, it } from 'vitest';
import { aPrinter, table } from '../../test/support/records.ts';
import { truncateGroups, findPrinters, groupNames, groupPrinters } from './group-selectors.ts';

const printers = table(
  aPrinter({ id: 'C', group: '' }),
  aPrinter({ id: 'A', group: 'Hall 10', print: 'P-0001' }),
  aPrinter({ id: 'B', group: 'Hall 2' }),
  aPrinter({ id: 'D', group: 'Hall 2', retired: true }),
);
const all = { retired: false, group: null, state: null } as const;
const ids = (found: readonly Readonly<{ id: string }>[]) => found.map(({ id }) => id);

describe('printer groups', () => {
  it('are in natural order, with ungrouped printers last', () => {
    expect(groupNames(printers)).toEqual(['Hall 2', 'Hall 10', '']);
    expect(groupNames(table(aPrinter({ id: 'A' }), aPrinter({ id: 'B' })))).toEqual(['']);
  });

  it('contain each printer once and are never empty', () => {
    const groups = groupPrinters(groupNames(printers), findPrinters(printers, { ...all, state: 'free' }));
    expect(groups.map(({ group, ids: found }) => [group, found])).toEqual([
      ['Hall 2', ['B']],
      ['', ['C']],
    ]);
  });

  it('are truncated to a limit that skips collapsed groups', () => {
    const groups = groupPrinters(groupNames(printers), findPrinters(printers, { ...all, retired: true }));
    const rendered = (collapsed: readonly string[], count: number) =>
      truncateGroups(groups, new Set(collapsed), count).map((group) => group.ids);
    expect(rendered([], 3)).toEqual([['B', 'D'], ['A'], []]);
    expect(rendered(['Hall 2'], 1)).toEqual([[], ['A'], []]);
  });
});

describe('findPrinters', () => {
  it('filters by group and state, and includes retired printers on request', () => {
    expect(ids(findPrinters(printers, all))).toEqual(['A', 'B', 'C']);
    expect(ids(findPrinters(printers, { ...all, group: 'Hall 2' }))).toEqual(['B']);
    expect(ids(findPrinters(printers, { ...all, group: '' }))).toEqual(['C']);
    expect(ids(findPrinters(printers, { ...all, state: 'printing' }))).toEqual(['A']);
    expect(ids(findPrinters(printers, { ...all, retired: true, group: 'Hall 2' }))).toEqual(['B', 'D']);
  });

  it('ignores a group that no longer exists', () => {
    expect(findPrinters(printers, { ...all, group: 'Cellar' })).toHaveLength(3);
  });
});
