/**
 * Connects to the printers that this workstation owns, and serves all printers to its clients.
 * See docs/development/printing.md.
 */
import { setMaxListeners } from 'node:events';
import { uptime } from 'node:os';
import { z } from 'zod';
import { TEMPERATURE_INTERVAL_MS } from '#shared/contract/printer-control.ts';
import type { DiscoveredPrinter } from '#shared/contract/printer-discovery.ts';
import type { Author } from '#shared/domain/access/permissions.ts';
import type { CommandInput, InternalCommand } from '#shared/domain/commands.ts';
import type { Connection } from '#shared/domain/printers/connection-schema.ts';
import type { CommandResult } from '#shared/domain/results.ts';
import type { ChangeBatch, Printers, RequestHandlers, StatusListener } from '../api/workstation-interface.ts';
import type { Channel } from '../cluster/transport/channel.ts';
import { within } from '../platform/deadline.ts';
import { AddressFinder } from './connection/address-finder.ts';
import { savedLogins } from './connection/saved-logins.ts';
import { Assigner } from './ownership/assigner.ts';
import { ConnectionSetup, type SetupPorts } from './connection/connection-setup.ts';
import type { ControlOutbox } from './outbox/control-outbox.ts';
import { type GapPorts, GapWatch } from './outbox/gap-watch.ts';
import { ControlRouter } from './controls/router.ts';
import { dialPrinter, tryConnection } from './connection/dialer.ts';
import { FailureDetection } from './detection/failure-detection.ts';
import { Dispatcher } from './dispatch/dispatcher.ts';
import { DriverError } from './drivers/driver.ts';
import { READING_MS } from './drivers/readings.ts';
import { Holders } from './ownership/holders.ts';
import { Observer } from './ownership/observer.ts';
import { monitorDelay } from './ownership/ownership.ts';
import { definePrinterRequest } from './ownership/peer-requests.ts';
import { type PicturePorts, Pictures } from './pictures.ts';
import { PlugSetup, type PlugSetupPorts } from './power/plug-setup.ts';
import { type ConnectionPorts, PrinterConnection } from './connection/printer-connection.ts';
import { Recordings } from './recording/recordings.ts';
import { STALL_SAMPLE_MS } from './status/stall-timer.ts';
import { StatusStore } from './status/status-store.ts';
import { toProblem } from './connection/supervisor.ts';
import { isLive, Telemetry, TelemetryMessage, TICK_MS } from './status/telemetry.ts';
import { mustWaitForHost } from './uploads/upload-order.ts';
import { type PrintFilePorts, PrintFiles } from './usage/print-files.ts';

/** The time between ticks while there are no peers to watch, and neither the records nor a printer have news. */
const CALM_TICK_MS = 1_000;
/** The time between ticks in a shop without connected printers. It must not look like a freeze to `ControlRouter`. */
const IDLE_TICK_MS = 5_000;
/** How long the last workstation delays stopping or sleeping in order to end preheats. */
const COOLING_MS = 2_000;
/** At a start, printers are connected this many at a time, so that their handshakes do not hold up the first answers. */
const CONNECT_BATCH = 10;
/** How long a batch may hold up the next, since a printer that is switched off takes seconds to fail. */
const CONNECT_BATCH_MS = 200;

export type ServicePorts = Omit<
  ConnectionPorts,
  'submit' | 'lastReport' | 'mustWaitForHost' | 'unobservedMs' | 'mayOweGap' | 'shopTime'
> &
  Pick<PrintFilePorts, 'library'> &
  Pick<PicturePorts, 'photos' | 'findPrint'> &
  Pick<GapPorts, 'contacts'> &
  Pick<SetupPorts, 'saveConnection'> &
  Pick<PlugSetupPorts, 'savePlug'> &
  Readonly<{
    submit: (
      command: CommandInput | InternalCommand,
      context?: Author & { key?: string },
    ) => Promise<CommandResult>;
    discover: () => Promise<readonly DiscoveredPrinter[]>;
    leader: () => string | null;
    /** Whether a workstation can keep up with the log. One with a stalled disk cannot. */
    isHealthy: (node: string) => boolean;
    channel: Channel;
    controls: ControlOutbox;
    /** `now` is a plausible time in epoch ms, even if this computer's clock is not. */
    clock: Readonly<{ now: () => number; isPlausible: boolean }>;
  }>;

export class PrinterService implements Printers {
  readonly #ports: ServicePorts;
  readonly #store = new StatusStore();
  readonly #telemetry: Telemetry;
  readonly #holders: Holders;
  readonly #setup: ConnectionSetup;
  readonly #plugs: PlugSetup;
  readonly #router: ControlRouter;
  readonly #pictures: Pictures;
  readonly #detection: FailureDetection;
  readonly #recordings: Recordings;
  readonly #printFiles: PrintFiles;
  readonly #assigner: Assigner;
  readonly #finder: AddressFinder;
  readonly #observer: Observer;
  readonly #gaps: GapWatch;
  readonly #dispatcher: Dispatcher;
  /** The stored connections of all the shop's printers, by printer id. */
  readonly #records = new Map<string, Connection>();
  /** This workstation's connections, by printer id. */
  readonly #connections = new Map<string, PrinterConnection>();
  /** For each printer, how long this workstation has waited to connect as its monitor. */
  readonly #unattendedMs = new Map<string, number>();
  /** The printers whose upload waits for another to the same host. */
  readonly #waitingForHost = new Set<string>();
  /** The printers that this workstation owned when it started, and whose turn to be connected has not come. */
  readonly #queued = new Set<string>();
  readonly #stopping = new AbortController();
  #timer: NodeJS.Timeout | undefined;
  #tickMs = TICK_MS;
  /** The total duration of all ticks so far. */
  #tickedMs = 0;
  /** When the last tick ran, in monotonic ms, and how much of a slow tick had passed when news cut it short. */
  #lastTick = { at: 0, cutMs: 0 };
  /** Whether the records have changed, or a printer has had an event, since the last tick. */
  #hasNews = false;
  #isRunning = false;
  /** Set by `sleep` and cleared by `start`, so that waking up cancels a suspension that has not happened yet. */
  #isFallingAsleep = false;

  readonly handlers = {
    setConnection: ({ printer, connection }, author) =>
      this.#setup.setConnection(printer, connection, author),
    testConnection: ({ printer, connection }) => this.#setup.test(connection, printer),
    discover: async () => ({ printers: await this.#ports.discover() }),
    plug: ({ printer, ...action }, author) => this.#plugs.run(printer, action, author),
    control: ({ printer, ...request }, author) => this.#router.control(printer, request, author),
    objects: ({ printer }) => this.#router.objects(printer),
    savedLogins: ({ printer }) => savedLogins(this.#ports, printer),
    temperatures: ({ printer }) => ({ samples: this.#store.temperatures(printer) }),
    cameraView: ({ printer, size, waitMs }) => this.#pictures.camera(printer, size, waitMs),
    record: ({ printer, ...action }) => this.#recordings.run(printer, action),
    readRecording: ({ printer }) => this.#recordings.text(printer),
    printPhoto: ({ print, of }) => this.#pictures.printPhoto(print, of),
    printThumbnail: ({ print: id }) => {
      const print = this.#ports.findPrint(id);
      return print ? this.#printFiles.thumbnail(print) : null;
    },
    savePrintFile: ({ print: id }, author) => {
      const print = this.#ports.findPrint(id);
      if (print) return this.#printFiles.save(print, author);
      return { ok: false, problem: toProblem(new DriverError('fileMissing')) };
    },
  } satisfies Partial<RequestHandlers>;

  constructor(ports: ServicePorts) {
    this.#ports = ports;
    setMaxListeners(0, this.#stopping.signal);
    const { channel } = ports;
    this.#telemetry = new Telemetry({
      self: ports.self,
      connected: () => channel.connected(),
      send: channel.defineMessage('telemetry', TelemetryMessage, (...args) =>
        this.#telemetry.receive(...args),
      ).send,
      onChange: (ids) => {
        for (const id of ids) this.#refreshStatus(id);
      },
    });
    this.#holders = new Holders(channel, {
      records: this.#records,
      connections: this.#connections,
      telemetry: this.#telemetry,
    });
    this.#setup = new ConnectionSetup(ports, this.#stopping.signal);
    this.#plugs = new PlugSetup(ports, this.#stopping.signal);
    this.#router = new ControlRouter(
      {
        ...ports,
        statuses: this.#store.statuses,
        isRunning: () => this.#isRunning,
        open: (...args) => this.#open(...args),
      },
      this.#holders,
    );
    this.#pictures = new Pictures(ports, this.#holders);
    this.#detection = new FailureDetection(
      { ...ports, statuses: this.#store.statuses, control: (...args) => this.#router.control(...args) },
      this.#holders,
      this.#pictures,
    );
    this.#store.watch((ids) => this.#detection.review(ids));
    this.#recordings = new Recordings({
      ...ports,
      holder: (id) => this.#holders.bestReading(id)?.[0] ?? this.#records.get(id)?.owner ?? null,
      recorder: (id) => this.#connections.get(id)?.recorder,
    });
    this.#printFiles = new PrintFiles(ports, (...args) => this.#holders.define(...args));
    this.#assigner = new Assigner({
      submit: ports.submit,
      hasFailed: (node, id) => {
        const reading = this.#telemetry.readingsOf(id).get(node);
        return reading !== undefined && !isLive(reading);
      },
      probe: definePrinterRequest(channel, 'probe', z.int(), z.boolean(), (id, revision) =>
        this.#probe(id, revision),
      ),
    });
    this.#finder = new AddressFinder({
      records: this.#records,
      problemOf: (id) => {
        const [, reading] = this.#holders.bestReading(id) ?? [];
        // A printer whose plug is off is not missing, so it is not searched for.
        return reading?.connected === false && reading.plug?.on !== false
          ? (reading.report.problem?.code ?? null)
          : null;
      },
      discover: ports.discover,
      proves: (id, url) => this.#setup.proves(id, url),
      onResult: (id, address) => this.#connections.get(id)?.offer(address),
    });
    this.#observer = new Observer({
      isClockPlausible: () => ports.clock.isPlausible,
      ...ports,
      statuses: this.#store.statuses,
      now: () => ports.clock.now(),
      // Unlike `performance.now()`, the system's uptime counts sleep and survives a restart of the process.
      uptime: () => uptime() * 1_000,
    });
    this.#gaps = new GapWatch({
      ...ports,
      statuses: this.#store.statuses,
      available: () => this.#telemetry.available(),
      uptime: () => uptime() * 1_000,
    });
    this.#dispatcher = new Dispatcher({
      ...ports,
      isLeader: () => this.#isRunning && ports.leader() === ports.self && !ports.isSuperseded?.(),
      statuses: this.#store.statuses,
      now: () => ports.clock.now(),
      halt: () => (ports.clock.isPlausible ? null : 'clock'),
      isOnline: ports.isHealthy,
      onError: (err) => ports.log.warn({ err }, 'Automatic dispatch was interrupted.'),
    });
  }

  /** Call once the log has been replayed, so that old entries cause no connections, and again after `suspend`. */
  start(): void {
    this.#isFallingAsleep = false;
    if (this.#isRunning || this.#stopping.signal.aborted) return;
    this.#isRunning = true;
    this.#router.start();
    this.#tickEvery(TICK_MS);
    this.#telemetry.setAvailable(true);
    for (const { id, connection } of this.#ports.shop().printers.values())
      if (connection?.owner === this.#ports.self) this.#queued.add(id);
    this.reset();
    void this.#connectQueued();
  }

  async #connectQueued(): Promise<void> {
    while (this.#queued.size > 0) {
      const batch = [...this.#queued].slice(0, CONNECT_BATCH);
      for (const id of batch) {
        this.#queued.delete(id);
        this.#sync(id);
      }
      const attempts = batch.flatMap((id) => this.#connections.get(id)?.firstAttempt ?? []);
      await within(CONNECT_BATCH_MS, Promise.all(attempts), null);
    }
  }

  /** Closes all connections and asks the other workstations to take over. */
  suspend(): void {
    this.#isRunning = false;
    clearInterval(this.#timer);
    this.#queued.clear();
    this.#detection.stop();
    for (const id of this.#connections.keys()) this.#close(id);
    this.#telemetry.setAvailable(false);
    this.#ports.channel.cancel(() => true);
  }

  /** Like `suspend`, for a computer that may be away for long. */
  async sleep(): Promise<void> {
    this.#isFallingAsleep = true;
    const cooling = this.#endLastPreheats();
    if (cooling) await cooling;
    this.#suspendUnlessWoken();
  }

  #suspendUnlessWoken(): void {
    if (this.#isFallingAsleep) this.suspend();
  }

  /** Ends all preheats if this is the last workstation, since no other could. Null if there is nothing to wait for. */
  #endLastPreheats(): Promise<unknown> | null {
    if (this.#telemetry.available().some((node) => node !== this.#ports.self)) return null;
    const ending = [...this.#connections].flatMap(([id, { controller, session }]) =>
      session && this.#records.get(id)?.preheat ? controller.endPreheat(session) : [],
    );
    return ending.length === 0 ? null : within(COOLING_MS, Promise.allSettled(ending), null);
  }

  async stop(): Promise<void> {
    const cooling = this.#endLastPreheats();
    if (cooling) await cooling;
    this.#stopping.abort();
    this.#ports.channel.close();
    this.#pictures.stop();
    this.suspend();
  }

  changed({ changes }: ChangeBatch): void {
    if (!this.#isRunning) return;
    if (changes.length === 0) return;
    this.#dispatcher.invalidate();
    this.#noteNews();
    this.#detection.followSetting();
    for (const { table, id } of changes) if (table === 'printers') this.#sync(id);
    for (const change of changes)
      if (change.table === 'prints' && change.entity) this.#pictures.changed(change.entity);
    const changed = changes.flatMap((change) => (change.table === 'prints' && change.entity?.printer) || []);
    if (changed.length === 0) return;
    this.#detection.review(changed);
    const waiting = [...this.#waitingForHost];
    this.#waitingForHost.clear();
    for (const id of new Set([...changed, ...waiting])) this.#connections.get(id)?.recordsChanged();
  }

  reset(): void {
    if (!this.#isRunning) return;
    this.#dispatcher.invalidate();
    this.#noteNews();
    this.#detection.followSetting();
    for (const id of new Set([...this.#records.keys(), ...this.#ports.shop().printers.keys()]))
      this.#sync(id);
  }

  statuses() {
    return this.#store.statuses;
  }

  watch(listener: StatusListener) {
    return this.#store.watch(listener);
  }

  picture(...args: Parameters<Pictures['picture']>) {
    return this.#pictures.picture(...args);
  }

  #refreshStatus(id: string): void {
    const connection = this.#records.get(id);
    if (connection === undefined) return;
    const [, reading] = this.#holders.bestReading(id) ?? [];
    const current = reading?.revision === connection.revision ? reading : undefined;
    if (this.#store.update(id, connection.owner, current)) this.#noteNews();
  }

  /** Follows a change of a printer's record. */
  #sync(id: string): void {
    const { self, shop } = this.#ports;
    const old = this.#records.get(id);
    const connection = shop().printers.get(id)?.connection;
    if (connection) this.#records.set(id, connection);
    else this.#records.delete(id);
    if (old?.url !== connection?.url) this.#store.remove(id);
    if (old?.revision !== connection?.revision || (old?.owner === self && connection?.owner !== self))
      this.#close(id);
    // A takeover does not wait for its turn.
    if (connection?.owner !== self) this.#queued.delete(id);
    else if (!this.#queued.has(id)) this.#open(id, connection);
    this.#connections.get(id)?.recordsChanged();
    this.#refreshStatus(id);
  }

  #open(id: string, { revision }: Connection): void {
    if (this.#connections.has(id)) return;
    const ports: ConnectionPorts = {
      ...this.#ports,
      lastReport: this.#store.statuses.get(id),
      unobservedMs: () => this.#observer.unobservedMs(id),
      mayOweGap: () => this.#gaps.mayOweGap(id),
      shopTime: () => this.#ports.clock.now(),
      onShareLeft: (...args) => this.#pictures.follow(...args),
      mustWaitForHost: () => {
        const mustWait = mustWaitForHost(this.#ports.shop(), this.#store.statuses, id);
        if (mustWait) this.#waitingForHost.add(id);
        return mustWait;
      },
    };
    this.#connections.set(
      id,
      new PrinterConnection(id, ports, (reading, isEvent) =>
        this.#telemetry.publish(id, reading && { ...reading, revision }, isEvent),
      ),
    );
  }

  #close(id: string): void {
    this.#connections.get(id)?.stop();
    this.#connections.delete(id);
    this.#unattendedMs.delete(id);
  }

  async #probe(id: string, revision: number): Promise<boolean> {
    if (this.#records.get(id)?.revision !== revision) throw new DriverError('notConnected');
    if (this.#connections.get(id)?.isLive) return true;
    const { ok } = await tryConnection(dialPrinter(this.#ports, id), this.#stopping.signal);
    if (ok) this.#connections.get(id)?.retry();
    return ok;
  }

  /** All periodic work shares one timer, because waking the process costs more than most of that work. */
  #tickEvery(ms: number): void {
    clearInterval(this.#timer);
    this.#tickMs = ms;
    this.#timer = setInterval(() => this.#tick(), ms).unref();
  }

  /** Brings the next tick forward, so that the dispatcher and the assigner soon act on a change. */
  #noteNews(): void {
    this.#hasNews = true;
    if (!this.#isRunning || this.#tickMs === TICK_MS) return;
    this.#lastTick.cutMs = Math.min(performance.now() - this.#lastTick.at, CALM_TICK_MS);
    this.#tickEvery(TICK_MS);
  }

  #tick(): void {
    const tickMs = this.#tickMs + this.#lastTick.cutMs;
    this.#lastTick = { at: performance.now(), cutMs: 0 };
    this.#tickedMs += tickMs;
    const isDue = (intervalMs: number) => this.#tickedMs % intervalMs < tickMs;
    this.#router.tick();
    if (isDue(READING_MS)) for (const connection of this.#connections.values()) connection.flush();
    for (const connection of this.#connections.values()) connection.tick(tickMs);
    if (this.#hasNews || isDue(CALM_TICK_MS)) {
      this.#hasNews = false;
      void this.#observer.tick();
      if (this.#records.size > 0) void this.#dispatcher.tick();
    }
    if (this.#records.size > 0) this.#tickOwnership();
    if (isDue(CALM_TICK_MS)) this.#wake();
    if (isDue(TEMPERATURE_INTERVAL_MS)) this.#store.sampleTemperatures();
    if (isDue(STALL_SAMPLE_MS)) this.#store.sampleStalls(this.#ports.shop(), this.#tickedMs);
    this.#store.flush();
    const nextMs = this.#nextTickMs();
    if (nextMs !== this.#tickMs) this.#tickEvery(nextMs);
  }

  #nextTickMs(): number {
    const { self, channel } = this.#ports;
    if (this.#records.size === 0) return IDLE_TICK_MS;
    // Heartbeats and failover are counted in short ticks.
    const isAlone =
      channel.connected().size === 0 && [...this.#records.values()].every(({ owner }) => owner === self);
    return isAlone && !this.#hasNews ? CALM_TICK_MS : TICK_MS;
  }

  #tickOwnership(): void {
    const { self, leader, isHealthy, channel } = this.#ports;
    this.#telemetry.tick();
    const available = this.#telemetry.available();
    channel.cancel((peer) => !available.includes(peer));
    if (leader() === self) this.#assigner.tick(this.#records, available.filter(isHealthy));
    this.#monitor(available, leader() !== null);
  }

  /** Connects as a monitor to printers whose owner is gone and has not been replaced. */
  #monitor(available: readonly string[], hasLeader: boolean): void {
    const { self } = this.#ports;
    for (const [id, connection] of this.#records) {
      const { owner } = connection;
      if (owner === self || this.#router.needsConnection(id)) continue;
      const connected = [...this.#telemetry.readingsOf(id)].flatMap(([node, reading]) =>
        isLive(reading) ? node : [],
      );
      const delay = monitorDelay({ self, owner, available, hasLeader, connected });
      const waited = this.#unattendedMs.get(id) ?? 0;
      if (delay === null) this.#close(id);
      else if (waited >= delay) this.#open(id, connection);
      else this.#unattendedMs.set(id, waited + TICK_MS);
    }
  }

  #wake(): void {
    this.#gaps.tick();
    void this.#ports.outbox.flush(this.#ports);
    const { self, log } = this.#ports;
    this.#finder
      .tick([...this.#records].flatMap(([id, { owner }]) => (owner === self ? id : [])))
      .catch((err: unknown) => log.warn({ err }, 'Could not look for missing printers.'));
    void this.#ports.controls.flush(this.#ports.submit);
  }
}
