/** Injects seeded random faults one at a time and heals each after a while. */
import { setTimeout as pause } from 'node:timers/promises';
import type { Random } from '../../cluster/raft/testing/random.ts';
import { fillDisk, freeDisk } from '../support/disks.ts';
import type { Computer } from './lan-shop.ts';

export type Fault =
  'kill' | 'power' | 'blackout' | 'freeze' | 'partition' | 'mute' | 'slow' | 'lossy' | 'full' | 'clock';

const WEIGHTS: Readonly<Record<Fault, number>> = {
  kill: 3,
  power: 3,
  blackout: 1,
  freeze: 3,
  partition: 3,
  mute: 3,
  slow: 2,
  lossy: 2,
  full: 2,
  clock: 2,
};
/** Less bandwidth than the write load needs. */
const KILOBITS = 128;
/** A queue small enough that bursts lose packets. */
const LOSSY = { kilobits: 2_000, queue: 3_000 };
const YEAR_MS = 365 * 86_400_000;

/** Injects a random fault, waits, and heals it. Resolves with the fault and its description. */
export async function injectRandomFault(
  computers: readonly Computer[],
  random: Random,
): Promise<[Fault, string]> {
  const fault = random.weighted(WEIGHTS);
  const victims = fault === 'blackout' ? computers : sample(computers, random.between(1, 2), random);
  const durationMs = random.between(500, 4_000);
  const others = computers.filter((computer) => !victims.includes(computer));
  const forEachVictim = (act: (victim: Computer) => unknown) => Promise.all(victims.map(act));
  switch (fault) {
    case 'kill':
      await forEachVictim((victim) => victim.kill('program', random.next));
      await pause(durationMs);
      await forEachVictim((victim) => victim.start());
      break;
    case 'power':
    case 'blackout':
      await forEachVictim((victim) => victim.kill('power', random.next));
      await pause(fault === 'power' ? durationMs : 0);
      await forEachVictim((victim) => victim.start());
      break;
    case 'freeze':
      await forEachVictim((victim) => victim.freeze());
      await pause(durationMs);
      await forEachVictim((victim) => victim.thaw());
      break;
    case 'partition':
      await forEachVictim((victim) => victim.plug('B'));
      await pause(durationMs);
      await forEachVictim((victim) => victim.plug('A'));
      break;
    case 'mute':
      for (const victim of victims) for (const other of others) victim.mute(other);
      await pause(durationMs);
      await forEachVictim((victim) => victim.unmute());
      break;
    case 'slow':
      await forEachVictim((victim) => victim.throttle(KILOBITS));
      await pause(durationMs);
      await forEachVictim((victim) => victim.throttle(null));
      break;
    case 'lossy':
      await forEachVictim((victim) => victim.throttle(LOSSY.kilobits, LOSSY.queue));
      await pause(durationMs);
      await forEachVictim((victim) => victim.throttle(null));
      break;
    case 'full':
      await forEachVictim((victim) => fillDisk(victim.workstation.data));
      await pause(durationMs);
      await forEachVictim((victim) => freeDisk(victim.workstation.data));
      await forEachVictim((victim) => victim.ensureRunning());
      break;
    case 'clock':
      // Not healed: real clocks stay wrong until they are set.
      await forEachVictim((victim) => victim.setClock((random.next() - 0.5) * 2 * YEAR_MS));
      await pause(durationMs);
  }
  return [fault, `${fault} ${victims.map(({ number }) => number).join()} for ${durationMs} ms`];
}

function sample(computers: readonly Computer[], count: number, random: Random): readonly Computer[] {
  const left = [...computers];
  return Array.from({ length: count }, () => left.splice(random.int(left.length), 1)).flat();
}
