/** Faults that can lose acknowledged writes: a data folder restored from an older copy, and a forced recovery. */
import type { Random } from '../../cluster/raft/testing/random.ts';
import { ensure } from '../../cluster/raft/testing/violation.ts';
import { compareLogs } from '../../node/recovery/plan.ts';
import type { StateMachine } from '../../cluster/replica/state-machine/state-machine.ts';
import type { SimWorkstation } from './workstation.ts';

export type Disaster = 'rollback' | 'recovery';

export type Stage = Readonly<{
  shop: readonly SimWorkstation[];
  random: Random;
  /** Lets the clients work for a while, under ordinary faults. */
  work: () => Promise<void>;
  /** Continues with only these workstations, in a new epoch. */
  continueWith: (survivors: readonly SimWorkstation[]) => void;
  /** Ends all faults and waits until the workstations agree. */
  heal: () => Promise<void>;
}>;

/** Whatever any other disk knew to be committed must end up in the shop or in an export. */
export async function rollBack({ shop, random, work, heal }: Stage): Promise<void> {
  const victim = random.pick(shop);
  const others = shop.filter((workstation) => workstation !== victim);
  const absent = others.filter(() => random.chance(0.5));
  const restore = victim.copyFolder();
  for (const workstation of absent) workstation.crash();
  if (random.chance(0.5)) victim.crash();
  victim.start();
  await work();
  for (const workstation of random.chance(0.7) ? shop : [victim]) workstation.crash();
  restore();
  const committed = committedRecords(shop);
  for (const workstation of shop) workstation.exports = [];
  for (const workstation of [victim, ...absent]) workstation.start();
  await work();
  committed.push(...committedRecords(shop));
  await heal();
  ensureKept(committed, [victim.replica, ...shop.flatMap(({ exports }) => exports ?? [])]);
}

/** Whatever any survivor knew to be committed must be in the recovered shop. */
export async function recover({ shop, random, work, continueWith, heal }: Stage): Promise<void> {
  await work();
  for (const workstation of shop) workstation.crash();
  const creator = random.pick(shop);
  const survivors = shop.filter((workstation) => workstation === creator || random.chance(0.4));
  const committed = committedRecords(survivors);
  const machine = survivors
    .map(({ disk }) => disk.state('all'))
    .reduce((best, next) => (compareLogs(next, best) > 0 ? next : best));
  const { bootstrap, roster } = machine;
  if (bootstrap === null) throw new Error('the survivors have no shop');
  machine.startEpoch(
    { ...bootstrap, epoch: 1, members: bootstrap.members.filter(({ id }) => id === creator.id) },
    {
      ...roster,
      members: roster.members.filter(({ id }) => survivors.some((survivor) => survivor.id === id)),
    },
  );
  for (const survivor of survivors)
    survivor.startEpoch(creator.id, survivor === creator ? machine.freeze() : null);
  continueWith(survivors);
  await work();
  committed.push(...committedRecords(survivors));
  await heal();
  ensureKept(committed, [creator.replica]);
}

type State = Pick<StateMachine, 'shop'>;

/** The printers that clients add once and never change. */
const recordsOf = ({ shop }: State): string[] =>
  [...shop.printers.values()].map(({ model }) => model).filter((model) => model.startsWith('once-'));

const committedRecords = (shop: readonly SimWorkstation[]): string[] =>
  shop.flatMap(({ disk }) => recordsOf(disk.state('committed')));

function ensureKept(records: readonly string[], states: readonly (State | null)[]): void {
  const kept = new Set(states.filter((state) => state !== null).flatMap(recordsOf));
  for (const record of records)
    ensure(kept.has(record), () => `${record} was committed but is silently lost`);
}
