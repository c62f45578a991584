/** The seed and depth of randomised tests. `npm run fuzz` runs every test file that imports this module. */
const freshSeed = process.env.PRINTRAFT_SEED;

/** Whether this run searches for new bugs. Otherwise it is a gate, and must give the same result every time. */
export const isFuzzing = freshSeed !== undefined;

export const SEED = Number(freshSeed ?? 1);

/**
 * Returns the number of random cases to run: `full` while fuzzing, otherwise a tenth of it and at least `least`.
 * A test that asserts how much its cases covered sets `least` to the number that this takes.
 */
export const fuzzRuns = (full: number, least = 5): number =>
  isFuzzing ? full : Math.max(least, Math.ceil(full / 10));
