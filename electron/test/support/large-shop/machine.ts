/** Builds a state machine by applying the whole generated history. */
import { setImmediate as turn } from 'node:timers/promises';
import type { ClusterFile } from '../../../node/config/cluster-file.ts';
import {
  encodeEnvelope,
  type BootstrapRecord,
  type Proposal,
} from '../../../cluster/replica/state-machine/envelope.ts';
import { StateMachine } from '../../../cluster/replica/state-machine/state-machine.ts';
import { initialConfiguration } from '../../../node/data-dir/bootstrap-log.ts';
import { history } from './history.ts';

/** The term of every entry. */
export const TERM = 1;
const SESSION = 'history:1';
const START_TIME = 1_700_000_000_000;
const YIELD_EVERY = 1_000;

/** The bootstrap record for a cluster file. */
export function toBootstrapRecord({ clusterId, shop, members, authority }: ClusterFile): BootstrapRecord {
  return { clusterId, epoch: 0, shop, members, authority };
}

/** @throws Error if a generated command is refused */
export async function buildMachine(bootstrap: BootstrapRecord, finishedJobs: number): Promise<StateMachine> {
  const machine = new StateMachine();
  const configuration = initialConfiguration(bootstrap);
  const first = { kind: 'configuration', configuration, data: JSON.stringify(bootstrap) } as const;
  machine.apply({ index: 1, term: TERM, payload: first });

  const apply = (body: Proposal) => {
    const index = machine.index + 1;
    const data = encodeEnvelope({ at: START_TIME + index * 1_000, age: index, body });
    return machine.apply({ index, term: TERM, payload: { kind: 'command', data } });
  };
  apply({ type: 'open', node: bootstrap.members[0]?.id ?? '', session: SESSION });
  let seq = 0;
  for (const command of history(finishedJobs)) {
    seq += 1;
    const { answer } = apply({ type: 'run', session: SESSION, seq, low: seq, operator: 'Ada', command });
    const outcome = answer?.outcome;
    if (outcome?.kind !== 'answered' || !outcome.answer.ok)
      throw new Error(`${JSON.stringify(command)}: ${JSON.stringify(outcome)}`);
    if (seq % YIELD_EVERY === 0) await turn();
  }
  return machine;
}
