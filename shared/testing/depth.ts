/** Scales fuzzing and simulation. `npm run test:full` sets PRINTRAFT_TEST_DEPTH=full. */
export const isFullDepth = process.env.PRINTRAFT_TEST_DEPTH === 'full';

/**
 * Returns the number of random cases to run: `full` at full depth, otherwise a tenth of it and at least `least`.
 * A test that asserts how much its cases covered sets `least` to the number that this takes.
 */
export const fuzzRuns = (full: number, least = 5): number =>
  isFullDepth ? full : Math.max(least, Math.ceil(full / 10));
