/** Overloading a shop or a workstation must not create additional work. */
import { describe, expect, it } from 'vitest';
import { MAX_BATCH } from '#shared/domain/commands.ts';
import { NotApplied, OutcomeUnknown } from '../errors.ts';
import { MAX_COMMANDS, MAX_SENT } from './pending-writes.ts';
import { openShop } from '../testing/cluster.ts';
import { addPrinter } from '../testing/node.ts';
import type { WireMessage } from '../wire.ts';

const FULL_BATCH = {
  type: 'batch',
  commands: Array.from({ length: MAX_BATCH }, () => ({ type: 'printer.clear', id: 'P' }) as const),
} as const;

const isRaft = (message: WireMessage, type: string) =>
  message.type === 'raft' && message.message.type === type;

describe.each(['the leader', 'a follower'])('with a slow quorum, on %s', (role) => {
  async function slowShop(ms: number) {
    const shop = await openShop();
    const leader = await shop.ready();
    const { running } = shop.node(role === 'the leader' ? leader : shop.followers()[0]!);
    const lastIndex = () => shop.node(leader).running.core.lastIndex;
    const before = lastIndex();
    shop.intercept((_from, _to, message) => (isRaft(message, 'appendReply') ? { later: ms } : 'pass'));
    return { shop, running, appended: () => lastIndex() - before };
  }

  it('does not append a pending write twice', async () => {
    const { shop, running, appended } = await slowShop(4_000);
    expect(await shop.settled(running.submit(addPrinter('MK4')))).toMatchObject({ ok: true });
    expect(appended()).toBe(1);
  });

  it('limits writes with an unknown outcome and rejects the rest as not applied', async () => {
    const { shop, running, appended } = await slowShop(8_000);
    const submitted = Array.from({ length: 10 }, () => running.submit(FULL_BATCH));
    const errors = await shop.settled(
      Promise.all(submitted.map((request) => request.catch((cause: unknown) => cause))),
    );
    const sent = MAX_SENT / MAX_BATCH;
    const refusal = new NotApplied('too many changes are pending on this workstation; try again');
    expect(errors).toEqual(
      submitted.map((_, n): unknown => (n < sent ? expect.any(OutcomeUnknown) : refusal)),
    );
    expect(appended()).toBe(sent);
  });

  it('neither delays nor rejects a single command because of batches', async () => {
    const { shop, running } = await slowShop(3_000);
    const submitted = Array.from({ length: MAX_COMMANDS / MAX_BATCH }, () => running.submit(FULL_BATCH));
    const batches = Promise.allSettled(submitted);
    expect(await shop.settled(running.submit(addPrinter('MK4')))).toMatchObject({ ok: true });
    await shop.settled(batches);
  });
});

it('resends a lost write even if the log is never idle', async () => {
  const shop = await openShop();
  const leader = await shop.ready();
  const follower = shop.node(shop.followers()[0]!);
  let forwards = 0;
  shop.intercept((_from, _to, message) => {
    if (message.type === 'forward') return forwards++ === 0 ? 'lose' : 'pass';
    return isRaft(message, 'appendReply') ? { later: 300 } : 'pass';
  });
  const answer = follower.running.submit(addPrinter('MK4'));
  const others: Promise<unknown>[] = [];
  for (let n = 0; n < 25; n++) {
    others.push(shop.node(leader).running.submit(addPrinter('other')));
    await shop.run(100);
  }
  expect(follower.printers('MK4')).toBe(1);
  await shop.settled(Promise.all([answer, ...others]));
});

describe('a lagging follower', () => {
  async function behind(ms: number) {
    const shop = await openShop();
    const leader = shop.node(await shop.ready());
    const slow = shop.node(shop.followers()[0]!);
    const catchUp = shop.intercept((_from, to, message) =>
      to === slow.id && isRaft(message, 'append') ? 'lose' : 'pass',
    );
    for (const model of ['one', 'two']) await shop.settled(leader.running.submit(addPrinter(model)));
    await shop.run(ms);
    return { shop, leader, slow, catchUp };
  }

  it('reports lag that its own log does not show', async () => {
    const { shop, slow, catchUp } = await behind(2_000);
    expect(slow.running.status()).toMatchObject({ lag: 2, applied: slow.running.core.commit });
    catchUp();
    await shop.until('it has caught up', () => slow.running.status().lag === 0);
  });

  it('accepts writes during a short lag and does not resend them', async () => {
    const { shop, leader, slow, catchUp } = await behind(1_500);
    const before = leader.running.core.lastIndex;
    const answer = slow.running.submit(addPrinter('MK4'));
    await shop.run(2_500);
    expect([leader.printers('MK4'), leader.running.core.lastIndex]).toEqual([1, before + 1]);
    catchUp();
    expect(await shop.settled(answer)).toMatchObject({ ok: true });
  });

  it('rejects writes during a long lag until it has caught up', async () => {
    const { shop, leader, slow, catchUp } = await behind(5_500);
    expect(await shop.settled(slow.running.submit(addPrinter('MK4')))).toEqual(
      new NotApplied('this workstation is still catching up with the others; try again in a moment'),
    );
    expect(slow.running.status().behindMs).toBeGreaterThan(7_000);
    const answer = slow.running.submit(addPrinter('MINI'));
    catchUp();
    expect(await shop.settled(answer)).toMatchObject({ ok: true });
    expect(slow.running.status().behindMs).toBe(0);
    expect([leader.printers('MK4'), leader.printers('MINI')]).toEqual([0, 1]);
  });
});

it('ignores progress reported by followers and former leaders', async () => {
  const shop = await openShop();
  const leader = await shop.ready();
  const [first = '', second = ''] = shop.followers();
  const healthy = { damaged: false, forked: false, stalled: false, wall: 0 };
  const far = { type: 'status', applied: 1_000, last: 1_000, ...healthy } as const;
  const lags = () => [first, second].map((id) => shop.node(id).running.status().lag);
  shop.sendAs(second, first, far);
  await shop.run(6_000);
  expect(lags()).toEqual([0, 0]);
  for (const id of [first, second]) shop.sendAs(leader, id, far);
  await shop.run(6_000);
  expect(lags()).not.toContain(0);
  await shop.stop(leader);
  await shop.ready();
  for (const id of [first, second])
    expect(await shop.settled(shop.node(id).running.submit(addPrinter(id)))).toMatchObject({ ok: true });
});
