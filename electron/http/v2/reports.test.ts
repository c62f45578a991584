import { text } from 'node:stream/consumers';
import { Readable } from 'node:stream';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { job, printer, spool } from '#shared/domain/testing/shop-fixture.ts';
import { fileToSave } from '../../api/clients/files.ts';
import { call, serveSolo, type TestServer } from '../../test/support/http.ts';

let served: TestServer;
beforeAll(async () => {
  served = await serveSolo();
  for (const command of [
    { type: 'settings.edit', currency: 'USD', hourlyRateCents: 0, powerWatts: 0 },
    printer('P'),
    spool('S'),
    job('J', { printer: 'P', spool: 'S', customer: '=Acme, Inc' }),
    { type: 'job.start', id: 'J' },
    { type: 'job.finish', id: 'J' },
  ] as const)
    await served.solo.execute(command);
});
afterAll(() => served.http.close());

const get = (path: string) => call(served, 'GET', `/api/v2/reports${path}`);

it('reports the last 30 days by printer', async () => {
  expect((await get('')).body).toMatchObject({
    currency: 'USD',
    rows: [{ id: 'P', usedMg: 100_000, materialCost: { cents: null } }],
    series: { length: 30 },
  });
});

it('exports CSV with empty unknown costs and escaped formulas, also for the app', async () => {
  const ending = `Printing cost (USD),Missing prices,Unknown outcome,Estimated (g),Unknown amounts\r\n"'=Acme, Inc",1,1,0,0,100.0,0.00,100,0,,0.00,0.00,,material,0,0,0\r\n`;
  expect((await get('/csv?by=customer')).body).toContain(ending);
  const { parts } = fileToSave(served.solo, { kind: 'report', scope: { by: 'customer' } });
  expect(await text(Readable.from(parts))).toContain(ending);
});

it.each(['from=2027-02-30', 'to=9999-01-01', 'from=2027-02-02&to=2027-02-01', 'by=colour', 'limit=0', 'x=1'])(
  'rejects %s',
  async (query) => {
    for (const path of ['', '/csv']) expect((await get(`${path}?${query}`)).status).toBe(400);
  },
);
