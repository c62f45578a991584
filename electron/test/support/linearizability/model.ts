/** The sequential specification that a history is checked against. */
import type { Operation } from './history.ts';

export type Model<State, Input, Output> = Readonly<{
  initial: State;
  /**
   * Returns the next state, or null if `output` is impossible in this state.
   * @param output null matches any result
   */
  step: (state: State, input: Input, output: Output | null) => Readonly<{ state: State }> | null;
  /** Uniquely identifies a state. */
  key: (state: State) => string;
  /** The object an operation acts on. Objects are checked separately (Herlihy and Wing's locality). */
  partition: (input: Input) => string;
}>;

export type Partition<Input, Output> = readonly Operation<Input, Output>[];

export type RegisterInput = Readonly<
  { name: string } & ({ kind: 'write'; value: string } | { kind: 'read' })
>;
/** The value read. For a write, only its presence matters. */
export type RegisterOutput = Readonly<{ value: string | null }>;

/** Named registers that are initially null. */
export const REGISTERS: Model<string | null, RegisterInput, RegisterOutput> = {
  initial: null,
  step: (state, input, output) => {
    if (input.kind === 'write') return { state: input.value };
    return output === null || output.value === state ? { state } : null;
  },
  key: (state) => JSON.stringify(state),
  partition: ({ name }) => name,
};
