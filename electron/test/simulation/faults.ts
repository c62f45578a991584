/** The simulation's faults and their seeded weights. */
import type { Random } from '../../cluster/raft/testing/random.ts';
import type { SimNetwork } from './network.ts';
import { NEWEST_FORMAT } from './updates.ts';
import type { SimWorkstation } from './workstation.ts';

export type Fault =
  | 'nothing'
  | 'crash'
  | 'start'
  | 'power cut'
  | 'sleep'
  | 'freeze'
  | 'wake'
  | 'cut'
  | 'one way'
  | 'partition'
  | 'disconnect'
  | 'heal the network'
  | 'disk hangs'
  | 'disk full'
  | 'write fails'
  | 'damage'
  | 'heal the disks'
  | 'clock drift'
  | 'clock steps'
  | 'shut down'
  | 'update';

export type Weights = Readonly<Record<Fault, number>>;

export type World = Readonly<{ shop: readonly SimWorkstation[]; network: SimNetwork; random: Random }>;

/**
 * Swarm testing (Groce et al., ISSTA 2012): each run omits some faults so that they do not mask each other.
 */
export function drawWeights(random: Random): Weights {
  const maybe = (weight: number) => (random.chance(0.5) ? weight : 0);
  return {
    nothing: random.between(5, 30),
    crash: maybe(2),
    start: 4,
    'power cut': maybe(0.3),
    sleep: maybe(1),
    freeze: maybe(1),
    wake: 4,
    cut: maybe(2),
    'one way': maybe(2),
    partition: maybe(1),
    disconnect: maybe(2),
    'heal the network': 3,
    'disk hangs': maybe(1),
    'disk full': maybe(0.5),
    'write fails': maybe(1),
    damage: maybe(2),
    'heal the disks': 3,
    'clock drift': maybe(1),
    'clock steps': maybe(1),
    'shut down': maybe(1),
    update: 0,
  };
}

/** @returns a description of the target, or null if the fault does not apply now */
export function injectFault({ shop, network, random }: World, fault: Fault): string | null {
  const leader = shop.find(({ view }) => view?.role === 'leader');
  // Favour the leader, where faults do the most harm.
  const victim = leader !== undefined && random.chance(0.4) ? leader : random.pick(shop);
  const other = random.pick(shop);
  const { id } = victim;
  switch (fault) {
    case 'nothing':
      return null;
    case 'crash':
      victim.crash();
      return id;
    case 'start': {
      const off = shop.filter(({ isOn }) => !isOn);
      if (off.length === 0) return null;
      const chosen = random.pick(off);
      chosen.start();
      return chosen.id;
    }
    case 'power cut':
      for (const workstation of shop) workstation.crash();
      return 'all';
    case 'sleep':
      victim.sleep('sleeps');
      return id;
    case 'freeze':
      victim.sleep('frozen');
      return id;
    case 'wake': {
      const asleep = shop.filter(({ isOn, isAwake }) => isOn && !isAwake);
      if (asleep.length === 0) return null;
      const chosen = random.pick(asleep);
      chosen.wake();
      return chosen.id;
    }
    case 'cut':
      if (other === victim) return null;
      network.cutBoth(id, other.id);
      return `${id} ${other.id}`;
    case 'one way':
      if (other === victim) return null;
      network.cut(id, other.id);
      return `${id} to ${other.id}`;
    case 'partition': {
      const side = shop.filter(() => random.chance(0.5));
      for (const near of side)
        for (const far of shop) if (!side.includes(far)) network.cutBoth(near.id, far.id);
      return side.map((workstation) => workstation.id).join(' ');
    }
    case 'disconnect':
      if (other === victim) return null;
      network.disconnect(id, other.id);
      return `${id} ${other.id}`;
    case 'heal the network':
      network.heal();
      return 'all';
    case 'disk hangs':
      victim.disk.hangs = true;
      return id;
    case 'disk full':
      victim.disk.isFull = true;
      return id;
    case 'write fails':
      victim.disk.fails = true;
      return id;
    case 'damage': {
      // Damage to two disks at once, or to a single voter's, can legitimately lose committed entries.
      const voters = leader?.view?.configuration;
      const hasRedundancy = voters !== undefined && voters.outgoing.length === 0 && voters.voters.length >= 3;
      const settled = leader?.view?.configurationCommitted === true;
      if (!hasRedundancy || !settled || shop.some(({ disk }) => disk.damaged)) return null;
      victim.crash();
      victim.disk.damage(random.between(1, 20));
      return id;
    }
    case 'heal the disks':
      for (const { disk } of shop) disk.heal();
      return 'all';
    case 'clock drift':
      victim.setClockRate(random.pick([0.5, 0.9, 1, 1.1, 2]));
      return `${id} at ${victim.rate}`;
    case 'clock steps':
      victim.wallOffset += random.pick([-365, -1, 1, 365]) * 86_400_000 * random.next();
      return id;
    case 'shut down':
      victim.shutDown();
      return id;
    case 'update': {
      // Mostly catch up with the others, or a majority would rarely form.
      const newest = Math.max(...shop.map(({ format }) => format));
      const behind = shop.filter(({ format }) => format < newest);
      const catchesUp = behind.length > 0 && random.chance(0.85);
      const chosen = catchesUp && !behind.includes(victim) ? random.pick(behind) : victim;
      const format = catchesUp ? newest : newest + 1;
      if (format > NEWEST_FORMAT) return null;
      chosen.update(format);
      return `${chosen.id} to ${format}`;
    }
  }
}
