import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { DEFAULT_SETTINGS } from '#shared/contract/desktop.ts';
import type { Health } from '#shared/contract/health.ts';
import { CONNECTED_SETUP, reportsOf } from '#shared/domain/testing/connected.ts';
import { job, printer, ShopFixture, spool } from '#shared/domain/testing/shop-fixture.ts';
import { KeepAwake, LINGER_MS } from './keep-awake.ts';
import { aHealth } from './testing/fake-workstation.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** This computer is the first of three. */
function healthWith(mode: Health['mode'], ...changes: Partial<Health['members'][number]>[]): Health {
  const health = aHealth({ mode });
  const members = health.members.map((member, n) => ({ ...member, ...changes[n] }));
  return { ...health, members };
}

function setup(shop: ShopFixture, health: Health, { keepAwake = true, startsAtLogin = true } = {}) {
  const blocked = new Set<number>();
  const pc = { blocked, health, setHealth: (_: Health): void => undefined };
  const awake = new KeepAwake({
    blocker: { start: () => blocked.add(blocked.size + 1).size, stop: (id) => blocked.delete(id) },
    settings: { get: () => ({ ...DEFAULT_SETTINGS, keepAwake }), subscribe: () => () => undefined },
    startsAtLogin: () => Promise.resolve(startsAtLogin),
    onChange: () => undefined,
  });
  const stop = awake.watch({
    shop,
    health: () => pc.health,
    watchHealth: (listener) => {
      pc.setHealth = (next) => listener((pc.health = next));
      return () => undefined;
    },
  });
  return Object.assign(pc, { awake, stop });
}

const idle = () => new ShopFixture().do(...CONNECTED_SETUP);
function printing() {
  const shop = idle();
  return shop.do(reportsOf(shop, 'P1').run(true));
}

describe('the only computer of a shop', () => {
  const alone = healthWith('standalone');

  it('stays awake during a print and for a while after it', async () => {
    const shop = printing();
    const pc = setup(shop, alone);
    await vi.advanceTimersByTimeAsync(2 * LINGER_MS);
    shop.do(reportsOf(shop, 'P1').run(false, { outcome: 'done' }));
    await vi.advanceTimersByTimeAsync(LINGER_MS / 2);
    expect(pc.blocked.size).toBe(1);
    await vi.advanceTimersByTimeAsync(LINGER_MS);
    expect(pc.blocked.size).toBe(0);
  });

  it('stays awake for a job that a printer may start by itself, but not for one on hold', () => {
    const shop = idle().do(job('J'));
    expect(setup(shop, alone).blocked.size).toBe(0);
    shop.do({ type: 'printer.edit', id: 'P1', autoDispatch: true });
    expect(setup(shop, alone).blocked.size).toBe(1);
    shop.do({ type: 'job.hold', id: 'J', held: true });
    expect(setup(shop, alone).blocked.size).toBe(0);
  });

  it('may sleep during a print on a printer that it cannot see', () => {
    const shop = new ShopFixture().do(printer('P1'), spool('A'), job('J'));
    shop.do({ type: 'job.start', id: 'J', printer: 'P1', spool: 'A' });
    expect(setup(shop, alone).blocked.size).toBe(0);
  });

  it('may sleep if a person says so, or the workstation has stopped', () => {
    expect(setup(printing(), alone, { keepAwake: false }).blocked.size).toBe(0);
    const pc = setup(printing(), alone);
    pc.stop();
    expect(pc.blocked.size).toBe(0);
  });
});

it('one of three may sleep until another does, unless one is always on', () => {
  const pc = setup(printing(), healthWith('healthy'));
  expect(pc.blocked.size).toBe(0);
  pc.setHealth(healthWith('degraded', {}, { reachable: false }));
  expect(pc.blocked.size).toBe(1);
  pc.setHealth(healthWith('degraded', {}, { reachable: false }, { pinned: true }));
  expect(pc.blocked.size).toBe(0);
});

it.each([
  [{}, 1, []],
  [{ keepAwake: false }, 0, ['maySleep']],
  [{ startsAtLogin: false }, 1, ['noAutostart']],
])(
  'an idle computer that is always on, with %o, warns of what could stop it',
  async (options, size, codes) => {
    const pc = setup(idle(), healthWith('healthy', { pinned: true }), options);
    await vi.advanceTimersByTimeAsync(0);
    expect([pc.blocked.size, pc.awake.warnings.map(({ code }) => code)]).toEqual([size, codes]);
  },
);
