/** Number of fault rounds: a few in `npm test`, twenty in `npm run chaos`. */
export function rounds(fallback: number): number {
  return Number(process.env.PRINTRAFT_CHAOS_ROUNDS ?? fallback);
}

/** Test timeout in ms for `count` rounds. */
export function timeoutForRounds(count: number): number {
  return 60_000 + count * 40_000;
}
