/** A safety or liveness property was violated in a simulation. */
export class Violation extends Error {
  override readonly name = 'Violation';
}

export function ensure(condition: boolean, message: () => string): asserts condition {
  if (!condition) throw new Violation(message());
}
