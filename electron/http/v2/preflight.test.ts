/** Blockers in the API. The rules themselves are tested in the domain. */
import { randomUUID } from 'node:crypto';
import { beforeEach, expect, it } from 'vitest';
import { JobForecasts } from '#shared/contract/dispatch.ts';
import { JobPreflight } from '#shared/contract/preflight.ts';
import { CONNECTED_SETUP, fileJob, nozzle } from '#shared/domain/testing/connected.ts';
import { spool } from '#shared/domain/testing/shop-fixture.ts';
import { call } from '../../test/support/http.ts';
import { shareServer } from '../../test/support/shared-server.ts';

const served = await shareServer();
const execute = async (...commands: typeof CONNECTED_SETUP) => {
  for (const command of commands)
    expect(await served.solo.execute(command as never)).toMatchObject({ ok: true });
};
beforeEach(async () => {
  await execute(...CONNECTED_SETUP, spool('BLUE', {}, { material: 'PLA', colour: 'Blue' }));
  for (const id of ['P1', 'P2']) served.solo.printers.set(id, {});
});

const check = async () =>
  JobPreflight.parse((await call(served, 'GET', '/api/v2/jobs/J/preflight')).body).printers;
const start = (body: object) =>
  call(served, 'POST', '/api/v2/jobs/J/start', body, { 'idempotency-key': randomUUID() });

it('checks each printer against its live status, as the queue does', async () => {
  await execute(
    fileJob('J', { colourRequired: false }),
    { type: 'printer.edit', id: 'P1', autoDispatch: true },
    { type: 'printer.clear', id: 'P1' },
  );
  served.solo.printers.set('P2', { nozzles: [nozzle(600)] });
  const blocker = { code: 'nozzle', wantsUm: 400, hasUm: [600], severity: 'hard' };
  const [first, second] = await check();
  expect(first).toMatchObject({
    canStart: true,
    canDispatch: true,
    mapping: [{ spool: 'S1', slot: 1, label: '1' }],
    blockers: [],
  });
  expect(second).toMatchObject({
    canStart: false,
    canStartAnyway: false,
    canDispatch: false,
    dispatchWait: { code: 'manual' },
  });
  expect(second?.blockers[0]).toMatchObject({ ...blocker, message: 'needs a 0.4 mm nozzle, has 0.6 mm' });
  served.solo.printers.set('P1', { state: 'off' });
  expect((await call(served, 'GET', '/api/v2/queue')).body).toMatchObject({
    items: [{ waits: [{ code: 'switchedOff', fix: 'Switch the printer on' }] }],
  });
});

it('shows what is loaded and not what is on the shelf, and refuses a start with the same blockers', async () => {
  await execute(fileJob('J', { colour: 'Blue', colourRequired: true }));
  const [{ blockers, ...first } = { blockers: [] }] = await check();
  expect(first).toMatchObject({ canStart: false, canStartAnyway: true, mapping: [{ spool: 'S1' }] });
  expect(blockers).toMatchObject([
    { code: 'colour', wants: 'Blue', severity: 'soft', fix: 'Load Blue into slot 1' },
  ]);
  expect((await start({ printer: 'P1' })).body).toMatchObject({ params: { reasons: blockers } });
  expect((await start({ printer: 'P1', anyway: true, seen: [] })).status).toBe(422);
  expect((await start({ printer: 'P1', anyway: true, seen: blockers.map(({ key }) => key) })).status).toBe(
    200,
  );
});

it('gives the blockers of a refusal that has a code of its own', async () => {
  await execute(fileJob('J', { colourRequired: false }), { type: 'job.hold', id: 'J', held: true });
  const reasons = [{ code: 'held', severity: 'hard', fix: 'Resume the job' }];
  expect((await check())[0]).toMatchObject({ canStartAnyway: false, blockers: reasons });
  expect((await start({ printer: 'P1' })).body).toMatchObject({
    code: 'held',
    params: { job: 'J', reasons },
  });
});

it('returns 404 for an unknown job', async () => {
  expect((await call(served, 'GET', '/api/v2/jobs/J/preflight')).status).toBe(404);
});

it('forecasts the finish of a job, or says what is in its way', async () => {
  const dueAt = Date.now() + 3_600_000;
  await execute(fileJob('J', { estimateSeconds: 7_200, dueAt }), fileJob('K', { colour: 'Red' }));
  const { items } = JobForecasts.parse((await call(served, 'GET', '/api/v2/forecast')).body);
  expect(items).toMatchObject([
    { job: 'J', late: true, obstacle: null },
    {
      job: 'K',
      finishAt: null,
      late: false,
      obstacle: { code: 'blocked', blockers: [{ code: 'shortfall' }] },
    },
  ]);
  expect(items[0]?.lateSeconds).toBeCloseTo(3_600, -3);
});
