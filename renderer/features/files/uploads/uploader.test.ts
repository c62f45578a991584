import { describe, expect, it, vi } from 'vitest';
import { createStore } from 'zustand';
import type { CommandInput } from '#shared/domain/commands.ts';
import { newRecord } from '#shared/domain/fields.ts';
import { printerFields } from '#shared/domain/printers/schema.ts';
import type { Shop } from '#shared/domain/model.ts';
import { ShopTables } from '#shared/domain/state/tables.ts';
import { file, fileId, fileRecord, model, plate } from '#shared/domain/testing/files.ts';
import { CLIP, ModelShop } from '#shared/domain/testing/slicing.ts';
import { withChanges } from '../../../store/replica/tables.ts';
import type { LibraryClient } from '../library-client.ts';
import { createUploader } from './uploader.ts';
import type { Upload } from './upload.ts';
import type { UploadTarget } from './upload-target.ts';
import { partsOfFile } from '../parts.ts';
import { mixedFile, MixedShop } from '#shared/domain/testing/mixed.ts';
import { tagOrder, TagShop } from '#shared/domain/testing/personalised.ts';
import type { ShopFixture } from '#shared/domain/testing/shop-fixture.ts';

/** A file called `slow` uploads until it is cancelled. Records arrive after the reply, as they can over HTTP. */
function setup(accepts = true) {
  const replica = createStore<{ tables: Shop }>(() => ({ tables: new ShopTables() }));
  const upload = vi.fn<LibraryClient['upload']>(async ({ name }, { signal }) => {
    if (name === 'slow') await new Promise((resolve) => signal.addEventListener('abort', resolve));
    const change = { table: 'files', id: fileId(name), entity: fileRecord(name) } as const;
    setTimeout(() => replica.setState(({ tables }) => ({ tables: withChanges(tables, [change]) })));
    return { ok: true, id: change.id };
  });
  const run = vi.fn((_command: CommandInput) => Promise.resolve(accepts));
  return { ...createUploader({ upload, replica, run, allows: () => true }), upload, run, replica };
}
const files = (...names: string[]) => names.map((name) => new File(['G28'], name));
const states = (uploads: readonly Upload[]) => uploads.map(({ status }) => status.state);
const job = (name: string) => ({ type: 'job.create', fileId: fileId(name), plateIndex: 1 });

it('queues each drop with one command', async () => {
  const { add, run } = setup();
  await Promise.all([add(files('a', 'b'), 'queue'), add(files('c'), 'queue')]);
  expect(run.mock.calls).toEqual([[{ type: 'batch', commands: [job('a'), job('b')] }], [job('c')]]);
});

it('queues a drop on a printer for that printer, and the next drop for any', async () => {
  const { add, run } = setup();
  await Promise.all([add(files('a'), { printer: 'XL-1' }), add(files('b'), 'queue')]);
  expect(run.mock.calls).toEqual([[{ ...job('a'), printer: 'XL-1' }], [job('b')]]);
});

it('creates no job for a cancelled file, even if it reached the library', async () => {
  const { add, remove, store, upload, run } = setup();
  const done = add(files('a', 'slow', 'b', 'c'), 'queue');
  await vi.waitFor(() => expect(upload).toHaveBeenCalledTimes(2));
  for (const { key } of store.getState().uploads.slice(0, 3)) remove(key);
  expect(states(await done)).toEqual(['queued']);
  expect(upload.mock.calls.map(([{ name }]) => name)).toEqual(['a', 'slow', 'c']);
  expect(run.mock.calls).toEqual([[job('c')]]);
});

it('lists the files of a ZIP in its place, and queues them together', async () => {
  const { add, run, upload } = setup();
  await add(files('a', 'b'), 'library');
  const zip = {
    files: [fileId('a'), fileId('b')],
    skipped: [{ name: 'drawing.pdf', code: 'unsupportedFile' as const }],
  };
  upload.mockResolvedValueOnce({ ok: true, id: fileId('a'), zip });
  const uploads = await add(files('request.zip'), 'queue');
  expect(states(uploads)).toEqual(['queued', 'queued', 'skipped']);
  expect(uploads[2]?.file.name).toBe('drawing.pdf');
  expect(run.mock.calls).toEqual([[{ type: 'batch', commands: [job('a'), job('b')] }]]);
});

it("claims no job for a line's file, which may still have to be sliced", async () => {
  const line = { order: 'O', line: 1 };
  expect(states(await setup().add(files('a'), line))).toEqual(['filled']);
  expect(states(await setup(false).add(files('a'), line))).toEqual(['notQueued']);
});

it('does not claim a job that was refused', async () => {
  expect(states(await setup(false).add(files('a'), 'queue'))).toEqual(['notQueued']);
});

it('says when the library already has a file', async () => {
  const { add, run } = setup();
  expect(states(await add(files('a', 'a'), 'library'))).toEqual(['added', 'known']);
  expect(run).not.toHaveBeenCalled();
});

it('puts new files into a folder, and leaves known ones where they are', async () => {
  const { add, run } = setup();
  await add(files('a'), 'library');
  await add(files('a', 'b'), 'library', 'Acme');
  expect(run.mock.calls).toEqual([[{ type: 'file.edit', id: fileId('b'), folder: 'Acme' }]]);
});

it('never gives a printer the model that a file is sliced for', async () => {
  const { add, replica, run } = setup();
  const entity = newRecord(printerFields, { id: 'P', maker: 'Klipper', model: 'Unknown', createdAt: 0 });
  replica.setState(({ tables }) => ({
    tables: withChanges(tables, [{ table: 'printers', id: 'P', entity }]),
  }));
  await add(files('a'), 'queue');
  expect(run.mock.calls).toMatchObject([[{ type: 'job.create' }]]);
});

describe('with a model', () => {
  const DRAWING = { id: fileId('drawing.pdf'), name: 'drawing.pdf' };
  const zip = { files: [CLIP], repeats: [CLIP, CLIP, CLIP], attachments: [DRAWING], skipped: [] };

  /** The shop has the files already, and has an order of the model. */
  function setupModel(allows = true) {
    const shop = new ModelShop().do(file('clip.gcode'), model('hook.stl'), file('hook.gcode'), {
      type: 'order.create',
      customer: 'Ada',
      lines: [{ fileId: CLIP, quantity: 2 }],
    });
    const run = vi.fn((_command: CommandInput) => Promise.resolve(true));
    const { add, questionFor } = createUploader({
      upload: ({ name }, { attach }) =>
        Promise.resolve(attach === 'rest' ? { ok: true, id: CLIP, zip } : { ok: true, id: fileId(name) }),
      replica: createStore<{ tables: Shop }>(() => ({ tables: shop })),
      run,
      allows: () => allows,
    });
    const partOf = (name: string) => partsOfFile(shop.parts, fileId(name))[0]!.id;
    return { add, questionFor, run, partOf };
  }

  it('queues neither a model nor the sliced file that an order waits for', async () => {
    const { add, run } = setupModel();
    const uploads = await add(files('hook.stl', 'clip.gcode', 'hook.gcode'), { printer: 'P' });
    expect(states(uploads)).toEqual(['model', 'offered', 'queued']);
    expect(run.mock.calls).toEqual([[{ ...job('hook.gcode'), printer: 'P' }]]);
  });

  it("orders a submitter's model, and asks them nothing about their sliced file", async () => {
    const { add, run } = setupModel(false);
    await add(files('clip.stl', 'clip.gcode'), { customer: 'Sam' });
    const order = { type: 'order.create', customer: 'Sam', lines: [{ fileId: CLIP, quantity: 1 }] };
    expect(run.mock.calls).toEqual([[{ type: 'batch', commands: [order, job('clip.gcode')] }]]);
  });

  it("orders each copy in a submitter's ZIP, with its drawing", async () => {
    const { add, run } = setupModel(false);
    const uploads = await add(files('request.zip'), { customer: 'Sam' });
    expect(states(uploads)).toEqual(['queued', 'attached']);
    expect(run.mock.calls).toMatchObject([
      [{ lines: [{ fileId: CLIP, quantity: 4 }], attachments: [DRAWING] }],
    ]);
  });

  it('attaches a file to the order that it is dropped on, and keeps one that comes with a model for its form', async () => {
    const { add, run } = setupModel();
    expect(states(await add(files('hook.stl', 'drawing.pdf'), 'queue'))).toEqual(['model', 'attachment']);
    expect(states(await add(files('drawing.pdf'), { addTo: 'O-0001' }))).toEqual(['attached']);
    expect(run.mock.calls).toEqual([[{ type: 'order.edit', id: 'O-0001', attachments: [DRAWING] }]]);
  });

  it('asks what it is to the part that it is dropped on, and changes nothing meanwhile', async () => {
    const { add, questionFor, run, partOf } = setupModel();
    const ask = async (part: string) => questionFor(await add(files('hook.stl'), { part }), { part });
    expect(await ask(partOf('clip.stl'))).toMatchObject({
      yes: [],
      version: { bad: [{ type: 'part.revise' }] },
    });
    expect(await ask(partOf('hook.gcode'))).toMatchObject({
      yes: [{ type: 'part.merge', id: partOf('hook.gcode'), parts: [partOf('hook.stl')] }],
    });
    expect(run).not.toHaveBeenCalled();
  });
});

describe('a sliced file that comes back', () => {
  /** Its upload adds the file to the shop, as the workstation would. */
  function drop(shop: ShopFixture, added: ReturnType<typeof file>, target: UploadTarget = 'queue') {
    const replica = createStore<{ tables: Shop }>(() => ({ tables: shop }));
    const upload = () => Promise.resolve(shop.do(added)).then(() => ({ ok: true, id: added.id }) as const);
    const run = (command: CommandInput) => Promise.resolve(shop.try(command).ok);
    return createUploader({ upload, replica, run, allows: () => true })
      .add(files(added.name), target)
      .then(states);
  }

  it("fills the line whose order's number is in its name", async () => {
    const shop = new TagShop().do(tagOrder('O-0024', 'Emma'));
    shop.do(model('tag.stl'), { type: 'order.fill', id: 'O-0024', line: 1, fileId: fileId('tag.stl') });
    expect(await drop(shop, file('Name Tag_O-0024.gcode.3mf'))).toEqual(['filled']);
    expect(shop.openJobs()).toMatchObject([{ order: 'O-0024' }]);
  });

  it('goes to the orders that its objects are named for, wherever it is dropped, and tells of strays', async () => {
    const shop = new MixedShop().orderModels(['Ann', 'Bob']);
    const objects = ['Ann', 'Bob'].map((id) => ({ name: shop.nameOf(id) }));
    expect(await drop(shop, mixedFile('x', objects), { part: shop.partOf('Ann')?.id ?? '' })).toEqual([
      'returned',
    ]);
    expect(await drop(shop, mixedFile('y', [...objects, { name: 'Cube' }]))).toEqual(['strays']);
    expect(shop.openJobs()).toMatchObject([
      { order: 'Ann', file: 'y' },
      { order: 'Bob', file: 'y' },
    ]);
  });

  it('asks what it makes if it has no names, while several models wait', async () => {
    const shop = new MixedShop().orderModels(['Ann', 'Bob']);
    expect(await drop(shop, file('x', { plates: [plate({ objectCount: null })] }))).toEqual(['unnamed']);
  });
});
