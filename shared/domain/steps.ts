/** Long-running work is written as generators, so that the caller decides when to yield to other work. */

export type Steps<T = void> = Generator<undefined, T>;

/** Runs a generator to completion and returns its result. */
export function drain<T>(steps: Generator<unknown, T>): T {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}
