/** Runs the ownership policy on the leader, and finds out who can reach a printer that its owner cannot. */
import type { InternalCommand } from '#shared/domain/commands.ts';
import type { Connection } from '#shared/domain/printers/connection-schema.ts';
import { MAX_ASSIGNMENTS } from '#shared/domain/printers/connection-handlers.ts';
import { assignOwners } from './ownership.ts';

const MIN_PROBE_MS = 500;
const MAX_PROBE_MS = 15_000;
/**
 * How long the search waits for a probe before it asks the next workstation. One whose packets are dropped would take
 * 10 s to report that.
 */
const PATIENCE_MS = 1_000;
/**
 * The longest hold after a printer has moved to a new owner. Each move doubles the hold, so that an unreliable printer
 * does not fill the log.
 */
const MAX_HOLD_MS = 30 * 60_000;

export type AssignerPorts = Readonly<{
  /** Whether `node` has reported that it cannot connect to the printer, or no longer hears it. */
  hasFailed: (node: string, printer: string) => boolean;
  /** Tries to connect from `node`. Rejects if the workstation does not answer. */
  probe: (node: string, printer: string, revision: number) => Promise<boolean>;
  submit: (command: InternalCommand) => Promise<unknown>;
}>;

/** The search for a better owner during one generation. Times are monotonic milliseconds. */
type Search = {
  generation: number;
  /** The number of probes begun. It selects the next workstation to ask, and sets the backoff. */
  probes: number;
  /** When the next probe is due. Infinity while the owner repeats a probe that succeeded elsewhere. */
  nextAt: number;
  /** The workstations whose answer is outstanding. */
  asked: Set<string>;
  /** The workstation that reached the printer in the last probe while the owner could not, if any. */
  reachedBy: string[];
};

export class Assigner {
  readonly #ports: AssignerPorts;
  /** The search for each printer that its owner cannot reach, by printer id. */
  #searches = new Map<string, Search>();
  /** For each printer, when a better owner was last found (monotonic ms), and how long the next search must wait. */
  readonly #lastMoves = new Map<string, Readonly<{ at: number; holdMs: number }>>();
  #isSubmitting = false;

  constructor(ports: AssignerPorts) {
    this.#ports = ports;
  }

  /** Call a few times a second while leading. */
  tick(connections: ReadonlyMap<string, Connection>, available: readonly string[]): void {
    const previous = this.#searches;
    this.#searches = new Map();
    const printers = [...connections].map(([id, { owner, generation, revision }]) => {
      if (owner === null || !this.#ports.hasFailed(owner, id)) return { id, owner, reachedBy: [] };
      const known = previous.get(id);
      const search = known?.generation === generation ? known : this.#newSearch(id, generation);
      this.#searches.set(id, search);
      if (performance.now() >= search.nextAt) void this.#probe(id, revision, owner, available, search);
      return { id, owner, reachedBy: search.reachedBy };
    });
    if (this.#isSubmitting) return;
    const assignments = assignOwners(printers, available)
      .slice(0, MAX_ASSIGNMENTS)
      .map(({ id, owner }) => ({ printer: id, owner, generation: connections.get(id)?.generation ?? 0 }));
    if (assignments.length === 0) return;
    this.#isSubmitting = true;
    // After a failure, the next tick decides again.
    const done = () => (this.#isSubmitting = false);
    this.#ports.submit({ type: 'printer.assign', assignments }).then(done, done);
  }

  #newSearch(id: string, generation: number): Search {
    const { at = 0, holdMs = 0 } = this.#lastMoves.get(id) ?? {};
    return {
      generation,
      probes: 0,
      nextAt: Math.max(performance.now() + MIN_PROBE_MS, at + holdMs),
      asked: new Set(),
      reachedBy: [],
    };
  }

  /** Asks the other workstations in turn, and backs off after each round. */
  async #probe(
    id: string,
    revision: number,
    owner: string,
    available: readonly string[],
    search: Search,
  ): Promise<void> {
    const others = available.filter((node) => node !== owner).sort();
    const candidate = others[search.probes % others.length];
    if (candidate === undefined || search.asked.has(candidate)) return;
    const rounds = Math.floor(++search.probes / others.length);
    const pauseMs = Math.min(MIN_PROBE_MS * 2 ** rounds, MAX_PROBE_MS);
    const askedAt = performance.now();
    const reaches = (node: string) => this.#ports.probe(node, id, revision).catch(() => null);
    search.nextAt = askedAt + PATIENCE_MS + pauseMs;
    search.asked.add(candidate);
    let isBetter = (await reaches(candidate)) === true;
    if (isBetter) {
      search.nextAt = Infinity;
      // The owner tries afterwards, because the printer may just have been switched on.
      const limitMs = PATIENCE_MS + 1.5 * (performance.now() - askedAt);
      const late = new Promise<false>((resolve) => setTimeout(resolve, limitMs, false).unref());
      isBetter = (await Promise.race([reaches(owner), late])) === false;
    }
    search.asked.delete(candidate);
    const now = performance.now();
    search.nextAt = now + pauseMs;
    search.reachedBy = isBetter ? [candidate] : [];
    if (!isBetter) return;
    const last = this.#lastMoves.get(id);
    const holdMs = last !== undefined && now - last.at < 2 * MAX_HOLD_MS ? last.holdMs : MIN_PROBE_MS;
    this.#lastMoves.set(id, { at: now, holdMs: Math.min(2 * holdMs, MAX_HOLD_MS) });
  }
}
