import { describe, expect, it } from 'vitest';
import { PAGE_ACTIONS } from '#shared/contract/actions.ts';
import { ShopTables } from '#shared/domain/state/tables.ts';
import { createTranslator, ENGLISH } from '#shared/i18n/translator.ts';
import { aPrinter, aSpool } from '../test/support/records.ts';
import { searchPalette, getRecordRoute, searchSpools } from './palette-selectors.ts';

const empty = new ShopTables();
const tables = Object.assign(Object.create(empty) as ShopTables, {
  printers: new Map([
    ['MK4S-1', aPrinter({ id: 'MK4S-1', maker: 'Prusa', model: 'MK4S', note: 'new nozzle' })],
  ]),
  filaments: new Map(),
  spools: new Map([['S-1', aSpool({ id: 'S-1' })]]),
  jobs: new Map(),
});

const resultIds = (text: string, translator = ENGLISH) =>
  searchPalette(translator, tables, text).map((section) =>
    section.kind === 'actions' ? section.actions.map(({ id }) => id) : section.records.map(({ id }) => id),
  );

describe('the palette', () => {
  it('lists every action for an empty query', () => {
    expect(resultIds('').flat().sort()).toEqual(PAGE_ACTIONS.map(({ id }) => id).sort());
  });

  it('matches actions by their localised names, ahead of records', () => {
    expect(resultIds('new')).toEqual([['newJob', 'newOrder'], ['MK4S-1']]);
    expect(resultIds('etsy')).toEqual([['importFromStore']]);
    expect(resultIds('dark theme')).toEqual([['themeDark']]);
    expect(resultIds('wiegen', createTranslator({ language: 'de', locale: 'de' }))).toEqual([['weighSpool']]);
  });

  it('lists a record first if its id is typed', () => {
    expect(resultIds('s')[0]).toEqual(['S-1']);
    expect(resultIds('mk4')).toEqual([['MK4S-1']]);
  });

  it('lists nothing if there is no match', () => {
    expect(resultIds('qqq')).toEqual([]);
  });

  it('lists only spools when weighing', () => {
    expect(searchSpools(tables, '')).toMatchObject([{ of: 'spool', records: [{ id: 'S-1' }] }]);
    expect(searchSpools(tables, 'MK4')).toEqual([]);
  });

  it('routes printers to their escaped URL and other records to their screen', () => {
    expect(getRecordRoute({ kind: 'printer', id: 'A/B #1', description: '' })).toEqual({
      address: '#/printers/A%2FB%20%231',
      search: null,
    });
    expect(getRecordRoute({ kind: 'spool', id: 'S-1', description: '' })).toEqual({
      address: '#/filament',
      search: 'filament',
    });
  });
});
