import { expect, it } from 'vitest';
import { HOUR_MS, MINUTE_MS } from '#shared/lib/time.ts';
import { ShopClock } from './shop-clock.ts';

const NOW = Date.UTC(2027, 5, 1);

/** A workstation whose clock is `offset` ms off, and whose log ends at the true time. */
function setUp(offset: number) {
  const world = { offset, elapsed: 0, log: NOW, peers: [] as string[] };
  const boot = () => {
    const clock = new ShopClock({
      self: 'a',
      clock: { wall: () => NOW + world.elapsed + world.offset, monotonic: () => world.elapsed },
      peerClocks: () => new Map(world.peers.map((id) => [id, NOW + world.elapsed])),
      logTime: () => world.log,
      isTrusted: false,
    });
    clock.start();
    return clock;
  };
  const clock = boot();
  const writeAfter = (ms: number) => {
    world.elapsed += ms;
    return (world.log = clock.now());
  };
  return { world, clock, boot, writeAfter };
}

it('counts on from the log, past every lease, until it hears the time from the others', () => {
  const { world, clock, writeAfter } = setUp(-NOW);
  expect([writeAfter(0), writeAfter(HOUR_MS)]).toEqual([NOW + 61_000, NOW + 61_000 + HOUR_MS]);
  world.peers = ['b'];
  expect([writeAfter(MINUTE_MS), clock.isPlausible]).toEqual([NOW + HOUR_MS + MINUTE_MS, false]);
});

it('keeps a far future out of the log, and recovers once the clock is corrected', () => {
  const { world, clock, writeAfter } = setUp(50_000 * HOUR_MS);
  expect([writeAfter(0), clock.isPlausible]).toEqual([NOW + 61_000, false]);
  world.offset = 0;
  expect([clock.isPlausible, clock.now()]).toEqual([true, NOW]);
});

it('believes a clock that has caught up with the log, although guesses were logged meanwhile', () => {
  const { clock, boot, writeAfter } = setUp(-HOUR_MS);
  writeAfter(0);
  writeAfter(50 * MINUTE_MS);
  expect(clock.isPlausible).toBe(false);
  expect([writeAfter(10 * MINUTE_MS), clock.isPlausible, boot().isPlausible]).toEqual([NOW, true, true]);
});

it('believes a person, also after a restart, until the clock is changed again', () => {
  const { world, clock, boot, writeAfter } = setUp(-100 * HOUR_MS);
  clock.confirm();
  expect([writeAfter(0), clock.isPlausible, boot().isPlausible]).toEqual([NOW - 100 * HOUR_MS, true, true]);
  world.offset -= HOUR_MS;
  expect(clock.isPlausible).toBe(false);
});

it('warns at once, but gives up the lead only if the difference lasts', () => {
  const { world, clock } = setUp(HOUR_MS);
  world.peers = ['b', 'c'];
  clock.periodicTick();
  expect(clock.warnings('a', (id) => id.toUpperCase())).toEqual([
    { code: 'clockImplausible', name: 'A', problem: 'outvoted', leader: true, aheadMs: HOUR_MS },
  ]);
  expect(clock.isWrong('a')).toBe(false);
  world.elapsed += 2_000;
  clock.periodicTick();
  expect([clock.isWrong('a'), clock.isWrong('b')]).toEqual([true, false]);
});
