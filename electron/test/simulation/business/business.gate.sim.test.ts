import { expect, it } from 'vitest';
import { addTo } from '#shared/lib/maps.ts';
import { isFuzzing, SEED } from '#shared/testing/depth.ts';
import { importBundled } from '../../support/bundled.ts';
import type * as Run from './run.ts';

const { BUSINESS_STEPS, runBusiness } = await importBundled<typeof Run>(new URL('run.ts', import.meta.url));

/** More are run only while a rare event has yet to happen. */
const SEEDS = isFuzzing ? 30 : 2;
const MAX_SEEDS = SEEDS + 20;

const atLeast = (count: number, kinds: readonly string[]) => kinds.map((kind) => [kind, count] as const);

/** Guards against passing because little happened. */
const REQUIRED = [
  ...atLeast(50, ['print', 'good plate', 'plate cleared', 'undone at once']),
  ...atLeast(10, [
    'order',
    'delivery',
    'shipped in part',
    'redone',
    'report read',
    'archived jobs',
    'archived prints',
  ]),
  ...atLeast(5, ['store order', 'completed in the store', 'sent for the store', 'store polled']),
  ...atLeast(5, [
    'failure',
    'bad parts',
    'personalised line',
    'counted fewer',
    'counted more',
    'archived orders',
  ]),
  ...atLeast(5, [
    'return scrapped',
    'return restocked',
    'replacement shipped',
    'money refunded',
    'units refunded',
  ]),
  ...atLeast(1, [
    'cancelled',
    'cancelled after shipping',
    'cancelled in the store',
    'reinstated in the store',
  ]),
  ...atLeast(1, [
    'refunded in full by the store',
    'money refunded by the store',
    'unit refunded by the store',
    'free unit',
  ]),
  ...atLeast(1, [
    'quantity edited',
    'lines edited',
    'line repriced',
    'return refunded',
    'archived order returned',
  ]),
  ...atLeast(1, ['parts of a print rejected', 'parts of an order rejected', 'shipped parts rejected']),
  ...atLeast(1, ['new version', 'version condemned', 'merge', 'spares discarded', 'bought parts received']),
  ...atLeast(1, ['print for stock', 'wrong colour', 'print found bad', 'print found good']),
  ...atLeast(3, ['names sliced together', 'mixed print']),
  ...atLeast(1, [
    'object rejected',
    'name sliced again',
    'starter cancelled',
    'refused: starting a held member',
  ]),
  ...atLeast(1, ['grams corrected', 'hours corrected', 'archived print corrected']),
  ...atLeast(1, ['price entered late', 'price change', 'postage entered']),
  ...atLeast(
    1,
    [
      'shipping too many',
      'returning too many',
      'refunding too much',
      'restocking scrap',
      'editing a shipped line',
    ].map((what) => `refused: ${what}`),
  ),
  ...atLeast(
    1,
    ['order.ship', 'order.return', 'order.refund', 'order.cancel', 'part.count'].map(
      (type) => `undone later: ${type}`,
    ),
  ),
];

it('keeps stock equal to the shelf, and profit equal to the money', () => {
  const total = new Map<string, number>();
  const missing = () => REQUIRED.filter(([kind, count]) => (total.get(kind) ?? 0) < count);
  for (let seed = SEED; seed < SEED + (missing().length > 0 ? MAX_SEEDS : SEEDS); seed += 1)
    try {
      const counts = runBusiness(seed, { steps: BUSINESS_STEPS });
      for (const [kind, count] of Object.entries(counts)) addTo(total, kind, count);
    } catch (cause) {
      throw new Error(`reproduce with: npm run sim -- --level business --seed ${seed}`, { cause });
    }
  expect(missing()).toEqual([]);
});
