/** Retrying an import with the same key applies it once and returns the original result. */
import { describe, expect, it, vi } from 'vitest';
import type { CommandInput } from '#shared/domain/commands.ts';
import { dumpRecords } from '../../test/support/http.ts';
import { shareServer } from '../../test/support/shared-server.ts';
import { UnknownOutcome } from '../../api/workstation-interface.ts';

const served = await shareServer();

type Row = { line?: number; path?: string; id: string };
type Body = {
  code?: string;
  detail?: string;
  applied: boolean;
  counts: Record<string, number>;
  creates: Row[];
  changes: Row[];
};
async function importFile(kind: string, body: string, key: string): Promise<{ status: number; body: Body }> {
  const response = await fetch(`${served.url}/api/v2/import/${kind}`, {
    method: 'POST',
    headers: { 'content-type': 'text/csv', 'idempotency-key': key },
    body,
  });
  return { status: response.status, body: (await response.json()) as Body };
}
const run = (...commands: CommandInput[]) =>
  Promise.all(commands.map((command) => served.solo.execute(command)));

const PRODUCT: CommandInput = { type: 'filament.create', id: 'F1', material: 'PLA', colour: 'Red' };
const spool = (id?: string): CommandInput => ({
  type: 'spool.create',
  filament: { id: 'F1' },
  totalMg: 1_000,
  remainingMg: 1_000,
  ...(id === undefined ? {} : { id }),
});
const SPOOLS =
  'ID,Filament,Total,Remaining,Note,Invoice\n,F1,1000,,a\nX1,F1,1000,,\nX2,F1,,,seen\n,F1,1000,,b\n';

describe('same file and key', () => {
  it('imports once and reports the IDs actually assigned', async () => {
    await run(PRODUCT, spool('X2'));
    const first = await importFile('spools', SPOOLS, 'same-key-1');
    expect(first).toMatchObject({ status: 200, body: { applied: true, counts: { creates: 3, changes: 1 } } });
    expect(first.body.creates).toEqual([
      { line: 3, id: 'X1' },
      { line: 2, id: 'S-0001' },
      { line: 5, id: 'S-0002' },
    ]);
    // Later changes must not affect the result.
    await run(spool(), { type: 'spool.edit', id: 'X2', note: 'changed by hand' });
    const before = dumpRecords(served);
    expect(first.body).toMatchObject({ kind: 'spools', ignored: ['Invoice'] });
    const retried = await importFile('spools', SPOOLS, 'same-key-1');
    expect(dumpRecords(served)).toBe(before);
    expect(retried).toMatchObject({ status: 200, body: { kind: 'spools', ignored: ['Invoice'] } });
    expect(retried.body.counts).toEqual(first.body.counts);
    expect(retried.body.changes).toEqual([{ line: 4, id: 'X2' }]);
    const byLine = (rows: Row[]) => rows.toSorted((a, b) => (a.line ?? 0) - (b.line ?? 0));
    expect(byLine(retried.body.creates)).toEqual(byLine(first.body.creates));
  });

  it('returns the same result after the imported record is edited', async () => {
    await run(PRODUCT);
    const first = await importFile('spools', 'Filament,Total\nF1,1000\n', 'same-key-8');
    expect(first.body.creates).toEqual([{ line: 2, id: 'S-0001' }]);
    await run({ type: 'spool.edit', id: 'S-0001', note: 'opened' });
    expect((await importFile('spools', 'Filament,Total\nF1,1000\n', 'same-key-8')).body).toEqual(first.body);
    const named = await importFile('spools', 'ID,Filament,Total\nX1,F1,1000\n', 'same-key-9');
    await run({ type: 'spool.edit', id: 'X1', note: 'opened' });
    expect((await importFile('spools', 'ID,Filament,Total\nX1,F1,1000\n', 'same-key-9')).body).toEqual(
      named.body,
    );
  });

  it('returns the same result even if the imported products would now conflict', async () => {
    const csv = 'Maker,Material,Colour\na,PLA,Red\nb,PLA,Blue\n';
    const first = await importFile('filament', csv, 'same-key-2');
    expect(first.body.creates.map(({ id }) => id)).toEqual(['F-0001', 'F-0002']);
    expect((await importFile('filament', csv, 'same-key-2')).body.creates).toEqual(first.body.creates);
    expect(await importFile('filament', csv, 'another-key')).toMatchObject({
      status: 422,
      body: { code: 'importErrors' },
    });
  });

  it('returns the same result for a Spoolman file', async () => {
    const filament = { id: 3, name: 'Orange', material: 'PETG', diameter: 1.75, vendor: { name: 'P' } };
    const file = JSON.stringify([{ id: 7, remaining_weight: 800, initial_weight: 1000, filament }]);
    const first = await importFile('spoolman', file, 'same-key-3');
    const retried = await importFile('spoolman', file, 'same-key-3');
    expect(retried.body.counts).toEqual(first.body.counts);
    expect(new Set(retried.body.creates.map(({ id }) => id))).toEqual(new Set(['F-SM-3', 'S-SM-7']));
  });

  it('reports individual IDs for identical spools created by one command', async () => {
    await run(PRODUCT);
    const rows = ',F1,1000\n'.repeat(1_200);
    const first = await importFile('spools', `ID,Filament,Total\n${rows}`, 'same-key-4');
    expect(first.body).toMatchObject({ applied: true, counts: { creates: 1_200 } });
    expect(served.solo.shop.spools.size).toBe(1_200);
    expect(served.solo.shop.archive.activity.length).toBe(1 + 3);
    expect(new Set(first.body.creates.map(({ id }) => id)).size).toBe(500);
    expect((await importFile('spools', `ID,Filament,Total\n${rows}`, 'same-key-4')).body).toEqual(first.body);
  });

  it('imports once when retried after an unknown outcome', async () => {
    await run(PRODUCT);
    served.solo.failNext(new UnknownOutcome('it is not known'));
    expect((await importFile('spools', SPOOLS.replace(/^X2.*\n/m, ''), 'same-key-5')).status).toBe(504);
    expect((await importFile('spools', SPOOLS.replace(/^X2.*\n/m, ''), 'same-key-5')).status).toBe(200);
    expect((await importFile('spools', SPOOLS.replace(/^X2.*\n/m, ''), 'same-key-5')).status).toBe(200);
    expect(served.solo.shop.spools.size).toBe(3);
  });

  it('imports once for concurrent requests and responds to both', async () => {
    await run(PRODUCT);
    const sent = ['F1,1\n', 'F1,1\n'].map((row) =>
      importFile('spools', `Filament,Total\n${row}`, 'same-key-6'),
    );
    for (const { status, body } of await Promise.all(sent))
      expect([status, body.creates.map(({ id }) => id)]).toEqual([200, ['S-0001']]);
    expect(served.solo.shop.spools.size).toBe(1);
  });
});

it('rejects a different file with the same key', async () => {
  await importFile('printers', 'ID,Maker,Model\nP1,a,b\n', 'used-key-1');
  const other = await importFile('printers', 'ID,Maker,Model\nP2,a,b\n', 'used-key-1');
  expect(other).toMatchObject({ status: 422, body: { code: 'keyReused' } });
  expect(served.solo.shop.printers.size).toBe(1);
});

describe('concurrent changes during planning', () => {
  /** Runs the commands just before the import's first attempt. */
  function interleave(...commands: CommandInput[]): void {
    const execute = served.solo.execute.bind(served.solo);
    vi.spyOn(served.solo, 'execute').mockImplementationOnce(async (command, options) => {
      for (const next of commands) await execute(next);
      return execute(command, options);
    });
  }

  it('replans if a predicted ID is taken', async () => {
    await run(PRODUCT, { type: 'printer.create', id: 'P1', maker: 'a', model: 'b', slots: 4 });
    interleave(spool());
    // Loading the spool into a slot requires predicting its ID.
    const result = await importFile('spools', 'Filament,Total,Printer\nF1,1000,P1\n', 'moved-key-1');
    expect(result).toMatchObject({ status: 200, body: { creates: [{ line: 2, id: 'S-0002' }] } });
    expect(served.solo.shop.printers.get('P1')?.loaded).toEqual(['S-0002']);
  });

  it('turns a create into an edit if the record now exists', async () => {
    interleave({ type: 'printer.create', id: 'P1', maker: 'a', model: 'other' });
    const result = await importFile('printers', 'ID,Maker,Model\nP1,a,b\n', 'moved-key-2');
    expect(result).toMatchObject({ status: 200, body: { counts: { creates: 0, changes: 1 } } });
    expect(served.solo.shop.printers.get('P1')?.model).toBe('b');
  });

  it('gives up after repeated conflicts without importing anything', async () => {
    let n = 0;
    const execute = served.solo.execute.bind(served.solo);
    vi.spyOn(served.solo, 'execute').mockImplementation(async (command, options) => {
      // Take the predicted ID on every attempt.
      await execute(spool());
      n += 1;
      return execute(command, options);
    });
    await run(PRODUCT, { type: 'printer.create', id: 'P1', maker: 'a', model: 'b', slots: 4 });
    n = 0;
    const refused = await importFile('spools', 'Filament,Total,Printer\nF1,1000,P1\n', 'moved-key-4');
    expect([refused.status, refused.body.code, n]).toEqual([409, 'inBatch', 3]);
    expect(served.solo.shop.printers.get('P1')?.loaded).toEqual([]);
    vi.restoreAllMocks();
    expect(await importFile('spools', 'Filament,Total,Printer\nF1,1000,P1\n', 'moved-key-4')).toEqual(
      refused,
    );
  });

  it('reports rows that have become invalid by line', async () => {
    await run(PRODUCT, spool('X1'));
    interleave({ type: 'spool.retire', id: 'X1' });
    const refused = await importFile('spools', 'ID,Remaining\nX1,0.5\n', 'moved-key-3');
    expect(refused).toMatchObject({ status: 422, body: { code: 'importErrors' } });
    expect(JSON.stringify(refused.body)).toMatch(/line 2.*retired/);
  });
});

describe('column mapping', () => {
  const csv = 'Stuff,Shade,Have (kg),Total,Packs,Since\nASA,Teal,0.4,$60,2,4/3/27\n';
  const path =
    'auto?map=Stuff=material&map=shade=Color&map=Have (kg)=totalMg&map=Total=&map=Packs=Quantity&map=Since=Opened';

  it('applies the options and treats them as part of the request', async () => {
    const first = await importFile(`${path}&dateOrder=mdy`, csv, 'mapped-key');
    expect(first.body).toMatchObject({ kind: 'spools', ignored: ['Total'], counts: { creates: 2 } });
    expect(served.solo.shop.spools.get('S-0002')).toMatchObject({
      remainingMg: 400_000,
      openedAt: Date.UTC(2027, 3, 3),
    });
    expect(await importFile(`${path}&dateOrder=mdy`, csv, 'mapped-key')).toEqual(first);
    expect((await importFile(`${path}&dateOrder=dmy`, csv, 'mapped-key')).body.detail).toMatch(
      /Idempotency-Key/,
    );
  });

  it.each([
    ['Bin=location', 422, 'has no column “Bin”'],
    ['Since=reservedMg', 422, 'cannot be imported as “reservedMg”'],
    ['Since', 400, 'HEADER=FIELD'],
  ])('rejects map=%s', async (map, status, message) => {
    const response = await importFile(`spools?map=${map}`, csv, 'mapped-key');
    expect([response.status, JSON.stringify(response.body)]).toEqual([
      status,
      expect.stringContaining(message),
    ]);
  });
});
