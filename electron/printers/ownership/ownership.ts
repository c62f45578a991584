/** Decides which workstation owns each printer's connection. Pure; the leader commits the result. */

export type Ownership = Readonly<{
  id: string;
  owner: string | null;
  /** Workstations that have just reached the printer while its owner could not. */
  reachedBy: readonly string[];
}>;

export type Assignment = Readonly<{ id: string; owner: string }>;

/**
 * Returns the printers that need a new owner, each with the suitable workstation that owns the fewest printers. A
 * printer is never moved just for balance, or because nobody can reach it.
 * @param available the workstations that are running and not about to stop
 */
export function assignOwners(printers: readonly Ownership[], available: readonly string[]): Assignment[] {
  const counts = new Map(available.map((node) => [node, 0]));
  const countOf = (node: string) => counts.get(node) ?? 0;
  const add = (node: string | null, change: number) => {
    if (node !== null && counts.has(node)) counts.set(node, countOf(node) + change);
  };
  for (const { owner } of printers) add(owner, 1);

  return printers.flatMap(({ id, owner, reachedBy }) => {
    const proven = reachedBy.filter((node) => node !== owner && counts.has(node));
    if (proven.length === 0 && owner !== null && counts.has(owner)) return [];
    const [next] = [...(proven.length > 0 ? proven : available)]
      .sort()
      .sort((a, b) => countOf(a) - countOf(b));
    if (next === undefined) return [];
    add(owner, -1);
    add(next, 1);
    return { id, owner: next };
  });
}

/** How long a monitor waits before it connects: long enough for a leader, if there is one, to assign a new owner. */
const MONITOR_DELAY_MS = 1_500;
const MONITOR_STAGGER_MS = 1_000;

export type MonitorView = Readonly<{
  self: string;
  owner: string | null;
  available: readonly string[];
  hasLeader: boolean;
  /** The workstations that are connected to the printer, which may include `self`. */
  connected: readonly string[];
}>;

/**
 * Returns how long a workstation waits before it connects to a printer that it does not own, or null if it should not be
 * connected. Workstations take turns, because some printers accept only a few clients.
 */
export function monitorDelay({ self, owner, available, hasLeader, connected }: MonitorView): number | null {
  if (owner !== null && available.includes(owner) && (hasLeader || connected.includes(owner))) return null;
  if (connected.length > 0) return [...connected].sort()[0] === self ? 0 : null;
  return (
    MONITOR_DELAY_MS + available.filter((node) => node < self && node !== owner).length * MONITOR_STAGGER_MS
  );
}
