/** A safety or liveness property was violated in a simulation. */
export class Violation extends Error {
  override readonly name = 'Violation';
}

export function must(holds: boolean, message: () => string): asserts holds {
  if (!holds) throw new Violation(message());
}
