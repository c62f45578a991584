/** Identifies one start of a workstation, so that a cloned disk or a rolled-back machine can be detected. */
import { z } from 'zod';

/**
 * The most earlier starts to remember. A workstation that restarts more often than this while a peer is away is trusted
 * by that peer.
 */
const MAX_PREVIOUS = 100;

const Nonce = z.string().min(1).max(64);

/** Every start adds a random nonce to a chain, and persists the chain before any peer sees it. */
export const BootId = z.object({
  /** The position in the chain. */
  counter: z.int().nonnegative(),
  nonce: Nonce,
  /** The nonces of the starts before, newest first. */
  previous: z.exactOptional(z.array(Nonce).max(MAX_PREVIOUS).readonly()),
});
export type BootId = Readonly<z.output<typeof BootId>>;

export function nextBoot({ counter, nonce: last, previous = [] }: BootId, nonce: string): BootId {
  return { counter: counter + 1, nonce, previous: [last, ...previous].slice(0, MAX_PREVIOUS) };
}

/** Whether `boot` is `known` or a later start from the same disk, as far as its chain can tell. */
export function descendsFrom(boot: BootId, known: BootId): boolean {
  const distance = boot.counter - known.counter;
  if (distance < 0) return false;
  const nonce = distance === 0 ? boot.nonce : boot.previous?.[distance - 1];
  return nonce === undefined || nonce === known.nonce;
}
