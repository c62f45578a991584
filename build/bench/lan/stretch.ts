import type { Metrics } from '../metrics-of.ts';
import type { LanShop } from './lan-shop.ts';

/** What came to pass on one workstation, and what it took. */
export type Stretch = Readonly<{
  seconds: number;
  processorSeconds: number;
  /** Bytes. */
  sent: number;
  entries: number;
  terms: number;
}>;

export async function during(shop: LanShop, number: number, work: () => Promise<unknown>): Promise<Stretch> {
  const look = async (): Promise<Metrics & { at: number; sent: number }> => ({
    ...(await shop.metrics(number)),
    ...{ at: performance.now(), sent: shop.sent(number) },
  });
  const before = await look();
  await work();
  const after = await look();
  return {
    seconds: (after.at - before.at) / 1_000,
    processorSeconds: after.processorSeconds - before.processorSeconds,
    sent: after.sent - before.sent,
    entries: after.appliedIndex - before.appliedIndex,
    terms: after.term - before.term,
  };
}
