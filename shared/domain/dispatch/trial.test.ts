import { describe, expect, it } from 'vitest';
import { DEFAULT_SETTINGS } from '../settings/schema.ts';
import { clearPlate, connect, CONNECTED_SETUP, fileJob, reportsOf } from '../testing/connected.ts';
import { automaticShop, dispatch, endAs } from '../testing/dispatch.ts';
import { job, ShopFixture } from '../testing/shop-fixture.ts';
import { printerBlock } from '../preflight/automatic.ts';
import { isAutomatic, needsTrialPrint } from '../machines/confirmation.ts';

const traits = { formats: ['gcode'], uniqueIdentity: true, experimental: true } as const;
const TURN_ON = { type: 'printer.edit', id: 'P1', autoDispatch: true } as const;

const identify = (shop: ShopFixture, identity: string | null) =>
  shop.do(reportsOf(shop, 'P1').identify({ traits, identity }));

function reconnect(shop: ShopFixture, identity: string | null, settings: object = {}): ShopFixture {
  identify(shop.do(connect('P1', { traits, url: 'new.local', ...settings })), identity);
  return shop.printer('P1').state === 'plate' ? shop.do(clearPlate(shop, 'P1')) : shop;
}

const onTrial = (identity: string | null = 'A') =>
  reconnect(new ShopFixture().do(...CONNECTED_SETUP), identity);

function start(shop: ShopFixture, id: string): ShopFixture {
  if (shop.printer('P1').state === 'plate') shop.do(clearPlate(shop, 'P1'));
  return shop.do(fileJob(id), { type: 'job.start', id, printer: 'P1' });
}

const print = (shop: ShopFixture, id = 'J1') => endAs(start(shop, id), 'done');
const isTrial = (shop: ShopFixture) => needsTrialPrint(shop.printer('P1'));

describe('a printer with an experimental driver', () => {
  it('gets automatic dispatch after one print has succeeded', () => {
    const shop = onTrial();
    expect(shop.refusal(TURN_ON)).toEqual({ code: 'onTrial', params: { printer: 'P1' } });
    expect(isTrial(endAs(start(shop, 'J0'), 'failed'))).toBe(true);
    print(shop).do(TURN_ON, fileJob('J2'));
    shop.do(clearPlate(shop, 'P1')).do(dispatch(shop, 'J2'));
  });

  it('starts nothing by itself if it was automatic before, until a person has confirmed the first plate', () => {
    const shop = reconnect(automaticShop('P1'), 'A').do(
      { ...TURN_ON, note: 'Still editable' },
      fileJob('J2'),
    );
    expect(isAutomatic(shop.printer('P1'))).toBe(false);
    expect(printerBlock(shop.printer('P1'), DEFAULT_SETTINGS, 0)).toEqual({ code: 'onTrial' });
    expect(shop.refusal(dispatch(shop, 'J2'))).toMatchObject({ code: 'staleReport' });
    print(
      shop.do({ type: 'printer.edit', id: 'P1', selfClearing: true, clears: 'plate', ejectSnippet: 'G1 Y0' }),
    );
    expect(shop.printer('P1').state).toBe('ready');
    expect(shop.refusal(dispatch(shop, 'J2'))).toMatchObject({ code: 'staleReport' });
    shop.do(clearPlate(shop, 'P1')).do(dispatch(shop, 'J2'));
  });

  it("is not proved by a person's word, or by a print from its panel", () => {
    const shop = start(onTrial(), 'J1');
    shop.do(reportsOf(shop, 'P1').advance('starting'));
    shop.do(reportsOf(shop, 'P1').advance('unknown'), { type: 'job.finish', id: 'J1' });
    shop.do(clearPlate(shop, 'P1'), job('J2'));
    shop.do({ type: 'job.start', id: 'J2', printer: 'P1', spool: 'S1' }, { type: 'job.finish', id: 'J2' });
    shop.do(reportsOf(shop, 'P1').run(true)).do(reportsOf(shop, 'P1').run(false, { outcome: 'done' }));
    expect([...shop.prints.values()].map(({ outcome }) => outcome)).toEqual(['done', 'done', 'done']);
    expect(isTrial(shop)).toBe(true);
  });

  it('is on trial again if its only print is rejected, but not if one of two is', () => {
    const shop = print(onTrial());
    const reject = (id: string) => shop.do({ type: 'job.reject', id, reason: 'Nothing on the plate' });
    expect(isTrial(reject('J1'))).toBe(true);
    expect(isTrial(shop.do({ type: 'activity.undo', id: String(shop.archive.activity.length) }))).toBe(false);
    print(shop, 'J2');
    expect(isTrial(reject('J2'))).toBe(false);
  });

  it.each([
    ['the same printer at a new address', 'A', 'A', { url: 'moved.local' }, false],
    ['a changed camera', null, null, { cameraUrl: 'http://camera.local' }, false],
    ['another printer', 'A', 'B', { url: 'moved.local' }, true],
    ['a new address, without an identity', null, null, { url: 'moved.local' }, true],
    ['a replaced or reset printer', 'A', 'A', { retrust: true }, true],
    ['another driver', 'A', 'A', { kind: 'octoprint' }, true],
  ])('after connecting %s', (_, before, after, settings, expected) => {
    expect(isTrial(reconnect(print(onTrial(before)), after, settings))).toBe(expected);
  });

  it('needs no trial once an update no longer calls the driver experimental', () => {
    const shop = onTrial();
    shop.do(
      reportsOf(shop, 'P1').identify({ traits: { formats: ['gcode'], uniqueIdentity: true } }),
      TURN_ON,
    );
  });
});
