/** Timed client operations for the linearizability checker (Herlihy and Wing, TOPLAS 1990). */

/** Each client runs one operation at a time. All times come from one clock. */
export type Operation<Input, Output> = Readonly<{
  client: number;
  input: Input;
  /** Null if the outcome is unknown: the operation may take effect at any time after the call, or never. */
  output: Output | null;
  called: number;
  /** Infinity if `output` is null. */
  returned: number;
}>;

/** Records a history, omitting operations that definitely had no effect. */
export class Recorder<Input, Output> {
  readonly #operations: Operation<Input, Output>[] = [];
  readonly #now: () => number;

  /** @param now a monotonic clock shared by all clients */
  constructor(now: () => number) {
    this.#now = now;
  }

  /** Records the start of an operation. Call exactly one of the returned functions when it ends. */
  call(client: number, input: Input): Call<Output> {
    const called = this.#now();
    const record = (output: Output | null, returned: number) =>
      void this.#operations.push({ client, input, output, called, returned });
    return {
      returns: (output) => record(output, this.#now()),
      markUnknown: () => record(null, Infinity),
      failed: () => undefined,
    };
  }

  get history(): readonly Operation<Input, Output>[] {
    return this.#operations;
  }
}

export type Call<Output> = Readonly<{
  returns: (output: Output) => void;
  markUnknown: () => void;
  /** The operation definitely had no effect. */
  failed: () => void;
}>;
