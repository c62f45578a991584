/** Runs the parts of the benchmark one after the other. */
import { messageOf } from '../../shared/contract/message-of.ts';
import type { Asked, Part, Result } from './part.ts';

/** What came of a part. One that failed has that as its only result, and `failure` is what it threw. */
export type Outcome = Readonly<{ results: readonly Result[]; failure?: Readonly<{ cause: unknown }> }>;

/**
 * Yields each part's outcome as soon as it is there. A run may take hours: a part that fails costs no other its figures.
 *
 * @param begins is told of each part before it is measured
 */
export async function* run(
  parts: readonly Part[],
  asked: Asked,
  begins: (part: Part) => void,
): AsyncGenerator<Outcome, void> {
  for (const part of parts) {
    begins(part);
    yield await outcomeOf(part, asked);
  }
}

async function outcomeOf(part: Part, asked: Asked): Promise<Outcome> {
  try {
    return { results: await part.measure(asked) };
  } catch (cause) {
    const why = `it failed: ${messageOf(cause)}`;
    return { results: [{ kind: 'left out', what: `the part ${part.name}`, why }], failure: { cause } };
  }
}
