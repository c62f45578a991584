import { expect, it, onTestFinished } from 'vitest';
import { PrinterJournal, SpoolLedger } from '#shared/contract/journal.ts';
import { job, printer, spool } from '#shared/domain/testing/shop-fixture.ts';
import { call, serveSolo } from '../../test/support/http.ts';

it("serves a spool's ledger and a printer's journal", async () => {
  const served = await serveSolo();
  onTestFinished(() => served.http.close());
  for (const command of [printer('P'), spool('S'), job('J', { printer: 'P', spool: 'S', weightMg: 20_000 })])
    await served.solo.execute(command);
  for (const type of ['job.start', 'job.finish'] as const) await served.solo.execute({ type, id: 'J' });
  const get = (path: string) => call(served, 'GET', `/api/v2/${path}`);

  const print = { job: 'J', printer: 'P', outcome: 'done', usage: [{ spool: 'S', usedMg: 20_000 }] };
  const { lines } = SpoolLedger.parse((await get('spools/S/ledger')).body);
  expect(lines.at(-1)).toMatchObject({ print, changeMg: -20_000, balanceMg: 980_000 });
  expect(PrinterJournal.parse((await get('printers/P/journal')).body).lines.at(-1)).toMatchObject({ print });
  for (const path of ['spools/P/ledger', 'printers/S/journal']) expect((await get(path)).status).toBe(404);
});
