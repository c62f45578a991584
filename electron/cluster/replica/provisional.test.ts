import { expect, it } from 'vitest';
import { CommandSchema } from '#shared/domain/commands.ts';
import { toProvisional } from '../raft/provisional.ts';
import { NotApplied } from './errors.ts';
import { StateMachine } from './state-machine/state-machine.ts';
import { openShop, type TestCluster } from './testing/cluster.ts';

async function update(cluster: TestCluster, id: string): Promise<void> {
  await cluster.stop(id);
  const { storage } = cluster.node(id);
  const machine = new StateMachine();
  for (const entry of storage.entries) machine.apply(entry);
  const frozen = machine.freeze();
  const { meta, hardState } = toProvisional({ ...storage.restored(), meta: frozen.meta }, id);
  Object.assign(storage, { hardState, entries: [], snapshot: { meta, records: [...frozen.records] } });
}

it('answers no read from a provisional state, although it reaches further than the leader', async () => {
  const cluster = await openShop();
  const former = await cluster.ready();
  const others = cluster.followers();
  const replica = () => cluster.node(former).replica!;
  const stopLosing = cluster.intercept((from) => (from === former ? 'lose' : 'pass'));
  for (let n = 0; n < 20; n++)
    replica()
      .submit(CommandSchema.parse({ type: 'printer.create', maker: 'M', model: 'Unconfirmed' }))
      .catch(() => undefined);
  await cluster.run(50);
  for (const id of [former, ...others]) await update(cluster, id);
  stopLosing();
  for (const id of others) await cluster.start(id);
  const leader = await cluster.ready();

  const allowSnapshots = cluster.intercept((_from, _to, wire) =>
    wire.type === 'raft' && wire.message.type === 'snapshotChunk' ? 'lose' : 'pass',
  );
  await cluster.start(former);
  await cluster.until('its leader', () => replica().core.leader === leader);
  expect(replica().appliedIndex).toBeGreaterThan(cluster.node(leader).replica!.appliedIndex);
  expect(await cluster.settled(replica().barrier())).toBeInstanceOf(NotApplied);

  allowSnapshots();
  await cluster.until('the replacement', () => !replica().isProvisional);
  expect(await cluster.settled(replica().barrier())).toBeUndefined();
  expect(replica().shop.printers.size).toBe(0);
  expect(cluster.node(former).fatal).toBeNull();
});
