import { setTimeout as sleep } from 'node:timers/promises';

/** 16 MB/s is more than any camera needs. */
const BYTES_PER_MS = 16_000;
/** Each piece from the network is paced as at least this large. */
export const MIN_PIECE_BYTES = 2_000;
/**
 * The share of the main thread that one stream may use. The thread also has to answer the other workstations in time.
 */
const MAX_SHARE = 0.1;
const BURST_MS = 250;

/**
 * Returns a function to await after each piece of a stream, which keeps a camera from flooding the workstation. It takes
 * the piece's size, and the time that handling it took.
 * @param minBytes what the smallest piece counts as
 */
export function createPacer(minBytes: number): (bytes: number, busyMs?: number) => Promise<void> | undefined {
  let paidUntil = 0;
  return (bytes, busyMs = 0) => {
    const now = performance.now();
    const costMs = Math.max(Math.max(bytes, minBytes) / BYTES_PER_MS, Math.min(busyMs, BURST_MS) / MAX_SHARE);
    paidUntil = Math.max(paidUntil, now) + costMs;
    return paidUntil - now > BURST_MS ? sleep(paidUntil - now - BURST_MS / 2) : undefined;
  };
}
