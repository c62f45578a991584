import { describe, expect, it } from 'vitest';
import { runOutFeed, wrongMaterial } from '#shared/contract/run-out.ts';
import { spool } from '#shared/domain/testing/shop-fixture.ts';
import type { DriverKind } from '#shared/drivers/manifests.ts';
import { newSpool } from '../simulator/printer.ts';
import { IMITATED_KINDS, SERVING_KINDS } from '../testing/memory-driver.ts';
import { UsageFixture } from '../testing/usage-fixture.ts';

const feedOf = (farm: UsageFixture) => runOutFeed(farm.shop, farm.shop.printer('P'), farm.report());

/** Each spool's grams, after a run-out at 41% that nothing but the records tells apart from a pause. */
async function runOut(farm: UsageFixture, origin: 'job' | 'outside', atPrinter?: () => Promise<unknown>) {
  farm.shop.do(spool('NEW'));
  if (origin === 'job') await farm.start(farm.shop.spool('S').retired ? { spool: undefined } : {});
  else await farm.wait(3).then(() => farm.startAtPanel());
  await farm.wait(41);
  const expected = Math.round(100 * (farm.report().progress ?? 0));
  farm.machine.pause();
  await farm.wait(3);
  await atPrinter?.();
  const { slot, from, isFresh } = feedOf(farm);
  expect(isFresh).toBe(false);
  farm.shop.advance(1_000);
  farm.shop.do({ type: 'printer.changeSpool', id: 'P', slot, from, spool: 'NEW', retire: true });
  await farm.wait(7);
  // Whoever comes next only has to resume.
  expect(feedOf(farm)).toMatchObject({ slot, from: 'NEW', isFresh: true });
  farm.machine.resume();
  await farm.wait(10);
  expect(feedOf(farm)).toMatchObject({ from: 'NEW', isFresh: false });
  await farm.wait(70);
  const grams = farm.prints
    .flatMap(({ usage }) => usage)
    .map((figure) => [figure.spool, figure.usedMg / 1_000]);
  return {
    grams,
    old: expect.closeTo(expected, -0.5) as unknown,
    rest: expect.closeTo(100 - expected, -0.5) as unknown,
  };
}

describe.each(['job', 'outside'] as const)('a run-out (%s)', (origin) => {
  it.each(origin === 'job' ? IMITATED_KINDS : SERVING_KINDS)(
    'is split where the print stood on %s',
    async (kind) => {
      const farm = new UsageFixture(kind);
      const { grams, old, rest } = await runOut(farm, origin);
      expect(grams).toEqual([
        ['S', old],
        ['NEW', rest],
      ]);
      expect(farm.shop.spool('S')).toMatchObject({ retired: true, reservedMg: 0, remainingMg: 0 });
      expect(farm.questions).toEqual([]);
    },
  );

  it('does not charge the new spool for an unknown one', async () => {
    const farm = new UsageFixture('moonraker');
    farm.hasChanger = true;
    farm.machine.slots = [newSpool('PLA', '#000000')];
    for (const id of ['S', 'S2', 'S3', 'S4']) farm.shop.do({ type: 'spool.retire', id });
    await farm.wait(10);
    const { grams, old, rest } = await runOut(farm, origin);
    expect(grams).toEqual([
      [null, old],
      ['NEW', rest],
    ]);
  });

  it.each([5, 80])(
    'is noticed if the tray is refilled alike %i s before there is a majority',
    async (seconds) => {
      const farm = new UsageFixture('bambu');
      farm.hasChanger = true;
      await farm.wait(10);
      if (origin === 'job') await farm.start();
      else farm.startAtPanel();
      await farm.wait(40);
      farm.hasMajority = false;
      farm.machine.runOut(1);
      await farm.wait(10);
      farm.machine.load(1, newSpool('PLA', '#000000'));
      farm.machine.resume();
      await farm.wait(seconds);
      farm.hasMajority = true;
      await farm.wait(80);
      expect(farm.grams).toEqual([expect.closeTo(40, -0.7), 0, 0, 0]);
      expect([farm.questions, farm.shop.spool('S').doubt]).toEqual([['spool'], 'changed']);
    },
  );

  it('finds the tray of a changer that has been emptied and refilled', async () => {
    const farm = new UsageFixture('bambu', () => 2);
    farm.hasChanger = true;
    await farm.wait(10);
    const { grams, old, rest } = await runOut(farm, origin, async () => {
      farm.machine.load(3, null);
      await farm.wait(10);
      farm.machine.load(3, newSpool('PLA', '#000000'));
      await farm.wait(10);
    });
    expect(grams).toEqual([
      ['S3', old],
      ['NEW', rest],
    ]);
  });
});

it.each(['linked', 'unlinked'])(
  'asks about an unseen print although only one slot is loaded, if the others are %s',
  async (others) => {
    const farm = new UsageFixture('moonraker');
    farm.hasChanger = true;
    for (const slot of [1, 3, 4]) farm.machine.load(slot, null);
    if (others === 'unlinked') for (const id of ['S', 'S3', 'S4']) farm.shop.do({ type: 'spool.move', id });
    await farm.wait(10);
    await farm.outage(() => {
      farm.machine.load(1, newSpool('PLA', '#000000'));
      farm.startAtPanel();
      farm.machine.advance(200_000);
      farm.machine.load(1, null);
    });
    expect(farm.prints).toMatchObject([{ outcome: 'done', usage: [{ source: 'estimated' }] }]);
    expect(farm.questions).not.toEqual([]);
  },
);

it.each(['paused', 'resumed'])(
  'charges a spool that has run out no more than it fed, if it is weighed while the print is %s',
  async (state) => {
    const farm = new UsageFixture('bambu');
    farm.hasChanger = true;
    await farm.wait(10);
    farm.shop.do(spool('NEW'));
    await farm.start();
    await farm.wait(30);
    farm.machine.runOut(1);
    await farm.wait(60);
    const weigh = () => farm.shop.do({ type: 'spool.weigh', id: 'S', remainingMg: 0 });
    if (state === 'paused') weigh();
    farm.machine.load(1, newSpool('PLA', '#000000'));
    await farm.wait(5);
    farm.shop.do({ type: 'spool.link', id: 'NEW', printer: 'P', slot: 1 });
    farm.machine.resume();
    await farm.wait(20);
    if (state === 'resumed') weigh();
    await farm.wait(60);
    expect(farm.prints[0]?.usage).toMatchObject([
      { spool: 'S', usedMg: expect.closeTo(30_000, -3.7) as unknown },
      { spool: 'NEW', usedMg: expect.closeTo(70_000, -3.7) as unknown },
    ]);
  },
);

it.each(['moonraker', 'bambu', 'elegoo-mqtt'] as const)(
  'asks about a print on %s whose slot holds other filament after an ending that nobody saw',
  async (kind) => {
    const farm = new UsageFixture(kind);
    farm.hasChanger = true;
    await farm.wait(10);
    await farm.start();
    await farm.wait(30);
    await farm.outage(() => {
      farm.machine.runOut(1);
      farm.machine.load(1, newSpool('PETG', '#ff0000'));
      farm.machine.resume();
      farm.machine.advance(200_000);
      farm.startAtPanel();
    });
    if (farm.attempt?.state === 'unknown') farm.shop.do({ type: 'job.finish', id: 'J' });
    await farm.wait(20);
    expect(farm.prints[0]?.usage).toMatchObject([{ spool: 'S', source: 'estimated' }]);
  },
);

describe.each(['job', 'outside'] as const)('the material of a print without spool records (%s)', (origin) => {
  const CHANGE = { type: 'printer.changeSpool', id: 'P', slot: 1, from: null, spool: 'PETG' } as const;
  const wrongIn = ({ shop }: UsageFixture, report: ReturnType<UsageFixture['report']>) =>
    wrongMaterial(shop, shop.printer('P'), report)?.has.material;

  async function pausedOn(kind: DriverKind, hasChanger: boolean) {
    const farm = new UsageFixture(kind);
    farm.hasChanger = hasChanger;
    farm.machine.slots = [newSpool('PLA', '#000000')];
    for (const id of ['S', 'S2', 'S3', 'S4']) farm.shop.do({ type: 'spool.retire', id });
    await farm.wait(10);
    if (origin === 'job') await farm.start({ spool: undefined });
    else farm.startAtPanel();
    await farm.wait(41);
    farm.machine.runOut(1);
    await farm.wait(10);
    farm.shop.do(spool('PETG', {}, { material: 'PETG' }));
    return farm;
  }

  // A Centauri Carbon does not hand out the file that it is printing.
  const kinds = origin === 'job' ? IMITATED_KINDS : SERVING_KINDS.filter((kind) => kind !== 'elegoo-sdcp');

  it.each(kinds)('is known from its file on %s', async (kind) => {
    const farm = await pausedOn(kind, false);
    expect(farm.shop.refusal(CHANGE)).toEqual({
      code: 'changesMaterial',
      params: { wants: 'PLA', has: 'PETG' },
    });
    farm.shop.do({ type: 'spool.move', id: 'PETG', printer: 'P', slot: 1 });
    expect(wrongIn(farm, farm.report())).toBe('PETG');
    farm.shop.do({ ...CHANGE, from: 'PETG', anyway: true });
    expect(wrongIn(farm, farm.report())).toBeUndefined();
  });

  it('outlasts the tray’s memory, and is compared with what the tray reports next', async () => {
    const farm = await pausedOn('bambu', true);
    const state = {
      type: 'printer.setFilament',
      id: 'P',
      filament: { material: 'PLA', colour: 'Black' },
    } as const;
    expect(farm.shop.refusal(CHANGE)).toMatchObject({ code: 'changesMaterial' });
    farm.machine.load(1, newSpool('PLA', '#ffffff'));
    expect(wrongIn(farm, farm.report())).toBeUndefined();
    farm.machine.load(1, newSpool('PETG', '#000000'));
    await farm.wait(10);
    farm.shop.do(state);
    expect(wrongIn(farm, farm.report())).toBe('PETG');
    farm.shop.do({ ...state, filament: { material: 'PETG', colour: 'Black' }, anyway: true });
    expect(wrongIn(farm, farm.report())).toBeUndefined();
  });
});
