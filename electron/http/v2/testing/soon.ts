import { expect } from 'vitest';

/** Polls an expectation for up to ten seconds, enough for a loaded machine. */
export const soon = <T>(what: () => T) => expect.poll(what, { timeout: 10_000, interval: 10 });
