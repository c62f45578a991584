/** Number of fault rounds. Set PRINTRAFT_CHAOS_ROUNDS for a longer run. */
export function rounds(fallback: number): number {
  return Number(process.env.PRINTRAFT_CHAOS_ROUNDS ?? fallback);
}

/** Test timeout in ms for `count` rounds. */
export function timeoutForRounds(count: number): number {
  return 60_000 + count * 40_000;
}
