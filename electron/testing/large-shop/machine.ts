/** Builds a state machine by applying the whole generated history. */
import { setImmediate as turn } from 'node:timers/promises';
import { RULES_VERSION } from '../../../shared/domain/versions.ts';
import type { ClusterFile } from '../../cluster-file.ts';
import { encodeEnvelope, type Founding, type Proposal } from '../../replica/envelope.ts';
import { Machine } from '../../replica/machine.ts';
import { configurationOf } from '../../restore.ts';
import { FINISHED, history } from './history.ts';

/** The term of every entry. */
export const TERM = 1;
const SESSION = 'history:1';
const BEGUN_AT = 1_700_000_000_000;
const TURN_EVERY = 1_000;

/** The bootstrap record for a cluster file. */
export function foundingOf({ v, clusterId, shop, members, authority }: ClusterFile): Founding {
  return { v, clusterId, epoch: 0, shop, members, authority };
}

/** @throws Error if a generated command is refused */
export async function buildMachine(founding: Founding, finishedJobs = FINISHED): Promise<Machine> {
  const machine = new Machine();
  const configuration = configurationOf(founding);
  const first = { kind: 'configuration', configuration, data: JSON.stringify(founding) } as const;
  machine.apply({ index: 1, term: TERM, payload: first });

  const put = (body: Proposal) => {
    const index = machine.index + 1;
    const data = encodeEnvelope({ at: BEGUN_AT + index * 1_000, age: index, body }, RULES_VERSION);
    return machine.apply({ index, term: TERM, payload: { kind: 'command', data } });
  };
  put({ type: 'open', node: founding.members[0]?.id ?? '', session: SESSION });
  let seq = 0;
  for (const command of history(finishedJobs)) {
    seq += 1;
    const { answer } = put({ type: 'run', session: SESSION, seq, low: seq, operator: 'Ada', command });
    const outcome = answer?.outcome;
    if (outcome?.kind !== 'answered' || !outcome.answer.ok)
      throw new Error(`${JSON.stringify(command)}: ${JSON.stringify(outcome)}`);
    if (seq % TURN_EVERY === 0) await turn();
  }
  return machine;
}
