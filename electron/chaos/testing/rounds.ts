/** Number of fault rounds: a few in `npm test`, twenty in `npm run chaos`. */
export function rounds(few: number): number {
  return Number(process.env.PRINTRAFT_CHAOS_ROUNDS ?? few);
}

/** Test timeout in ms for `count` rounds. */
export function timeFor(count: number): number {
  return 60_000 + count * 40_000;
}
