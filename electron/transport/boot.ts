/** Identifies one start of a workstation, so that a cloned disk or a rolled-back machine can be detected. */

/** Every start increments `counter`, generates a new `nonce` and persists both. */
export type BootId = Readonly<{ counter: number; nonce: string }>;

/**
 * Whether `boot` is neither the known boot nor a later one.
 * @param known null if no boot is known yet
 */
export function isClone(known: BootId | null, boot: BootId): boolean {
  if (known === null || boot.counter > known.counter) return false;
  return boot.counter < known.counter || boot.nonce !== known.nonce;
}
