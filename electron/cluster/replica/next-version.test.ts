/** The version gate, exercised with a second copy of the program that supports one more rules version. */
import { expect, it, vi } from 'vitest';
import { RULES_VERSION } from '#shared/domain/versions.ts';
import { NewerEntryError, NewerSnapshotError } from './errors.ts';
import { StateMachine } from './state-machine/state-machine.ts';
import { addPrinter, firstEntry } from './testing/node.ts';

const NEXT = RULES_VERSION + 1;

vi.resetModules();
vi.doMock('#shared/domain/versions.ts', async (original) => ({
  ...(await original<object>()),
  RULES_VERSION: NEXT,
}));
// The cluster was created by the current program, before the update.
vi.doMock('./testing/node.ts', async (original) => ({ ...(await original<object>()), firstEntry }));
const { openShop } = await import('./testing/cluster.ts');
const { StateMachine: NextMachine } = await import('./state-machine/state-machine.ts');

/** A cluster of updated nodes that has committed one write under the current rules. */
async function updatedCluster() {
  const shop = await openShop();
  const leader = shop.node(await shop.ready());
  await shop.settled(leader.running.submit(addPrinter('before')));
  const upgrade = async () => {
    leader.running.upgradeRules(NEXT);
    await shop.until('the upgrade', () =>
      shop.followers().every((id) => shop.node(id).running.rules === NEXT),
    );
    await shop.settled(leader.running.submit(addPrinter('after')));
  };
  const replayOn = (machine: StateMachine) => {
    for (const entry of leader.storage.entries) machine.apply(entry);
    return machine;
  };
  return { leader, upgrade, replayOn };
}

it('updated nodes announce the next version but keep writing the current one', async () => {
  const { leader, replayOn } = await updatedCluster();
  expect([...leader.running.knownRules.values()]).toEqual([NEXT, NEXT]);
  expect(replayOn(new StateMachine()).digest).toBe(leader.running.status().digest);
});

it('an outdated node stops just before the upgrade entry', async () => {
  const { leader, upgrade, replayOn } = await updatedCluster();
  const before = [leader.running.appliedIndex, leader.running.status().digest];
  await upgrade();
  expect(leader.printers('after')).toBe(1);

  const outdated = new StateMachine();
  expect(() => replayOn(outdated)).toThrow(NewerEntryError);
  expect([outdated.index, outdated.digest]).toEqual(before);
});

it('only an updated node restores a snapshot taken after the upgrade', async () => {
  const { upgrade, replayOn } = await updatedCluster();
  await upgrade();
  const records = [...replayOn(new NextMachine()).freeze().records];
  const restoreOn = (machine: StateMachine) => {
    for (const record of records) machine.restore(record);
    machine.finishRestore();
    return machine;
  };
  expect(restoreOn(new NextMachine()).version).toBe(NEXT);
  expect(() => restoreOn(new StateMachine())).toThrow(NewerSnapshotError);
});
