/** A follower receives a snapshot over a slow connection while writes continue. */
import { expect, it } from 'vitest';
import { encodeFrame } from '../../transport/frames.ts';
import type { MessageOf } from '../../raft/types.ts';
import type { Timing } from '../options.ts';
import { openShop } from '../testing/cluster.ts';
import { addPrinter } from '../testing/node.ts';

const SNAPSHOT_COMMANDS = 20;

/** Resolves once the first chunk has been sent. */
async function restartOnSlowConnection(bytesPerSecond: number, missed: number, timing: Partial<Timing> = {}) {
  const shop = await openShop({ snapshotCommands: SNAPSHOT_COMMANDS, keepBehindSnapshot: 0, ...timing });
  const leader = shop.node(await shop.ready());
  const [slow = ''] = shop.followers();
  const write = async (count: number, pauseMs = 0) => {
    for (let n = 0; n < count; n++) {
      await shop.settled(leader.running.submit(addPrinter('MK4')));
      await shop.run(pauseMs);
    }
  };
  await shop.stop(slow);
  await write(missed);
  await shop.run(10_000);
  const chunks: MessageOf<'snapshotChunk'>[] = [];
  let freeAt = 0;
  shop.intercept((_from, to, wire) => {
    if (to !== slow || wire.type !== 'raft') return 'pass';
    if (wire.message.type === 'snapshotChunk') chunks.push(wire.message);
    else if (wire.message.type !== 'append') return 'pass';
    freeAt = Math.max(freeAt, shop.now) + (1_000 * encodeFrame(wire).length) / bytesPerSecond;
    return { later: freeAt - shop.now };
  });
  await shop.start(slow);
  await shop.until('a first chunk', () => chunks.length > 0);
  return {
    shop,
    slow,
    write,
    chunks,
    lag: () => leader.printers('MK4') - shop.node(slow).printers('MK4'),
    uncovered: () => leader.storage.entries.length,
    snapshotsSent: () => new Set(chunks.map(({ snapshot }) => snapshot.index)).size,
  };
}

it('catches up with one snapshot under constant writes, even if the transfer outlasts the snapshot interval', async () => {
  const { write, lag, snapshotsSent, uncovered } = await restartOnSlowConnection(30_000, 200);
  await write(400, 30);
  expect(lag()).toBeLessThan(5);
  expect(snapshotsSent()).toBe(1);
  expect(uncovered()).toBeLessThan(2 * SNAPSHOT_COMMANDS);
});

it('rarely resends a chunk when each takes longer than the initial timeout', async () => {
  const { shop, lag, chunks } = await restartOnSlowConnection(1_000, 40);
  await shop.until('it has caught up', () => lag() === 0, 120_000);
  const distinct = new Set(chunks.map(({ offset }) => offset)).size;
  expect(distinct).toBeGreaterThan(15);
  expect(chunks.length - distinct).toBeLessThanOrEqual(4);
});

it('defers leader snapshots only up to the byte limit', async () => {
  const { write, snapshotsSent } = await restartOnSlowConnection(1_000, 40, { catchUpBytes: 20_000 });
  await write(2 * SNAPSHOT_COMMANDS);
  expect(snapshotsSent()).toBe(1);
  await write(4 * SNAPSHOT_COMMANDS);
  expect(snapshotsSent()).toBe(2);
});

it('does not defer snapshots for an unresponsive follower', async () => {
  const { shop, slow, write, uncovered } = await restartOnSlowConnection(1_000, 40);
  await shop.stop(slow);
  await write(5 * SNAPSHOT_COMMANDS, 100);
  expect(uncovered()).toBeLessThan(2 * SNAPSHOT_COMMANDS);
});
