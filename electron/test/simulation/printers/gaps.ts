/** Runs a workstation's real `GapWatch`, with stand-ins for its channel and for the telemetry about interruptions. */
import type { PrinterStatus } from '#shared/contract/printer-status.ts';
import { MANIFESTS } from '#shared/drivers/manifests.ts';
import { type Contact, type GapPorts, GapWatch } from '../../../printers/outbox/gap-watch.ts';
import type { Timeline } from '../timeline.ts';

/** A simulated print may take no time at all, so every interruption must be a gap. By the printers' clock. */
const MIN_GAP_MS = 2_000;
/** On the timeline: how long a printer counts as out of contact after its connection has been replaced. */
const RECONNECT_MS = 400;
const ANSWER_MS = 500;
const DRIVERS = new Map(Object.entries(MANIFESTS).map(([kind, manifest]) => [kind, { manifest }]));

type Handler = (from: string, params: unknown) => unknown;

type Ports = Omit<GapPorts, 'channel' | 'contacts' | 'drivers' | 'statuses'> &
  Readonly<{
    timeline: Timeline;
    /** Outlasts the process. */
    disk: { contacts?: readonly Contact[] };
    /** Resolves when the process next runs. */
    awake: () => Promise<void>;
    peer: (node: string) => Gaps | undefined;
  }>;

export class Gaps {
  readonly watch: GapWatch;
  readonly #ports: Ports;
  readonly #statuses = new Map<string, PrinterStatus>();
  readonly #sessions = new Map<string, Readonly<{ session: unknown; since: number }>>();
  readonly #handlers = new Map<string, Handler>();

  constructor(ports: Ports) {
    this.#ports = ports;
    const { disk } = ports;
    const defineRequest = (name: string, _: unknown, handler: Handler) => {
      this.#handlers.set(name, handler);
      return (node: string, params: unknown) => this.#ask(node, name, params);
    };
    const contacts = {
      stored: structuredClone(disk.contacts ?? []),
      save: (all: readonly Contact[]) => void (disk.contacts = structuredClone(all)),
      saved: () => Promise.resolve(),
    };
    const channel = { defineRequest } as GapPorts['channel'];
    this.watch = new GapWatch(
      { ...ports, channel, contacts, drivers: DRIVERS, statuses: this.#statuses },
      MIN_GAP_MS,
    );
  }

  /** Call before each tick. `session` stands for the connection that the status comes from. */
  see(status: PrinterStatus, session: unknown): void {
    const { now } = this.#ports.timeline;
    const last = this.#sessions.get(status.printer);
    const since = last && last.session === session ? last.since : now;
    this.#sessions.set(status.printer, { session, since });
    this.#statuses.set(status.printer, { ...status, stale: now - since < RECONNECT_MS });
  }

  async #ask(node: string, name: string, params: unknown): Promise<unknown> {
    const { self, timeline, awake, peer } = this.#ports;
    const other = peer(node);
    const answer = other
      ? other.#ports.awake().then(() => other.#handlers.get(name)?.(self, params))
      : undefined;
    const result = await Promise.race([answer, timeline.sleep(ANSWER_MS)]);
    await awake();
    if (result === undefined) throw new Error(`${node} has not answered.`);
    return result;
  }
}
