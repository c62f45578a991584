/** The core's state is inconsistent or its driver broke the contract. Continuing could lose data. */
export class InvariantError extends Error {
  override readonly name = 'InvariantError';
}

/** A cheap assertion that stays enabled in production. */
export function invariant(condition: boolean, message: string): asserts condition {
  if (!condition) throw new InvariantError(message);
}
