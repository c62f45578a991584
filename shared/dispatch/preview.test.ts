import { expect, it } from 'vitest';
import { NO_CONNECTION_STATUS, OFFLINE_REPORT } from '../contract/printer-status.ts';
import { drain } from '../domain/steps.ts';
import { CONNECTED_SETUP, fileJob } from '../domain/testing/connected.ts';
import { ShopFixture } from '../domain/testing/shop-fixture.ts';
import { agenda } from './forecast.ts';
import { previewStarts } from './preview.ts';

const IDLE = { ...OFFLINE_REPORT, ...NO_CONNECTION_STATUS, stale: false, state: 'idle' } as const;
const PRINTERS = ['P1', 'P2'];

/** What each of two automatic printers names while its plate is not confirmed. */
function named(...jobs: ReturnType<typeof fileJob>[]) {
  const shop = new ShopFixture().do(...CONNECTED_SETUP, ...jobs);
  for (const id of PRINTERS) shop.do({ type: 'printer.edit', id, autoDispatch: true });
  const input = { shop, statuses: new Map(PRINTERS.map((id) => [id, IDLE])), now: shop.now };
  const previews = drain(previewStarts(input));
  const { next } = drain(agenda(input));
  return PRINTERS.map((id) => {
    const { job, instead } = previews.get(id) ?? {};
    expect(next.get(id)?.job).toBe(instead ? undefined : job);
    return instead ? `${job} instead` : job;
  }).sort();
}

it('gives a rush job to one waiting printer, and the next job to the other', () => {
  expect(named(fileJob('Plain', { copies: 3 }), fileJob('Rush', { priority: 1 }))).toEqual(['Plain', 'Rush']);
});

it('names a job as often as it has copies', () => {
  expect(named(fileJob('J', { copies: 2 }))).toEqual(['J', 'J']);
});

it('says so if a printer would take the only copy from another', () => {
  expect(named(fileJob('J'))).toEqual(['J', 'J instead']);
});
