/** More is asked of a shop, or of one of its workstations, than it gets done: that must not make still more work. */
import { describe, expect, it } from 'vitest';
import { MAX_BATCH } from '../../shared/domain/commands.ts';
import { NotApplied, OutcomeUnknown } from './errors.ts';
import { MAX_SENT } from './submissions.ts';
import { openShop } from './testing/shop.ts';
import { addPrinter } from './testing/workplace.ts';
import type { WireMessage } from './wire.ts';

const isRaft = (message: WireMessage, type: string) =>
  message.type === 'raft' && message.message.type === type;

describe.each(['who leads', 'who follows'])('while a majority takes long, at %s', (where) => {
  async function slowShop(ms: number) {
    const shop = await openShop();
    const leader = await shop.ready();
    const { running } = shop.node(where === 'who leads' ? leader : shop.followers()[0]!);
    const lastIndex = () => shop.node(leader).running.core.lastIndex;
    const before = lastIndex();
    shop.meddle((_from, _to, message) => (isRaft(message, 'appendReply') ? { later: ms } : 'pass'));
    return { shop, running, appended: () => lastIndex() - before };
  }

  it('a write that waits in the log is not put there again', async () => {
    const { shop, running, appended } = await slowShop(4_000);
    expect(await shop.settled(running.submit(addPrinter('MK4')))).toMatchObject({ ok: true });
    expect(appended()).toBe(1);
  });

  it('only so much is left in doubt, and the rest is certainly not applied', async () => {
    const { shop, running, appended } = await slowShop(8_000);
    const commands = Array.from({ length: MAX_BATCH }, () => ({ type: 'printer.clear', id: 'P' }) as const);
    const asked = Array.from({ length: 10 }, () => running.submit({ type: 'batch', commands }));
    const errors = await shop.settled(Promise.all(asked.map((one) => one.catch((cause: unknown) => cause))));
    const sent = MAX_SENT / MAX_BATCH;
    const refusal = new NotApplied('too many changes are under way on this workstation; try again');
    expect(errors).toEqual(asked.map((_, n): unknown => (n < sent ? expect.any(OutcomeUnknown) : refusal)));
    expect(appended()).toBe(sent);
  });
});

it('a write that was lost is sent again, though the log never rests', async () => {
  const shop = await openShop();
  const leader = await shop.ready();
  const follower = shop.node(shop.followers()[0]!);
  let forwards = 0;
  shop.meddle((_from, _to, message) => {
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
