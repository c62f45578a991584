/** The core's state is inconsistent or its driver broke the contract. Continuing could lose data. */
export class InvariantError extends Error {
  override readonly name = 'InvariantError';
}

/** A cheap assertion that stays enabled in production. */
export function invariant(holds: boolean, message: string): asserts holds {
  if (!holds) throw new InvariantError(message);
}
