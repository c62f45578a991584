import { expect, it } from 'vitest';
import type { CommandInput, InternalCommand } from '#shared/domain/commands.ts';
import { usageQuestions } from '#shared/domain/prints/questions.ts';
import { connect, reportsOf } from '#shared/domain/testing/connected.ts';
import { job, printer, spool } from '#shared/domain/testing/shop-fixture.ts';
import { call } from '../../../test/support/http.ts';
import { addToken } from '../../auth/testing/sessions.ts';
import { serveIntegrations } from '../testing/serve.ts';

const MM_PER_GRAM = 1_000 / (1.24 * Math.PI * 0.875 ** 2);
const A = 'S-0001';
const B = 'S-0002';

/** Printer P1 with spool A loaded, and spool B on the shelf. */
async function serve({ isConnected = true, isNamed = true, url = 'P1.local' } = {}) {
  const served = await serveIntegrations();
  const { solo } = served;
  const execute = async (...commands: (CommandInput | InternalCommand)[]) => {
    for (const command of commands) expect(await solo.execute(command)).toMatchObject({ ok: true });
  };
  await execute(printer('P1'), spool(A), spool(B), { type: 'spool.move', id: A, printer: 'P1' });
  const run = (active: boolean, more: object) => execute(reportsOf(solo.shop, 'P1').run(active, more));
  if (isConnected) {
    await execute(connect('P1', { url }));
    await run(false, { file: 'before.gcode' });
  }
  const { token } = await addToken(served.auth, 'spoolman', 'Voron', isNamed ? 'P1' : undefined);
  const base = `${served.lanUrl}/spoolman/${token}/api/v1`;
  const send = (method: string, path: string, body?: unknown) =>
    call({ ...served, url: base }, method, path, body);
  const readingOf = (grams: number, source: string) => ({
    usage: [{ tool: 0, slot: 1, spool: A, usedMg: grams * 1_000, source }],
    duration: null,
    skippedParts: 0,
  });
  return {
    solo,
    send,
    execute,
    report: async (id: number, grams: number) => {
      const { status } = await send('PUT', `/spool/${id}/use`, { use_length: grams * MM_PER_GRAM });
      expect(status).toBe(200);
    },
    begin: async () => {
      solo.printers.set('P1', { state: 'printing', filamentUsedMm: 0 });
      await run(true, { reading: null });
    },
    end: (grams: number, source = 'measured') =>
      run(false, { outcome: 'done', reading: readingOf(grams, source) }),
    used: () => [A, B].map((id) => Math.round(1e4 - (solo.shop.spools.get(id)?.remainingMg ?? 0) / 100) / 10),
    print: () => [...solo.shop.prints.values()].at(-1)!,
  };
}

it('marks the loaded spool and the one that was chosen in Mainsail, and asks', async () => {
  const { solo, begin, report, end, used, print } = await serve();
  await begin();
  await report(2, 10);
  await end(10);
  expect([used(), usageQuestions(print())]).toEqual([[10, 0], ['reportedSpool']]);
  expect([A, B].map((id) => solo.shop.spools.get(id)?.weightDoubts)).toEqual([['reported'], ['reported']]);
});

it.each([
  ['127.0.0.1:7125', [10, 0]],
  ['localhost', [10, 0]],
  ['192.0.2.1', [10, 10]],
])('tells by its address whether a token without a printer speaks for %s', async (url, grams) => {
  const { begin, report, end, used } = await serve({ isNamed: false, url });
  await begin();
  for (let i = 0; i < 2; i++) await report(2, 5);
  await end(10);
  expect(used()).toEqual(grams);
});

it('charges an unconnected printer by its reports alone', async () => {
  const { execute, report, used } = await serve({ isConnected: false });
  await execute(job('J1', { spool: A, weightMg: 12_000 }), { type: 'job.start', id: 'J1', printer: 'P1' });
  for (let i = 0; i < 2; i++) await report(1, 4);
  await execute({ type: 'job.finish', id: 'J1' });
  await report(1, 2);
  expect(used()).toEqual([10, 0]);
});

it.each([true, false])('logs one report for a print, and shows its end (named: %s)', async (isNamed) => {
  const { solo, send, begin, report, end } = await serve({ isNamed });
  await begin();
  const before = solo.appliedIndex;
  for (let i = 0; i < 5; i++) await report(1, 2);
  expect(solo.appliedIndex - before).toBe(1);
  expect((await send('GET', '/spool/1')).body).toMatchObject({ remaining_weight: 1_000 });
  await end(10);
  expect((await send('GET', '/spool/1')).body).toMatchObject({ remaining_weight: 990 });
});
