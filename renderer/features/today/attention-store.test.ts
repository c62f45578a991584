import { expect, it, onTestFinished, vi } from 'vitest';
import type { AttentionItem } from '#shared/attention/item.ts';
import { job, printer, ShopFixture, spool } from '#shared/domain/testing/shop-fixture.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { attentionStore } from './attention-store.ts';
import { lowStock } from '#shared/attention/plan.ts';
import { packAgenda } from '#shared/dispatch/answers.ts';
import { planAgenda } from '#shared/dispatch/simulation.ts';
import { drain } from '#shared/domain/steps.ts';
import { connectForecast, useForecastStatus } from '../dispatch/forecast-store.ts';

const shop = new ShopFixture().do(
  printer('P'),
  spool('S'),
  job('Done'),
  job('Next'),
  { type: 'spool.move', id: 'S', printer: 'P' },
  { type: 'job.start', id: 'Done', printer: 'P', spool: 'S' },
  { type: 'job.finish', id: 'Done' },
);

function loadRecords(): void {
  const { printers, jobs, prints, spools, filaments } = shop;
  useReplica.setState(({ tables }) => ({
    index: 1,
    tables: { ...tables, printers, jobs, prints, spools, filaments },
  }));
}

it('goes on without a slow plan, and does not say that it has failed', async () => {
  vi.useFakeTimers();
  const reply = Promise.withResolvers<null>();
  const client: unknown = { request: () => reply.promise };
  connectForecast(client as Parameters<typeof connectForecast>[0]);
  const unsubscribe = attentionStore.subscribe(vi.fn());
  onTestFinished(async () => {
    unsubscribe();
    reply.resolve(null);
    await vi.advanceTimersByTimeAsync(10_000);
    useReplica.setState(useReplica.getInitialState());
    useForecastStatus.setState(useForecastStatus.getInitialState());
    vi.useRealTimers();
  });
  loadRecords();
  await vi.advanceTimersByTimeAsync(1_000);
  expect(attentionStore.get()).toEqual([]);
  await vi.advanceTimersByTimeAsync(3_000);
  expect(attentionStore.get()).toMatchObject([{ kind: 'plate', next: null }]);
});

it('lists a plate only with the job that is next on it, unless planning has failed', async () => {
  const agenda = packAgenda(drain(planAgenda({ shop, statuses: new Map(), now: shop.now })));
  const client: unknown = {
    request: () => Promise.resolve({ id: 'a', packed: { agenda, stock: lowStock(shop) } }),
  };
  connectForecast(client as Parameters<typeof connectForecast>[0]);
  const plates: AttentionItem[] = [];
  // The sidebar subscribes before the records have loaded.
  onTestFinished(
    attentionStore.subscribe(() =>
      plates.push(...attentionStore.get().filter(({ kind }) => kind === 'plate')),
    ),
  );
  loadRecords();
  await expect.poll(() => plates.length).toBeGreaterThan(0);
  expect(plates[0]).toMatchObject({ next: { id: 'Next' } });

  // Without a plan, the plate can still be cleared.
  const failing: unknown = { request: () => Promise.resolve(null) };
  connectForecast(failing as Parameters<typeof connectForecast>[0]);
  useReplica.setState((replica) => ({ tables: { ...replica.tables } }));
  await expect
    .poll(attentionStore.get)
    .toMatchObject([{ kind: 'plate', next: null }, { kind: 'noForecast' }]);
});
