import { expect } from 'vitest';

/** Polls an expectation for up to ten seconds, enough for a loaded machine. */
export const eventually = <T>(getValue: () => T) => expect.poll(getValue, { timeout: 10_000, interval: 10 });
