import { describe, expect, it } from 'vitest';
import { planAgenda, simulate } from '../../dispatch/simulation.ts';
import type { LiveStatus, PlanInput } from '../../dispatch/model.ts';
import { OFFLINE_REPORT } from '../../contract/printer-status.ts';
import { drain } from '../steps.ts';
import { connect } from '../testing/connected.ts';
import { automaticShop, dispatch } from '../testing/dispatch.ts';
import { fileId } from '../testing/files.ts';
import type { ShopFixture } from '../testing/shop-fixture.ts';
import type { PlugSettings, PowerEvent } from './handlers.ts';
import { plugOf } from '../machines/power.ts';
import { DEFAULT_AUTO_OFF } from './schema.ts';

const PLUG: PlugSettings = {
  kind: 'shelly',
  url: 'http://strip',
  channel: '1',
  identity: 'AA',
  autoOff: DEFAULT_AUTO_OFF,
};
const SECRET = { id: 'plug.1', keyId: '0'.repeat(64), ciphertext: 'AAAA' };

const setPlug = (id: string, fields: Partial<PlugSettings> = {}) =>
  ({ type: 'printer.setPlug', id, plug: { ...PLUG, ...fields } }) as const;

function power(shop: ShopFixture, printer: string, event: PowerEvent) {
  const { generation = 0, plug } = shop.printer(printer).connection ?? {};
  const subject = { printer, generation, revision: plug?.revision ?? 0, after: plug?.shutdown?.step ?? null };
  return { type: 'printer.power', ...subject, event } as const;
}

const shopWith = (copies = 1) =>
  automaticShop('P1', 'P2').do(setPlug('P1'), setPlug('P2', { channel: '2' }), {
    type: 'job.create',
    id: 'J',
    fileId: fileId('Würfel 2.gcode'),
    copies,
  });

function switchOff(shop: ShopFixture, event: PowerEvent, ...printers: string[]) {
  for (const id of printers) shop.do(power(shop, id, event)).do(power(shop, id, 'off'));
  return shop;
}

function inputOf(shop: ShopFixture, on: boolean | null = false): PlanInput {
  const statusOf = (id: string): LiveStatus =>
    plugOf(shop.printer(id))?.shutdown
      ? { ...OFFLINE_REPORT, stale: true, plug: { on, watts: null, problem: null } }
      : { ...OFFLINE_REPORT, state: 'idle', stale: false };
  return { shop, now: shop.now, statuses: new Map(['P1', 'P2'].map((id) => [id, statusOf(id)])) };
}

describe('a plug', () => {
  it('serves one printer with each relay, under any address', () => {
    const refusal = { code: 'plugInUse', params: { printer: 'P1' } };
    expect(shopWith().try(setPlug('P2', { url: 'http://strip.local' }))).toEqual({ ok: false, refusal });
  });

  it('keeps its login through other changes, and takes it along when it goes', () => {
    const shop = shopWith().do(
      { ...setPlug('P1'), secret: SECRET },
      setPlug('P1', { autoOff: null }),
      connect('P1'),
    );
    expect([plugOf(shop.printer('P1'))?.secretName, shop.secrets.size]).toEqual([SECRET.id, 1]);
    expect(shop.do({ type: 'printer.setPlug', id: 'P1', plug: null }).secrets.size).toBe(0);
    shop.do({ ...setPlug('P1'), secret: SECRET }, { type: 'printer.disconnect', id: 'P1' });
    expect(shop.secrets.size).toBe(0);
  });

  it('stops switching off when the connection leads to another machine', () => {
    const shop = shopWith().do(connect('P1', { url: 'http://elsewhere' }));
    expect(plugOf(shop.printer('P1'))?.autoOff).toBeNull();
  });

  it('lets either a start or a shutdown into the log, whichever comes first', () => {
    const shop = shopWith(2);
    const off = power(shop, 'P1', 'idle');
    const start = dispatch(shop, 'J', 'P2');
    shop.do(dispatch(shop, 'J', 'P1'), power(shop, 'P2', 'idle'));
    expect([shop.try(off).ok, shop.try(start).ok]).toEqual([false, false]);
  });

  it('is not switched by a former owner', () => {
    const shop = shopWith();
    const late = power(shop, 'P1', 'idle');
    shop.do({
      type: 'printer.assign',
      assignments: [{ printer: 'P1', generation: late.generation, owner: 'b' }],
    });
    expect(shop.try(late).ok).toBe(false);
  });
});

describe('printers on standby', () => {
  it('stay off while another printer is free', () => {
    const plan = drain(planAgenda(inputOf(switchOff(shopWith(), 'idle', 'P1'))));
    expect([plan.starts.map(({ printer }) => printer), plan.wakes]).toEqual([['P2'], []]);
  });

  it.each([1, 2])('are switched on one for each of %i copies', (copies) => {
    const shop = switchOff(shopWith(copies), 'idle', 'P1', 'P2');
    const { wakes } = drain(planAgenda(inputOf(shop)));
    expect(wakes).toHaveLength(copies);
    shop.do(...wakes.map((wake) => ({ type: 'printer.wake', ...wake }) as const));
    const plan = drain(planAgenda(inputOf(shop)));
    expect([plan.wakes, plan.jobs.get('J')]).toEqual([[], { code: 'switchingOn' }]);
  });

  it.each<[PowerEvent, boolean | null, boolean]>([
    ['idle', false, true],
    ['idle', null, false],
    ['askedOff', false, false],
  ])('after %s, with the plug reading %s, count in the forecast: %s', (event, on, counts) => {
    const shop = switchOff(shopWith(), event, 'P1', 'P2');
    expect(drain(simulate(inputOf(shop, on))).jobs.get('J')?.finishAt !== null).toBe(counts);
  });
});
