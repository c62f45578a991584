/** Which start of a workstation speaks: a cloned disk, or a machine that was rolled back, is known by it. */

/** `counter` is raised and `nonce` drawn anew, on disk, with each start. */
export type Boot = Readonly<{ counter: number; nonce: string }>;

/** Whether `boot` is neither the one that is known nor a later one. @param known null: none is */
export function isCopy(known: Boot | null, boot: Boot): boolean {
  if (known === null || boot.counter > known.counter) return false;
  return boot.counter < known.counter || boot.nonce !== known.nonce;
}
