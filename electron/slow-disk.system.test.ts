/** A disk that does all that it is asked to, in longer than an election lasts, and too soon to be told as hanging. */
import { expect, it, onTestFinished } from 'vitest';
import { untilAdded } from './testing/add-printer.ts';
import { startShop } from './testing/shop-processes.ts';

const SLOW = {
  NODE_OPTIONS: `--import ${new URL('./testing/slow-sync.mjs', import.meta.url).href}`,
  PRINTRAFT_SYNC_MS: '1500',
};

it('a shop of three that loses its leader goes on, though one of the others has a very slow disk', async () => {
  const slow = new Set<number>();
  const shop = await startShop({ env: (number) => (slow.has(number) ? SLOW : {}) });
  onTestFinished(() => shop.stopAll());
  const leader = await shop.untilLed();
  const [one = 1, other = 2] = shop.numbers.filter((number) => number !== leader);
  slow.add(one);
  await shop.restart(one);
  await shop.untilLed();

  await shop.kill(leader);
  await untilAdded(shop.url(other), 'afterwards');
  expect(await (await fetch(`${shop.url(other)}/api/v1/printers`)).json()).toMatchObject([
    { id: 'afterwards' },
  ]);
});
