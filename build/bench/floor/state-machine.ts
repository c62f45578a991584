import type { Params } from '../../../shared/contract/protocol.ts';

/** What the bare processes may be given to do with each write. */
export interface StateMachine {
  /** What a console asked for as the text of an entry. */
  entryOf(params: Params<'execute'>): string;
  /** Throws where one cannot be carried out: refusals would cost less. */
  apply(entries: readonly string[]): void;
}
