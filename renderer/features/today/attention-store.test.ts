import { expect, it, onTestFinished } from 'vitest';
import type { AttentionItem } from '#shared/attention/item.ts';
import { job, printer, ShopFixture, spool } from '#shared/domain/testing/shop-fixture.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { attentionStore } from './attention-store.ts';
import { lowStock } from '#shared/attention/plan.ts';
import { packAgenda } from '#shared/dispatch/answers.ts';
import { planAgenda } from '#shared/dispatch/simulation.ts';
import { drain } from '#shared/domain/steps.ts';
import { connectForecast } from '../dispatch/forecast-store.ts';

it('lists a plate only with the job that is next on it, unless planning has failed', async () => {
  const shop = new ShopFixture().do(
    printer('P'),
    spool('S'),
    job('Done'),
    job('Next'),
    { type: 'spool.move', id: 'S', printer: 'P' },
    { type: 'job.start', id: 'Done', printer: 'P', spool: 'S' },
    { type: 'job.finish', id: 'Done' },
  );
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
  const { tables } = useReplica.getState();
  useReplica.setState({
    index: 1,
    tables: {
      ...tables,
      printers: shop.printers,
      jobs: shop.jobs,
      prints: shop.prints,
      spools: shop.spools,
      filaments: shop.filaments,
    },
  });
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
