import { expect, it, onTestFinished } from 'vitest';
import type { AttentionItem } from '#shared/attention/item.ts';
import { job, printer, ShopFixture, spool } from '#shared/domain/testing/shop-fixture.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { attentionStore } from './attention-store.ts';

it('never lists a plate without the job that is next on it', async () => {
  const shop = new ShopFixture().do(
    printer('P'),
    spool('S'),
    job('Done'),
    job('Next'),
    { type: 'spool.move', id: 'S', printer: 'P' },
    { type: 'job.start', id: 'Done', printer: 'P', spool: 'S' },
    { type: 'job.finish', id: 'Done' },
  );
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
});
