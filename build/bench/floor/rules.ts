/** The state machine of a workstation by itself: rules, activity, keys and digest, without a snapshot ever. */
import { encodeEnvelope, type Proposal } from '../../../electron/replica/envelope.ts';
import { Machine } from '../../../electron/replica/machine.ts';
import type { Params } from '../../../shared/contract/protocol.ts';
import { RULES_VERSION } from '../../../shared/domain/versions.ts';
import type { StateMachine } from './state-machine.ts';

const session = 'bare';
const textOf = (body: Proposal) => encodeEnvelope({ at: Date.now(), age: 0, body }, RULES_VERSION);

export class Rules implements StateMachine {
  readonly #machine = new Machine();
  #seq = 0;

  constructor() {
    this.#take(textOf({ type: 'raise', to: RULES_VERSION }));
    this.#take(textOf({ type: 'open', node: session, session }));
  }

  entryOf({ command, key, operator }: Params<'execute'>): string {
    const seq = (this.#seq += 1);
    return textOf({ type: 'run', session, seq, low: seq, command, key, operator });
  }

  apply(entries: readonly string[]): void {
    for (const entry of entries) {
      const outcome = this.#take(entry).answer?.outcome;
      if (outcome?.kind !== 'answered' || !outcome.answer.ok) throw new Error(`Not carried out: ${entry}`);
    }
  }

  #take(data: string) {
    return this.#machine.apply({
      index: this.#machine.index + 1,
      term: 1,
      payload: { kind: 'command', data },
    });
  }
}
