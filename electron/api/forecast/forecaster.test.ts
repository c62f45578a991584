import { expect, it, onTestFinished, vi } from 'vitest';
import { packForecast, unpackForecast } from '#shared/dispatch/answers.ts';
import { OWNER } from '#shared/domain/access/permissions.ts';
import { type CommandInput, CommandSchema } from '#shared/domain/commands.ts';
import type { OrderChange } from '#shared/dispatch/order-estimate.ts';
import { CONNECTED_SETUP, fileJob } from '#shared/domain/testing/connected.ts';
import { createSolo } from '../../test/support/solo.ts';
import { MAX_AGE_MS } from './basis.ts';
import { Forecaster, PATIENCE_MS } from './forecaster.ts';
import { planInThisThread } from './testing/in-thread.ts';
import { startThread } from './thread.ts';

async function setUp(start = planInThisThread) {
  const solo = createSolo();
  const run = async (...commands: readonly unknown[]) => {
    for (const command of commands)
      expect(await solo.execute(command as CommandInput)).toMatchObject({ ok: true });
  };
  await run(...CONNECTED_SETUP, fileJob('J'));
  solo.printers.set('P1', {});
  const seen = { asked: [] as string[], sent: 0, threads: 0, errors: [] as unknown[] };
  const hooks = { before: (_ask: string): unknown => undefined };
  const forecaster = new Forecaster(
    solo,
    (cause) => seen.errors.push(cause),
    async () => {
      const thread = await start();
      seen.threads += 1;
      return {
        update(changes) {
          seen.sent += changes.length;
          thread.update(changes);
        },
        async answer(question) {
          seen.asked.push(question.ask);
          await hooks.before(question.ask);
          return thread.answer(question);
        },
        stop() {
          seen.threads -= 1;
          thread.stop();
        },
      };
    },
  );
  onTestFinished(() => forecaster.stop());
  const jobs = async () => [...((await forecaster.forecast())?.jobs.keys() ?? [])].sort();
  return { solo, run, seen, hooks, forecaster, jobs };
}

function useFakeClock() {
  vi.useFakeTimers({ toFake: ['Date', 'performance', 'setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
}

const orderOf = (fileId: unknown) =>
  CommandSchema.parse({
    type: 'order.create',
    customer: 'Ada',
    lines: [{ fileId, quantity: 1 }],
  }) as OrderChange;

it('computes once for each change that matters, and sends the thread only that change', async () => {
  useFakeClock();
  const { solo, run, seen, jobs } = await setUp();
  expect(seen.threads).toBe(0);
  expect(await Promise.all([jobs(), jobs()])).toEqual([['J'], ['J']]);
  solo.printers.set('P1', { temperatures: [], progress: 0.5 });
  await run({ type: 'task.create', printer: 'P1', name: 'Oil the rails', everyDays: 30 });
  await jobs();
  expect(seen.asked).toHaveLength(1);

  const all = seen.sent;
  await run(fileJob('K'));
  expect(await jobs()).toEqual(['J', 'K']);
  expect(seen.sent - all).toBeLessThan(all);
  solo.printers.set('P1', { state: 'offline' });
  await jobs();
  vi.advanceTimersByTime(MAX_AGE_MS);
  await jobs();
  expect(seen.asked).toHaveLength(4);
});

it('answers a burst with one more forecast, which has every write that its readers saw', async () => {
  const { run, seen, hooks, jobs } = await setUp();
  const held = Promise.withResolvers<undefined>();
  hooks.before = () => held.promise;
  const first = jobs();
  await vi.waitFor(() => expect(seen.asked).toHaveLength(1));
  const later = [];
  for (let n = 0; n < 50; n++) {
    await run(fileJob(`K${n}`));
    later.push(jobs());
  }
  held.resolve(undefined);
  expect(await first).toEqual(['J']);
  expect(new Set((await Promise.all(later)).map(({ length }) => length))).toEqual(new Set([51]));
  expect(seen.asked).toHaveLength(2);
});

it('shares a forecast that took long to compute', async () => {
  useFakeClock();
  const { seen, hooks, jobs } = await setUp();
  hooks.before = () => vi.advanceTimersByTime(MAX_AGE_MS + 1);
  await jobs();
  await jobs();
  expect(seen.asked).toHaveLength(1);
});

it("does not compute again for a submitter because of other people's jobs", async () => {
  useFakeClock();
  const { run, seen, forecaster } = await setUp();
  await forecaster.forecastOf(['J']);
  await run(fileJob('K'));
  await forecaster.forecastOf(['J']);
  expect(seen.asked).toHaveLength(1);
  expect((await forecaster.forecastOf(['K']))?.jobs.has('K')).toBe(true);
});

it('reports a failure, rests, and then recovers in a new thread', async () => {
  useFakeClock();
  const { run, seen, hooks, forecaster, jobs } = await setUp();
  hooks.before = () => Promise.reject(new Error('Out of memory.'));
  expect(await forecaster.forecast()).toBeNull();
  await run(fileJob('K'));
  expect(await forecaster.forecast()).toBeNull();
  expect(seen).toMatchObject({ asked: ['forecast'], threads: 0, errors: [new Error('Out of memory.')] });
  hooks.before = () => undefined;
  vi.advanceTimersByTime(10_000);
  expect(await jobs()).toEqual(['J', 'K']);
});

it('shares the forecast with estimates, and a failed estimate does not spoil the next', async () => {
  useFakeClock();
  const { solo, seen, hooks, forecaster } = await setUp();
  const estimate = () => forecaster.estimate(orderOf([...solo.shop.files.keys()][0]), OWNER);
  await forecaster.forecast();
  hooks.before = () => Promise.reject(new Error('A bug.'));
  expect(await estimate()).toBeNull();
  hooks.before = () => undefined;
  expect([await estimate(), await estimate()]).toMatchObject([{ estimated: { ok: true } }, {}]);
  expect(seen.asked).toEqual(['forecast', 'estimate', 'forecast', 'estimate', 'estimate']);
});

const longQueue = () => Array.from({ length: 100 }, (_, n) => fileJob(`K${n}`, { printer: 'P1' }));

it('answers with the first stage while the second hangs, and both come from one run', async () => {
  useFakeClock();
  const { run, hooks, forecaster } = await setUp();
  const held = Promise.withResolvers<undefined>();
  hooks.before = (ask) => ask === 'forecast' && held.promise;
  const forecast = forecaster.forecast();
  await forecaster.agenda();
  vi.advanceTimersByTime(1_000);
  await run(fileJob('Rush', { priority: 1 }));
  const steps = await forecaster.agenda();
  expect(steps?.agenda.next.get('P1')?.job).toBe('Rush');
  held.resolve(undefined);
  await forecast;
  await forecaster.agenda();
  vi.advanceTimersByTime(1_000);
  expect((await forecaster.forecast())?.now).toBe(steps?.agenda.now);
});

it("renews a long queue's lateness at most every 30 s, and in the background", async () => {
  useFakeClock();
  const { run, seen, hooks, forecaster } = await setUp();
  await run(...longQueue());
  const first = await forecaster.lateness();
  await run({ type: 'spool.weigh', id: 'S1', remainingMg: 500_000 });
  expect(await forecaster.lateness()).toBe(first);
  expect(seen.asked).toEqual(['forecast']);
  const held = Promise.withResolvers<undefined>();
  hooks.before = () => held.promise;
  vi.advanceTimersByTime(MAX_AGE_MS);
  expect(await forecaster.lateness()).toBe(first);
  held.resolve(undefined);
  expect(await forecaster.recent([])).not.toBe(first);
  expect(seen.asked).toEqual(['forecast', 'forecast']);
});

it('lets only the first hurried reader wait for a thread that hangs', async () => {
  useFakeClock();
  const { hooks, forecaster } = await setUp();
  hooks.before = () => new Promise(() => undefined);
  const first = forecaster.ifPrompt(forecaster.recent([]));
  await vi.advanceTimersByTimeAsync(PATIENCE_MS);
  const second = forecaster.ifPrompt(forecaster.recent([]));
  await vi.advanceTimersByTimeAsync(0);
  expect([await first, await second]).toEqual([null, null]);
});

it('keeps nothing once nobody reads', async () => {
  useFakeClock();
  const { seen, forecaster, jobs } = await setUp();
  await jobs();
  vi.advanceTimersByTime(120_000);
  expect([seen.threads, forecaster.latest()]).toEqual([0, null]);
  expect(await jobs()).toEqual(['J']);
});

it('gives the same answers from a real thread, and they survive JSON', { timeout: 120_000 }, async () => {
  useFakeClock();
  const real = await setUp(startThread);
  const local = await setUp();
  const answers = async ({ forecaster, solo }: typeof real) => ({
    forecast: { ...(await forecaster.forecast()), id: '' },
    agenda: { ...(await forecaster.agenda()), id: '' },
    estimate: await forecaster.estimate(orderOf([...solo.shop.files.keys()][0]), OWNER),
  });
  expect(await answers(real)).toEqual(await answers(local));
  expect(real.seen.errors).toEqual([]);
  const { id: _, ...forecast } = (await real.forecaster.forecast()) ?? expect.unreachable();
  const sent = unpackForecast(JSON.parse(JSON.stringify(packForecast(forecast))) as never);
  expect({ ...sent, plates: null }).toEqual({ ...forecast, plates: null });
  expect(forecast.plates.get('J')).toMatchObject(sent.plates.get('J') ?? expect.unreachable());
});
