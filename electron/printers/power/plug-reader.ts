/** Keeps a client for one printer's plug, and publishes the plug's readings. */
import { isDeepStrictEqual } from 'node:util';
import type { PlugReading } from '#shared/contract/printer-status.ts';
import type { Plug } from '#shared/domain/power/schema.ts';
import type { Connection } from '#shared/domain/printers/connection-schema.ts';
import { DriverError } from '../drivers/driver.ts';
import { toProblem } from '../connection/supervisor.ts';
import type { PlugClient, Relay } from './plugs/plug.ts';

/** The unanswered reads in a row that are tolerated, because a plug on Wi-Fi misses a request now and then. */
const MAX_MISSED = 2;

export type ReaderPorts = Readonly<{
  openPlug: (connection: Connection, plug: Plug, signal: AbortSignal) => Promise<PlugClient>;
  /** Called whenever the reading changes, and with null when the client is closed. */
  onPlug: (reading: PlugReading | null) => void;
}>;

/** A relay whose plug has just proved its identity. There is no other way to switch a relay. */
export type CheckedRelay = Relay &
  Readonly<{ on: boolean; set: (on: boolean, maySend: () => boolean) => Promise<void> }>;

export class PlugReader {
  readonly #ports: ReaderPorts;
  /** The client for one revision of the plug's settings. `client` is null until it has been opened. */
  #session: { revision: number; closing: AbortController; client: PlugClient | null } | null = null;
  #reading: PlugReading | null = null;
  /** The reads that the plug has not answered since its last answer. */
  #missed = 0;

  constructor(ports: ReaderPorts) {
    this.#ports = ports;
  }

  /** Reads the relay. Returns a DriverError instead of throwing it. Calls must not overlap. */
  async read(connection: Connection, plug: Plug): Promise<CheckedRelay | DriverError> {
    const { revision, channel } = plug;
    if (this.#session?.revision !== revision) this.close();
    const session = (this.#session ??= { revision, closing: new AbortController(), client: null });
    const { signal } = session.closing;
    try {
      const client = (session.client ??= await this.#ports.openPlug(connection, plug, signal));
      const relay = (await client.read(channel)).relays.find((candidate) => candidate.channel === channel);
      if (relay === undefined) throw new DriverError('noRelay');
      const { on, watts } = relay;
      if (on === null || signal.aborted) throw new DriverError('plugUnreachable');
      this.#missed = 0;
      this.#publish({ on, watts: watts && Math.round(watts), problem: null });
      const set: CheckedRelay['set'] = async (next, maySend) => {
        await client.set(channel, next, maySend);
        if (!signal.aborted) this.#publish({ on: next, watts: null, problem: null });
      };
      return { ...relay, on, set };
    } catch (cause) {
      if (!(cause instanceof DriverError)) throw cause;
      const isLasting = cause.code !== 'plugUnreachable' || ++this.#missed > MAX_MISSED;
      if (isLasting && !signal.aborted) this.#publish({ on: null, watts: null, problem: toProblem(cause) });
      return cause;
    }
  }

  close(): void {
    this.#session?.closing.abort();
    this.#session = null;
    this.#missed = 0;
    this.#publish(null);
  }

  #publish(reading: PlugReading | null): void {
    if (isDeepStrictEqual(reading, this.#reading)) return;
    this.#reading = reading;
    this.#ports.onPlug(reading);
  }
}
