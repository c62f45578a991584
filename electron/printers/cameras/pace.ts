import { setTimeout as sleep } from 'node:timers/promises';

/** 16 MB/s is more than any camera needs. */
const BYTES_PER_MS = 16_000;
const BURST_MS = 250;

/**
 * Returns a function to await after each piece of a stream, which keeps a camera from flooding the workstation.
 * @param minBytes what the smallest piece counts as
 */
export function createPacer(minBytes: number): (bytes: number) => Promise<void> | undefined {
  let paidUntil = 0;
  return (bytes) => {
    const now = performance.now();
    paidUntil = Math.max(paidUntil, now) + Math.max(bytes, minBytes) / BYTES_PER_MS;
    return paidUntil - now > BURST_MS ? sleep(paidUntil - now - BURST_MS / 2) : undefined;
  };
}
