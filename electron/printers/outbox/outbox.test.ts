import { expect, it } from 'vitest';
import { fileJob, reportsOf } from '#shared/domain/testing/connected.ts';
import { automaticShop, dispatch } from '#shared/domain/testing/dispatch.ts';
import { Outbox, OutboxEntry, type ShopAccess } from './outbox.ts';

const ID = 'P-0001';

/** A print has raised an alarm and finished, without a majority. Its workstation has then restarted. */
async function afterOutage(startedAt?: number) {
  const shop = automaticShop('P1').do(fileJob('A'));
  shop.do(dispatch(shop, 'A')).do(reportsOf(shop, 'P1').advance('starting'));
  const print = shop.print(ID);
  let stored: readonly OutboxEntry[] = [];
  const before = new Outbox([], (entries) => Promise.resolve(void (stored = entries)));
  before.add({
    print: ID,
    fileName: print.attempt?.fileName ?? '',
    outcome: 'done',
    reading: { usage: [], duration: null, skippedParts: 0 },
    shown: null,
    endedAt: shop.now,
  });
  before.addAlarm({ print: ID, startedAt: startedAt ?? print.startedAt, seenBy: 'detector', photoAt: 5 });
  await before.saved();
  const outbox = new Outbox(OutboxEntry.array().parse(stored), () => Promise.resolve());
  const access: ShopAccess = {
    shop: () => shop,
    barrier: () => Promise.resolve(),
    submit: (command) => Promise.resolve(shop.try(command)),
  };
  return { shop, outbox, access };
}

it("records a print's alarm before its end, even if the majority returns in between", async () => {
  const { shop, outbox, access } = await afterOutage();
  let barriers = 0;
  const barrier = () => (++barriers > 1 ? Promise.resolve() : Promise.reject(new Error('no majority')));
  await outbox.flush({ ...access, barrier });
  await outbox.flush({ ...access, barrier });
  expect(shop.print(ID)).toMatchObject({ outcome: 'done', alarm: { photoAt: 5, verdict: null } });
});

it('drops the alarm of another print with the same id, as after a restore', async () => {
  const { shop, outbox, access } = await afterOutage(1);
  await outbox.flush(access);
  expect(shop.print(ID)).toMatchObject({ outcome: 'done', alarm: null });
});
