import { expect, it } from 'vitest';
import { platesOf } from '#shared/domain/parts/plates.ts';
import { connect } from '#shared/domain/testing/connected.ts';
import { file, fileId, fileRecord, plate } from '#shared/domain/testing/files.ts';
import { part, partOfFiles, plateFile } from '#shared/domain/testing/parts.ts';
import { makeRecord } from '#shared/domain/testing/records.ts';
import { printer, ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import {
  describeHolders,
  type FileFilter,
  findParts,
  foldersOf,
  historyOf,
  modelsFor,
  openFolder,
  rowsOf,
} from './selectors.ts';

const tableOf = <R extends { id: string }>(...records: R[]) =>
  new Map(records.map((record) => [record.id, record]));

it('lists each part once, and finds it by any of its files', () => {
  const shop = new ShopFixture()
    .do(...part('clip 2', { name: 'old_name' }, { model: 'K1C', material: 'PETG' }))
    .advance(1)
    .do(plateFile('Box', { model: 'A1' }))
    .advance(1)
    .do(
      plateFile('clip_10', { model: 'XL5' }),
      { type: 'file.edit', id: fileId('clip 2-K1C'), folder: 'Cables', tags: ['Acme'] },
      { type: 'file.edit', id: fileId('Box'), tags: ['Acme West'] },
    );
  const find = (filter: Partial<FileFilter>) =>
    findParts(rowsOf(shop), {
      search: '',
      folder: null,
      tag: null,
      order: { column: 'added', descending: true },
      ...filter,
    }).map(({ name }) => name);
  expect(find({})).toEqual(['clip 10', 'Box', 'clip 2']);
  expect(find({ order: { column: 'name', descending: false } })).toEqual(['Box', 'clip 2', 'clip 10']);
  expect(find({ order: { column: 'printer', descending: false } })).toEqual(['Box', 'clip 2', 'clip 10']);
  expect(find({ search: 'pla CLIP xl' })).toEqual(['clip 10']);
  expect(find({ search: 'old_name petg k1c cables' })).toEqual(['clip 2']);
  expect(find({ search: 'acme' })).toEqual(['Box', 'clip 2']);
  expect(find({ tag: 'Acme' })).toEqual(['clip 2']);
  expect(find({ folder: 'Cables' })).toEqual(['clip 2']);
  expect(find({ folder: '' })).toEqual(['clip 10', 'Box', 'clip 2']);
});

it.each([
  ['nothing', {}, []],
  ['its format', { format: 'bgcode' as const }, ['format']],
  ['its nozzle', { nozzleUm: 800 }, ['nozzle']],
  ['nothing if one printer has its nozzle', { nozzleUm: 600 }, []],
  [
    'its size',
    { plates: [plate({ requiredVolume: { widthMm: 9, depthMm: 9, heightMm: 300 } })] },
    ['volume'],
  ],
])("keeps a plate from its model's printers for %s", (_, fields, codes) => {
  const shop = new ShopFixture().do(
    printer('P1', { model: 'MK4S', nozzlesUm: [400], heightMm: 220 }),
    printer('P2', { model: 'MK4S', nozzlesUm: [600], heightMm: 220 }),
    printer('P3', { model: 'MINI' }),
    connect('P1'),
    connect('P2'),
    file('clip', { printerModel: 'MK4S', ...fields }),
    partOfFiles('clip', 'clip'),
  );
  const models = platesOf(shop, shop.parts.get('clip')).flatMap((sliced) => modelsFor(shop.printers, sliced));
  expect(models).toMatchObject([{ name: 'MK4S', blockers: codes.map((code) => ({ code })) }]);
});

it('lists folders, and leaves one that has lost its last file', () => {
  const loose = fileRecord('c');
  const files = tableOf(fileRecord('a', { folder: 'Zed' }), fileRecord('b', { folder: 'acme' }), loose);
  expect([...foldersOf(files).keys()]).toEqual(['', 'acme', 'Zed']);
  expect(['Zed', 'Gone', ''].map((name) => openFolder(files, name))).toEqual(['Zed', null, '']);
  expect(openFolder(tableOf(loose), '')).toBeNull();
});

it.each([
  [['a', 'b', 'removed'], 'On 2 computers'],
  [['a', 'removed'], 'On this computer only'],
  [['b'], 'On Workshop only'],
  [['removed'], 'No copy left. Add the file again.'],
])('describes the holders %j', (holders, text) => {
  const members = [
    { id: 'a', name: 'Office', self: true },
    { id: 'b', name: 'Workshop', self: false },
  ];
  expect(describeHolders(ENGLISH, holders, members).text).toBe(text);
});

it('lists current and archived jobs once each, open ones first', () => {
  const job = (id: string, completedAt: number | null, part = 'f') =>
    makeRecord('jobs', { id, file: 'a.gcode', weightMg: 1, createdAt: 0, completedAt, part });
  const current = tableOf(job('J-3', 30), job('J-2', null), job('J-4', 40, 'other'));
  const history = historyOf('f', current, [job('J-2', 20), job('J-1', 10)]);
  expect(history.map(({ id }) => id)).toEqual(['J-2', 'J-3', 'J-1']);
});
