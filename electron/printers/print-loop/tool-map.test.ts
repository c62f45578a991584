import { expect, it, vi } from 'vitest';
import { attentionItems } from '#shared/attention/items.ts';
import { DriverError } from '../drivers/driver.ts';
import { LoopFixture } from '../testing/loop-fixture.ts';

const MAP = { before: [{ tool: 0, slot: 2 }], sent: [{ tool: 0, slot: 1 }] };

async function printing() {
  const farm = new LoopFixture();
  const restoreMap = vi.fn(() => Promise.resolve());
  farm.driver = { mapReplacedBy: () => MAP, restoreMap };
  await farm.start();
  await farm.wait(50);
  return { farm, restoreMap };
}

it('has the next owner put the tool map back, once the print has ended', async () => {
  const { farm, restoreMap } = await printing();
  farm.failOver();
  await farm.wait(10);
  expect(restoreMap).not.toHaveBeenCalled();
  await farm.wait(60);
  expect([restoreMap.mock.calls, farm.connection.replacedMap]).toEqual([[[MAP]], undefined]);
});

it.each([
  ['unreachable', 2],
  ['refused', 1],
] as const)('after %s, sends the map %i times in all', async (code, times) => {
  const { farm, restoreMap } = await printing();
  restoreMap.mockRejectedValueOnce(new DriverError(code));
  await farm.wait(70);
  expect([restoreMap.mock.calls.length, farm.connection.replacedMap]).toEqual([times, undefined]);
});

it.each([
  ['unreachable', false],
  ['refused', true],
  ['badResponse', true],
] as const)('after %s, tells Today until that is dismissed: %s', async (code, isTold) => {
  const { farm, restoreMap } = await printing();
  restoreMap.mockRejectedValueOnce(new DriverError(code));
  await farm.wait(70);
  const { shop } = farm;
  const isListed = () =>
    attentionItems({ shop, statuses: new Map(), health: null, now: shop.now }).some(
      ({ kind }) => kind === 'toolMap',
    );
  expect(isListed()).toBe(isTold);
  shop.do({ type: 'printer.dismiss', id: 'P' });
  expect(isListed()).toBe(false);
});
