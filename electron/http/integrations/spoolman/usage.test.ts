import { once } from 'node:events';
import { expect, it, onTestFinished } from 'vitest';
import { WebSocket } from 'ws';
import type { CommandInput, InternalCommand } from '#shared/domain/commands.ts';
import { usageQuestions } from '#shared/domain/prints/questions.ts';
import { connect, reportsOf } from '#shared/domain/testing/connected.ts';
import { job, printer, spool } from '#shared/domain/testing/shop-fixture.ts';
import { Unavailable } from '../../../api/workstation-interface.ts';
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
    base,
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

it('charges the spool that was chosen in Mainsail, and asks about the loaded one', async () => {
  const { begin, report, end, used, print } = await serve();
  await begin();
  for (let i = 0; i < 10; i++) await report(2, 1);
  await end(10);
  await expect.poll(used).toEqual([0, 10]);
  expect([print().usage, usageQuestions(print())]).toMatchObject([
    [{ spool: B, usedMg: 10_000 }],
    ['reportedSpool'],
  ]);
});

it.each([
  ['127.0.0.1:7125', [0, 10]],
  ['localhost', [0, 10]],
  ['192.0.2.1', [10, 10]],
])('tells by its address whether a token without a printer speaks for %s', async (url, grams) => {
  const { begin, report, end, used } = await serve({ isNamed: false, url });
  await begin();
  for (let i = 0; i < 10; i++) await report(2, 1);
  await end(10);
  await expect.poll(used).toEqual(grams);
});

it.each([10, undefined])(
  'books an unconnected print once, with %s g entered and a late report',
  async (grams) => {
    const { execute, report, used, print } = await serve({ isConnected: false });
    await execute(job('J1', { spool: A, weightMg: 12_000 }), { type: 'job.start', id: 'J1', printer: 'P1' });
    await execute({ type: 'job.finish', id: 'J1', ...(grams && { usedMg: grams * 1_000 }) });
    expect(used()).toEqual([grams ?? 12, 0]);
    await report(1, 10);
    expect([used(), print().usedMg]).toEqual([[10, 0], 10_000]);
  },
);

it.each(['job.finish', 'job.fail'] as const)(
  'books a print once whose start and %s came in one batch',
  async (type) => {
    const { execute, report, used } = await serve({ isConnected: false });
    const start = { type: 'job.start', id: 'J1', printer: 'P1' } as const;
    await execute(job('J1', { spool: A, weightMg: 12_000 }));
    await execute({ type: 'batch', commands: [start, { type, id: 'J1', usedMg: 10_000 }] });
    await report(1, 10);
    expect(used()).toEqual([10, 0]);
  },
);

it.each(['first', 'last'])('counts a report after an outage once if it comes %s', async (order) => {
  const { report, end, used } = await serve({ isNamed: false });
  if (order === 'first') await report(1, 10);
  await end(10);
  if (order === 'last') await report(1, 10);
  expect(used()).toEqual([10, 0]);
});

it('takes nothing from a measured spool for a print that had already ended', async () => {
  const { send, report, end, used, print, solo } = await serve({ isNamed: false });
  await end(10, 'estimated');
  await expect.poll(() => Date.now()).toBeGreaterThan(print().endedAt ?? 0);
  await send('PUT', '/spool/1/measure', { weight: 985 });
  await report(1, 14);
  expect([used(), solo.shop.spools.get(A)?.doubt]).toEqual([[15, 0], null]);
});

it('shows the spool going down during a print, with two log entries', async () => {
  const { solo, base, send, begin, report, end, used, print } = await serve();
  await begin();
  const before = solo.appliedIndex;
  for (let i = 0; i < 49; i++) await report(1, 0.2);
  const socket = new WebSocket(`${base.replace('http', 'ws')}/spool/1`);
  onTestFinished(() => socket.terminate());
  await once(socket, 'open');
  const [[event]] = await Promise.all([once(socket, 'message') as Promise<[Buffer]>, report(1, 0.2)]);
  const shown = { remaining_weight: expect.closeTo(990, 3) as number };
  expect(JSON.parse(String(event))).toMatchObject({ type: 'updated', payload: shown });
  expect((await send('GET', '/spool/1')).body).toMatchObject(shown);
  expect((await send('GET', '/spool')).body).toMatchObject([shown, {}]);

  await end(10.125, 'estimated');
  await expect.poll(used).toEqual([10, 0]);
  expect([solo.appliedIndex - before - 1, print().usage[0]?.source]).toEqual([2, 'estimated']);
  expect((await send('GET', '/spool/1')).body).toMatchObject(shown);
});

it('commits every report while the printer is out of reach', async () => {
  const { solo, begin, report, used } = await serve();
  await begin();
  for (let i = 0; i < 3; i++) await report(1, 1);
  expect(used()).toEqual([1, 0]);
  solo.printers.set('P1', { state: 'offline' });
  await report(1, 1);
  expect(used()).toEqual([4, 0]);
});

it('commits what it held once the majority is back', async () => {
  const { solo, execute, begin, report, end, used } = await serve();
  await begin();
  for (let i = 0; i < 3; i++) await report(1, 1);
  const unwatch = solo.watch({
    changes: () => solo.failNext(new Unavailable('No majority.')),
    reset: () => undefined,
  });
  await end(0, 'unknown');
  unwatch();
  await execute(printer('P2'));
  await expect.poll(used).toEqual([3, 0]);
});
