import { expect, it, onTestFinished } from 'vitest';
import { probe, PROBED } from './probe.ts';
import { createShop } from './shop-processes.ts';

it('a workstation that is probed goes on as it was: it does not take that for going to sleep', async () => {
  const shop = await createShop({ env: () => PROBED });
  onTestFinished(() => shop.stopAll());
  await shop.startAll();
  const leader = await shop.untilLed();
  await probe(shop.process(leader));
  // One that hands over takes no change until another one leads.
  const written = await fetch(`${shop.url(leader)}/api/v1/printers`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ id: 'p1', company: 'Prusa', model: 'MK4' }),
  });
  expect(written.ok).toBe(true);
  expect(await shop.untilLed()).toBe(leader);
});
