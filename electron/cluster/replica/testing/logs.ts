/** Builds logs for state machine tests and dumps the resulting state. */
import { canonical } from '#shared/domain/canonical.ts';
import type { Command } from '#shared/domain/commands.ts';
import type { Entry } from '../../raft/types.ts';
import { encodeEnvelope, type Proposal } from '../state-machine/envelope.ts';
import type { StateMachine } from '../state-machine/state-machine.ts';
import { firstEntry } from './node.ts';

/** A log with the bootstrap entry followed by these bodies, an hour apart. */
export function logOf(bodies: readonly Proposal[]): Entry[] {
  const commands = bodies.map((body, n): Entry => {
    const data = encodeEnvelope({ at: 1_000 * n, age: 3_600_000 * n, body });
    return { index: n + 2, term: 2, payload: { kind: 'command', data } };
  });
  return [firstEntry(['a']), ...commands];
}

/** Wraps commands in one session, with a few in flight at a time and some with idempotency keys. */
export function bodiesOf(commands: readonly Command[]): Proposal[] {
  const runs = commands.map((command, n): Proposal => {
    const seq = n + 1;
    const key = n % 3 === 0 ? { key: `key-${n % 9}` } : {};
    return { type: 'run', session: 'a:1', seq, low: Math.max(1, seq - 4), command, ...key };
  });
  return [{ type: 'open', node: 'a', session: 'a:1' }, ...runs];
}

/** The full state in canonical order. */
export function stateOf(machine: StateMachine): string[] {
  return Array.from(machine.freeze().records, (record) => canonical(JSON.parse(record))).sort();
}
