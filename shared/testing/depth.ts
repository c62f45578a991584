/** Scales fuzzing and simulation. `npm run test:full` sets PRINTRAFT_TEST_DEPTH=full. */
export const isFullDepth = process.env.PRINTRAFT_TEST_DEPTH === 'full';

/**
 * Returns the number of random cases to run: `full` at full depth, otherwise a tenth of it and at least 5.
 * A test that asserts how much its cases covered needs a fixed number instead.
 */
export const fuzzRuns = (full: number): number => (isFullDepth ? full : Math.max(5, Math.ceil(full / 10)));
