/** Import and export over REST, including atomicity and dry runs. */
import { describe, expect, it } from 'vitest';
import { FORMAT } from '#shared/contract/format.ts';
import { etsyCsv, PRIVATE, shopifyCsv } from '#shared/transfer/testing/order-files.ts';
import { dumpRecords } from '../../test/support/http.ts';
import { shareServer } from '../../test/support/shared-server.ts';

const served = await shareServer();

let keys = 0;
async function importFile(kind: string, body: string | Uint8Array, query = '', type = 'text/csv') {
  const response = await fetch(`${served.url}/api/v2/import/${kind}${query}`, {
    method: 'POST',
    headers: { 'content-type': type, 'idempotency-key': `import-${++keys}`, operator: 'Ada' },
    body: body as BodyInit,
  });
  return { status: response.status, body: (await response.json()) as Record<string, never> };
}
const getText = async (path: string) => (await fetch(`${served.url}/api/v2/${path}`)).text();

const PRINTERS = 'ID;Maker;Model;Nozzles (mm)\nP1;Prusa;MK4S;0,4\nP2;Voron;2.4;0,4; 0,6\n';

describe('CSV import', () => {
  it('previews, imports, records the operator and round-trips through export', async () => {
    const dry = await importFile('printers', PRINTERS.replace('0,4; 0,6', '"0,4; 0,6"'), '?dryRun=true');
    expect(dry).toMatchObject({ status: 200, body: { applied: false, counts: { creates: 2, errors: 0 } } });
    expect(served.solo.shop.printers.size).toBe(0);
    const imported = await importFile('printers', PRINTERS.replace('0,4; 0,6', '"0,4; 0,6"'));
    expect(imported).toMatchObject({ status: 200, body: { applied: true, counts: { creates: 2 } } });
    expect(served.solo.shop.printers.get('P2')).toMatchObject({ maker: 'Voron', nozzlesUm: [400, 600] });
    expect(served.solo.shop.archive.activity.at(0)).toMatchObject({
      operator: 'Ada',
      action: 'printer.create',
    });
    const csv = await getText('export/printers');
    const reimported = await importFile('printers', csv);
    expect(reimported.body).toMatchObject({
      applied: true,
      counts: { creates: 0, changes: 0, same: 2, errors: 0, warnings: 0 },
    });
  });

  it('previews the old and the new values', async () => {
    await importFile('printers', 'ID,Maker,Model\nP1,Prusa,MK4\n');
    const { body } = await importFile('printers', 'ID,Model\nP1,MK4S\n', '?dryRun=true');
    expect(body).toMatchObject({
      changes: [{ id: 'P1', values: [{ column: 'Model', before: 'MK4', after: 'MK4S' }] }],
    });
  });

  it('imports nothing if one row is invalid and reports its line', async () => {
    const before = dumpRecords(served);
    const refused = await importFile(
      'filament',
      'ID,Material,Colour,Hex\nF1,PLA,Red,#ff0000\nF2,PLA,Blue,#GGG\n',
    );
    expect(refused).toMatchObject({ status: 422, body: { code: 'importErrors' } });
    expect(JSON.stringify(refused.body)).toMatch(/line 3/);
    expect(dumpRecords(served)).toBe(before);
  });

  it('rejects a file with too many rows', async () => {
    const rows = Array.from({ length: 1_001 }, (_, n) => `P${n},Prusa,MK4S`).join('\n');
    const refused = await importFile('printers', `ID,Maker,Model\n${rows}\n`);
    expect(refused.status).toBe(422);
    expect(JSON.stringify(refused.body)).toMatch(
      /Split it into parts of 1000 rows, each with the header row/,
    );
    expect(served.solo.shop.printers.size).toBe(0);
  });

  it('requires a known table, a supported media type and an idempotency key', async () => {
    expect((await importFile('gadgets', PRINTERS)).status).toBe(400);
    expect((await importFile('printers', '{}', '', 'text/plain')).status).toBe(415);
    const response = await fetch(`${served.url}/api/v2/import/printers`, {
      method: 'POST',
      headers: { 'content-type': 'text/csv' },
      body: PRINTERS,
    });
    expect(response.status).toBe(428);
    expect((await fetch(`${served.url}/api/v2/export/gadgets`)).status).toBe(400);
  });
});

describe('third-party formats', () => {
  it('imports a Spoolman file without duplicating it on re-import', async () => {
    const spool = { id: 7, remaining_weight: 800, initial_weight: 1000, used_weight: 200 };
    const filament = { id: 3, name: 'Orange', material: 'PETG', density: 1.27, diameter: 1.75, weight: 1000 };
    const file = JSON.stringify([
      { ...spool, filament: { ...filament, vendor: { id: 1, name: 'Prusament' } } },
    ]);
    const first = await importFile('spoolman', file, '', 'application/json');
    expect(first).toMatchObject({ status: 200, body: { applied: true, counts: { creates: 2 } } });
    expect(served.solo.shop.spools.get('S-SM-7')).toMatchObject({ remainingMg: 800_000 });
    const second = await importFile('spoolman', file, '', 'application/json');
    expect(second.body).toMatchObject({ applied: true, counts: { creates: 0 } });
    expect((await importFile('spoolman', '{', '', 'application/json')).status).toBe(422);
  });

  it('imports a file from the original system', async () => {
    const file = JSON.stringify({
      printers: [{ id: 'P1', company: 'Prusa', model: 'MK4' }],
      filaments: [
        { id: 'F1', type: 'PLA', color: 'Red', total_weight_in_grams: 1000, remaining_weight_in_grams: 700 },
      ],
      print_jobs: [],
    });
    expect(await importFile('original', file, '', 'application/octet-stream')).toMatchObject({
      status: 200,
      body: { applied: true },
    });
    expect(served.solo.shop.spools.get('F1')).toMatchObject({ remainingMg: 700_000 });
  });
});

it('exports all data as one JSON file', async () => {
  await importFile('printers', 'ID,Maker,Model\nP1,Prusa,MK4S\n');
  expect(JSON.parse(await getText('export'))).toMatchObject({
    format: 'printraft-export',
    version: FORMAT,
    printers: [{ id: 'P1' }],
    activity: [{ action: 'printer.create' }],
  });
});

describe('orders', () => {
  it('imports each order once, and answers a retry with the same orders', async () => {
    const csv = shopifyCsv({ Name: '#2' }, { Name: '#1' }, { Name: '#0', 'Financial Status': 'refunded' });
    const dry = await importFile('auto', csv, '?dryRun=true');
    expect(dry.body).toMatchObject({
      kind: 'orders',
      preset: 'shopify',
      ignored: [],
      counts: { creates: 2 },
    });
    expect(served.solo.shop.orders.size).toBe(0);
    const creates = [
      { line: 3, id: 'O-0001' },
      { line: 2, id: 'O-0002' },
    ];
    const first = await importFile('auto', csv);
    keys -= 1;
    expect([first.body, (await importFile('auto', csv)).body]).toMatchObject([{ creates }, { creates }]);
    expect((await importFile('orders', csv)).body).toMatchObject({ counts: { creates: 0, same: 2 } });
    expect(await getText('orders/O-0002/csv')).toMatch(
      /^Order,.*\r\nshopify:#2,O-0002,Ada Lovelace,open,.*\r\n$/,
    );
    expect((await fetch(`${served.url}/api/v2/orders/O-9/csv`)).status).toBe(404);
  });

  it('saves the orders in `cancelled` as cancelled', async () => {
    const csv = etsyCsv({ 'Order ID': '1' }, { 'Order ID': '2' }, { 'Order ID': '3' });
    const { body } = await importFile('auto', csv, '?cancelled=1&cancelled=3');
    expect(body).toMatchObject({
      creates: ['1', '2', '3'].map((number) => ({ number, id: `O-000${number}` })),
    });
    expect([...served.solo.shop.orders.values()].map(({ state }) => state)).toEqual([
      'cancelled',
      'open',
      'cancelled',
    ]);
  });

  it('keeps personal details out of responses and records', async () => {
    const bad = await importFile('auto', etsyCsv({}, { Quantity: '1 Secret Lane' }));
    expect(bad).toMatchObject({ status: 422, body: { errors: [{ line: 3, column: 'Quantity' }] } });
    expect(served.solo.shop.orders.size).toBe(0);
    const good = await importFile('auto', etsyCsv({ Variations: 'Phone:5550142,Personalization:Zoë, 5' }));
    const { lines } = JSON.parse(await getText('orders/O-0001')) as { lines: unknown };
    expect(lines).toMatchObject([
      {
        values: [
          { option: 'Phone', value: '' },
          { option: 'Personalization', value: 'Zoë, 5' },
        ],
      },
    ]);
    expect(served.solo.shop.orders.size).toBe(1);
    expect(JSON.stringify([bad, good]) + (await getText('export'))).not.toMatch(PRIVATE);
  });
});
