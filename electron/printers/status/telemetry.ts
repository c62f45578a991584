/**
 * Shares printer readings between workstations, outside the log. Each one sends only what has changed, in numbered
 * batches that also serve as heartbeats. A receiver that misses a batch asks for everything again.
 */
import { z } from 'zod';
import { ConnectionStatus, PrinterReport } from '#shared/contract/printer-status.ts';
import { Id } from '#shared/domain/text.ts';

export const TICK_MS = 250;
/** Heartbeats and silence are counted in ticks, so that a frozen process does not blame its peers for the silence. */
const HEARTBEAT_TICKS = 3;
const SILENT_TICKS = 12;
const BATCH_MS = 40;
/** Keeps a batch of the largest possible reports within one frame. */
const BATCH_SIZE = 16;

/** What one workstation knows about a printer. If it failed to connect, `report.problem` says why. */
const Reading = ConnectionStatus.extend({
  /** The revision of the connection's settings that was used. */
  revision: z.int(),
  connected: z.boolean(),
  /** The connection is open, but the printer has not been heard from for several seconds. */
  silent: z.boolean(),
  report: PrinterReport,
});
export type Reading = z.output<typeof Reading>;

/** Whether the reading's values are current. */
export const isLive = ({ connected, silent }: Reading): boolean => connected && !silent;

export const TelemetryMessage = z.discriminatedUnion('type', [
  z.object({
    type: z.literal('readings'),
    /** Numbers the batches from one sender. Batch 0 replaces all earlier readings. */
    sequence: z.int().nonnegative(),
    available: z.boolean(),
    readings: z.array(z.tuple([Id, Reading.nullable()])).max(BATCH_SIZE),
  }),
  z.object({ type: z.literal('resend') }),
]);
export type TelemetryMessage = z.output<typeof TelemetryMessage>;

export type TelemetryPorts = Readonly<{
  self: string;
  connected: () => ReadonlySet<string>;
  /** Sends a message, which may be lost. */
  send: (to: string, message: TelemetryMessage) => void;
  /** Called when `readingsOf` may have changed for these printers. */
  onChange: (ids: Iterable<string>) => void;
}>;

type Peer = {
  /** The peer's readings, by printer id. */
  readonly readings: Map<string, Reading>;
  /** The sequence number of our next batch. At 0, all readings are sent. */
  nextToSend: number;
  /** The sequence number expected from the peer. It is 0 while we wait for all its readings. */
  nextToReceive: number;
  /** Ticks since the peer's last batch. */
  silentTicks: number;
  available: boolean;
};

export class Telemetry {
  readonly #ports: TelemetryPorts;
  /** This workstation's readings, by printer id. */
  readonly #own = new Map<string, Reading>();
  readonly #peers = new Map<string, Peer>();
  /** The ids of the printers whose own reading has changed since the last batch. */
  readonly #unsent = new Set<string>();
  #available = true;
  /** Ticks since the last batch was sent. */
  #idleTicks = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(ports: TelemetryPorts) {
    this.#ports = ports;
  }

  /** The workstations that can hold connections, including this one. */
  available(): string[] {
    const peers = [...this.#ports.connected()].filter((id) => this.#peer(id).available);
    return this.#available ? [this.#ports.self, ...peers] : peers;
  }

  /** Tells the peers at once whether this workstation can hold connections. */
  setAvailable(available: boolean): void {
    this.#available = available;
    this.#flush();
  }

  /** A printer's current readings, by workstation. */
  readingsOf(id: string): Map<string, Reading> {
    const found = new Map<string, Reading>();
    const own = this.#own.get(id);
    if (own !== undefined) found.set(this.#ports.self, own);
    for (const [node, { readings, available }] of this.#peers) {
      const reading = readings.get(id);
      if (reading !== undefined && available) found.set(node, reading);
    }
    return found;
  }

  /** Sets or withdraws this workstation's reading. Unless it tells of an event, it waits for the next heartbeat. */
  publish(id: string, reading: Reading | null, isEvent = true): void {
    // Peers keep a printer's last live values, so those must not be overwritten before they are sent.
    const old = this.#own.get(id);
    if (old && isLive(old) && !(reading && isLive(reading)) && this.#unsent.has(id)) this.#flush();
    if (reading === null) this.#own.delete(id);
    else this.#own.set(id, reading);
    this.#unsent.add(id);
    if (isEvent && this.#peers.size > 0) this.#timer ??= setTimeout(() => this.#flush(), BATCH_MS);
    this.#ports.onChange([id]);
  }

  /** Call every `TICK_MS` while there are peers. */
  tick(): void {
    const connected = this.#ports.connected();
    for (const [node, peer] of this.#peers) {
      if (connected.has(node) && ++peer.silentTicks !== SILENT_TICKS) continue;
      if (!connected.has(node)) this.#peers.delete(node);
      peer.available = false;
      this.#ports.onChange(peer.readings.keys());
    }
    if (++this.#idleTicks >= HEARTBEAT_TICKS) this.#flush();
  }

  receive(from: string, message: TelemetryMessage): void {
    const peer = this.#peer(from);
    if (message.type === 'resend') {
      peer.nextToSend = 0;
      this.#timer ??= setTimeout(() => this.#flush(), BATCH_MS);
      return;
    }
    const { sequence, available, readings } = message;
    const changed = new Set(sequence === 0 || available !== peer.available ? peer.readings.keys() : []);
    peer.silentTicks = 0;
    peer.available = available;
    if (sequence === 0) peer.readings.clear();
    if (sequence === 0 || sequence === peer.nextToReceive) peer.nextToReceive = sequence + 1;
    else {
      // Keep asking until batch 0 arrives.
      peer.nextToReceive = 0;
      this.#ports.send(from, { type: 'resend' });
    }
    for (const [id, reading] of readings) {
      if (reading === null) peer.readings.delete(id);
      else peer.readings.set(id, reading);
      changed.add(id);
    }
    this.#ports.onChange(changed);
  }

  /** A new peer counts as available, so that it keeps its printers until its first heartbeat. */
  #peer(node: string): Peer {
    const peer = this.#peers.get(node) ?? {
      readings: new Map(),
      nextToSend: 0,
      nextToReceive: 0,
      silentTicks: 0,
      available: true,
    };
    this.#peers.set(node, peer);
    return peer;
  }

  #flush(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#idleTicks = 0;
    for (const node of this.#ports.connected()) {
      const peer = this.#peer(node);
      const ids = [...(peer.nextToSend === 0 ? this.#own.keys() : this.#unsent)];
      do {
        this.#ports.send(node, {
          type: 'readings',
          sequence: peer.nextToSend++,
          available: this.#available,
          readings: ids.splice(0, BATCH_SIZE).map((id) => [id, this.#own.get(id) ?? null]),
        });
      } while (ids.length > 0);
    }
    this.#unsent.clear();
  }
}
