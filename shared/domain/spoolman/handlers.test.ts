import { describe, expect, it } from 'vitest';
import { OWNER } from '../access/permissions.ts';
import { connect, CONNECTED_SETUP, fileJob, reportsOf } from '../testing/connected.ts';
import { token } from '../testing/people.ts';
import { job, printer, ShopFixture, spool } from '../testing/shop-fixture.ts';

const G = 1_000;
const START = { type: 'job.start', id: 'J1', printer: 'P1' } as const;
const FINISH = { type: 'job.finish', id: 'J1' } as const;

/** A 100 g job on spool S1, and a token for `tokenPrinter`. */
function setUp(tokenPrinter?: string) {
  const shop = new ShopFixture().do(printer('P1'), spool('S1'), spool('S2'), job('J1', { spool: 'S1' }), {
    ...token('Voron', 'spoolman'),
    printer: tokenPrinter,
  });
  const report = (id: string, grams: number) =>
    shop
      .as({ kind: 'token', id: 'T-0001' })
      .do({ type: 'spoolman.use', id, mg: grams * G })
      .as(OWNER);
  const used = () => ['S1', 'S2'].map((id) => 1_000 - shop.spool(id).remainingMg / G);
  return { shop, report, used };
}

it('keeps the numbers of generated and imported ids, and never gives one out twice', () => {
  const ids = ['S-SM-7', 'red', 'S-0007', 'S-0002', 'S-SM-2', 'S-3', 'S-0000', 'S-100001'];
  const shop = new ShopFixture().do(...ids.map((id) => spool(id)));
  expect(ids.map((id) => shop.spool(id).spoolman.id)).toEqual([
    7, 100_001, 100_002, 2, 100_003, 100_004, 100_005, 100_006,
  ]);
});

describe('reported usage', () => {
  it("replaces the job's estimate, even across a spool change", () => {
    const { shop, report, used } = setUp('P1');
    shop.do(START);
    report('S1', 30);
    expect(shop.spool('S1').reservedMg).toBe(70 * G);
    shop.do({ type: 'job.changeSpool', id: 'J1', spool: 'S2' });
    report('S2', 50).do(FINISH);
    expect([used(), shop.print('P-0001').usedMg]).toEqual([[30, 50], 80 * G]);
  });

  it('is taken from the spool that the printer names', () => {
    const { shop, report, used } = setUp('P1');
    shop.do(START);
    report('S2', 60);
    report('S2', 60).do(FINISH);
    expect([used(), shop.spool('S1').reservedMg]).toEqual([[0, 120], 0]);
    expect(shop.print('P-0001')).toMatchObject({
      usedMg: 120 * G,
      earlier: [{ spool: 'S2', usedMg: 120 * G }],
    });
  });

  it('is ignored from a connected printer', () => {
    const { shop, report, used } = setUp('P1');
    shop.do(connect('P1'));
    report('S1', 30);
    expect(used()).toEqual([0, 0]);
  });

  it('counts towards the estimate if the token has no printer', () => {
    const { shop, report, used } = setUp();
    shop.do(START);
    report('S1', 30).do(FINISH);
    expect(used()).toEqual([100, 0]);
  });

  it('does not replace the estimate of a print whose reports were ignored until it was disconnected', () => {
    const shop = new ShopFixture().do(...CONNECTED_SETUP, fileJob('J1'), START);
    shop.do({ ...token('Voron', 'spoolman'), printer: 'P1' }, reportsOf(shop, 'P1').advance('starting'));
    shop.do({ type: 'printer.disconnect', id: 'P1' }, FINISH);
    expect(shop.spool('S1').remainingMg).toBe(900 * G);
  });

  it('is not added to what a driver measures for a print started at the printer', () => {
    const shop = new ShopFixture().do(...CONNECTED_SETUP);
    const { run } = reportsOf(shop, 'P1');
    shop.do(run(true), { type: 'spoolman.use', id: 'S1', mg: 100 * G });
    shop.do(run(false, { filamentUsedMm: 33_500 }));
    expect(shop.spool('S1').remainingMg / G).toBeCloseTo(900, 0);
  });

  it('appears in Activity once per print', () => {
    const { shop, report } = setUp('P1');
    const before = shop.archive.activity.length;
    for (let i = 0; i < 200; i++) report('S1', 1).advance(5_000);
    shop.advance(3_600_000);
    report('S1', 1);
    expect(shop.archive.activity.length - before).toBe(2);
  });
});

it('changes nothing about a spool if part of the update is refused', () => {
  const { shop, used } = setUp();
  for (const change of [{ deleted: true }, { filament: 'F-0002' }] as const) {
    shop.do({ type: 'spoolman.addFilament', material: 'ABS', colour: 'Red' });
    expect(shop.refusal({ type: 'spoolman.updateSpool', id: 'S1', usedMg: G, ...change })).toMatchObject({
      code: 'inUse',
    });
  }
  expect(shop.refusal({ type: 'spoolman.updateFilament', id: 'F-0001', material: 'TPU' })).toMatchObject({
    code: 'inUse',
  });
  expect(used()).toEqual([0, 0]);
});
