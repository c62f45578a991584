/** This workstation's connection to one printer, as its owner or as a monitor, and the loop that runs its prints. */
import { uptime } from 'node:os';
import { isDeepStrictEqual } from 'node:util';
import { CONTROL_ACTIONS } from '#shared/contract/printer-control.ts';
import {
  type NewAddress,
  NO_CONNECTION_STATUS,
  OFFLINE_REPORT,
  type Watch,
} from '#shared/contract/printer-status.ts';
import { needsIdentifying } from '#shared/domain/printers/identity.ts';
import type { Manifest } from '#shared/drivers/manifest.ts';
import { webPageOf } from '#shared/drivers/web-page.ts';
import { Controller } from '../controls/controller.ts';
import { type Driver, DriverError } from '../drivers/driver.ts';
import type { Logger } from '../../platform/logging/logger.ts';
import { type DialerPorts, dialPrinter, UNPINNED } from './dialer.ts';
import { openPlug } from '../power/plugs/plugs.ts';
import { PowerLoop } from '../power/power-loop.ts';
import type { LoopPorts } from '../print-loop/loop-ports.ts';
import { PrintLoop } from '../print-loop/print-loop.ts';
import { Recorder } from '../recording/recorder.ts';
import { type Session, Supervisor, toProblem } from './supervisor.ts';
import type { Reading as SharedReading } from '../status/telemetry.ts';

export type ConnectionPorts = Omit<LoopPorts, 'printer' | 'manifest' | 'now' | 'onUpload' | 'onError'> &
  DialerPorts &
  Readonly<{ log: Logger }>;

type Reading = Omit<SharedReading, 'revision'>;

const DISCONNECTED: Reading = {
  ...NO_CONNECTION_STATUS,
  connected: false,
  silent: false,
  report: OFFLINE_REPORT,
};

/**
 * A printer counts as silent after missing two signs of life. The time is counted in ticks, so that a frozen process
 * does not blame its printers.
 */
const SILENT_MS = 4_250;
/** The loops' short waits all begin with an event or a change of the records, and are over after this time. */
const CALM_MS = 30_000;
const WAKE_MS = { eventful: 1_000, calm: 5_000 };

type Publish = (reading: Reading | null, isEvent?: boolean) => void;

/** Connects as soon as it is constructed. Each revision of the connection's settings needs a new instance. */
export class PrinterConnection {
  readonly recorder = new Recorder();
  readonly controller: Controller;
  readonly power: PowerLoop;
  /** Resolves when the first attempt to connect has succeeded or failed. */
  readonly firstAttempt: Promise<void>;
  readonly #id: string;
  readonly #ports: ConnectionPorts;
  /** The driver's manifest. Undefined if this workstation lacks the driver; every attempt to connect then fails. */
  readonly #manifest: Manifest | undefined;
  readonly #publish: Publish;
  readonly #supervisor: Supervisor;
  readonly #loop: PrintLoop;
  /** The open connection, or null while the printer is disconnected. */
  #session: Session | null = null;
  #reading: Reading;
  /** The identity and fingerprint that the printer has reported. They pin reconnects until they are in the log. */
  #seen = UNPINNED;
  /**
   * The ms of ticks since the printer was heard from, since an event or a change of the records, since a wake, and since
   * the loops ran. A report runs them too.
   */
  readonly #since = { heard: 0, event: 0, wake: 0, loops: 0 };
  /** The generation and slot count for which this session last submitted `printer.identify`. Null if it has not. */
  #identifiedAt: string | null = null;
  /** The driver's commands that are in the log, or on their way there. */
  #recordedCommands: Driver['commands'];

  constructor(id: string, ports: ConnectionPorts, publish: Publish) {
    this.#id = id;
    this.#ports = ports;
    this.#publish = publish;
    const record = this.#record();
    this.#manifest = record ? ports.drivers.get(record.kind)?.manifest : undefined;
    const webUrl = webPageOf(this.#manifest ?? {}, record?.url ?? '');
    this.#reading = { ...DISCONNECTED, webUrl };
    this.controller = new Controller({ ...ports, printer: id, report: () => this.#reading.report });
    this.#loop = new PrintLoop({
      ...ports,
      printer: id,
      manifest: this.#manifest,
      now: () => performance.now(),
      onUpload: (uploadProgress) => {
        // A small printer may answer nothing else while it receives a file.
        if (uploadProgress) this.#onAlive();
        this.#update({ uploadProgress });
      },
      onError: (err) => ports.log.error({ err }, `Could not manage the print on printer ${id}.`),
    });
    this.power = new PowerLoop({
      ...ports,
      printer: id,
      uptime: () => uptime() * 1_000,
      report: () => (this.isLive ? this.#reading.report : OFFLINE_REPORT),
      settledReport: () => this.#loop.settledReport(),
      driver: () => this.#session?.driver ?? null,
      openPlug: (...args) => openPlug(ports, ...args),
      onPlug: (plug) => {
        this.#update({ plug });
        // Until the first attempt to connect has failed, a reading would show the printer as offline.
        if (this.#session === null && this.#reading.report.problem !== null) this.#publish(this.#reading);
      },
      onError: (err) => ports.log.error({ err }, `Could not manage the plug of printer ${id}.`),
    });
    const dial = this.recorder.tap((options) => dialPrinter(ports, id, this.#seen)(options));
    this.#supervisor = new Supervisor(dial, {
      report: (report, isEvent) => {
        if (isEvent) this.#since.event = 0;
        this.#since.loops = 0;
        const controls = this.#session ? controlsOf(this.#session.driver) : this.#reading.controls;
        this.#reading = { ...this.#reading, report, controls };
        if (this.#session !== null) this.#publish(this.#reading, isEvent);
        this.#loop.report(report);
        this.controller.observe();
        this.power.wake();
      },
      connected: (session) => this.#onConnected(session),
      alive: () => this.#onAlive(),
      disconnected: (cause) => this.#onDisconnected(cause),
    });
    this.firstAttempt = this.#supervisor.firstAttempt;
  }

  get session(): Session | null {
    return this.#session;
  }

  /** Whether the printer is connected and has been heard from lately. */
  get isLive(): boolean {
    return this.#session !== null && !this.#reading.silent;
  }

  /** Call at least once a second, with the time since the last tick. */
  tick(ms: number): void {
    const since = this.#since;
    since.heard += ms;
    since.event += ms;
    since.wake += ms;
    since.loops += ms;
    if (this.isLive && since.heard >= SILENT_MS) {
      this.flush();
      this.#update({ silent: true });
    }
    const isCalm = this.isLive && since.event >= CALM_MS && !this.#reading.plug;
    const wakeMs = isCalm ? WAKE_MS.calm : WAKE_MS.eventful;
    if (since.wake >= wakeMs || since.loops >= wakeMs) this.#wake(since.loops >= wakeMs);
    const facts = this.#cameraFacts();
    if (facts.cameraObstacle !== this.#reading.cameraObstacle) this.#update(facts);
  }

  /** Publishes the new address at which the printer was found, until the printer connects. */
  offer(newAddress: NewAddress | null): void {
    if (this.#session !== null) return;
    this.#reading = { ...this.#reading, newAddress };
    this.#publish(this.#reading);
  }

  /** Publishes how the failure detector is getting on with the print, if that has changed. */
  showWatch(watch: Watch | null): void {
    if (!isDeepStrictEqual(watch, this.#reading.watch ?? null)) this.#update({ watch });
  }

  /** Reconnects now instead of waiting for the backoff. */
  retry(): void {
    this.#supervisor.retry();
  }

  /** Passes on the reading that is held, if any. Call every `READING_MS`. */
  flush(): void {
    this.#supervisor.flush();
  }

  /** Call when the printer's records change. A new spool, for example, must be metered from the latest position. */
  recordsChanged(): void {
    this.#since.event = 0;
    this.flush();
    this.#wake();
  }

  #wake(runsLoops = true): void {
    this.#since.wake = 0;
    this.#identify();
    this.#recordCommands();
    if (runsLoops) {
      this.#since.loops = 0;
      this.#loop.wake();
      this.power.wake();
    }
    if (this.#session !== null) this.controller.wake(this.#session.driver);
  }

  stop(): void {
    this.#loop.stop();
    this.power.stop();
    // The next owner continues from the last status.
    this.flush();
    this.#session = null;
    this.#supervisor.stop();
    this.recorder.stop();
    this.#publish(null);
  }

  #onAlive(): void {
    this.#since.heard = 0;
    if (this.#reading.silent) this.#update({ silent: false });
  }

  #update(fields: Partial<Reading>): void {
    this.#reading = { ...this.#reading, ...fields };
    if (this.#session !== null) this.#publish(this.#reading, true);
  }

  #onConnected(session: Session): void {
    const { info } = session.driver;
    this.#session = session;
    this.#seen = { identity: this.#seen.identity ?? info.identity, fingerprint: info.fingerprint };
    this.#identifiedAt = null;
    this.#since.heard = 0;
    this.#update({
      connected: true,
      newAddress: null,
      ...this.#cameraFacts(),
      simulated: /simulated/i.test(info.version ?? ''),
      controls: controlsOf(session.driver),
    });
    this.#identify();
    this.#recordCommands();
    this.#loop.connected(session.driver);
  }

  #onDisconnected(cause: unknown): void {
    const problem = toProblem(cause);
    if (problem.code !== this.#reading.report.problem?.code) {
      if (cause instanceof DriverError)
        this.#ports.log.info(`Printer ${this.#id} is offline: ${problem.code}.`);
      else this.#ports.log.error({ err: cause }, `Could not connect to printer ${this.#id}.`);
    }
    this.#session = null;
    const { newAddress, webUrl, plug } = this.#reading;
    this.#reading = {
      ...DISCONNECTED,
      ...this.#cameraFacts(),
      newAddress,
      webUrl,
      plug,
      report: { ...OFFLINE_REPORT, problem },
    };
    this.#publish(this.#reading);
    this.#loop.disconnected(problem);
  }

  /** Whether there is a usable camera, or why not. A camera with its own address works without the printer. */
  #cameraFacts(): Pick<Reading, 'camera' | 'cameraObstacle'> {
    if (this.#record()?.cameraUrl) return { camera: true, cameraObstacle: null };
    const driver = this.#session?.driver;
    if (driver?.hasUnsupportedCamera) return { camera: false, cameraObstacle: 'unsupported' };
    const source = driver?.camera ?? null;
    if (source?.kind === 'rtsp' && source.isOff()) return { camera: false, cameraObstacle: 'liveViewOff' };
    return { camera: source !== null, cameraObstacle: null };
  }

  #record() {
    return this.#ports.shop().printers.get(this.#id)?.connection;
  }

  /** Records the printer's G-code commands if they have changed, as after a restart with a new macro. */
  #recordCommands(): void {
    const connection = this.#record();
    const commands = this.#session?.driver.commands;
    if (!commands || commands === this.#recordedCommands || connection?.owner !== this.#ports.self) return;
    this.#recordedCommands = commands;
    if (isDeepStrictEqual(commands, connection.commands)) return;
    const retry = () => (this.#recordedCommands = undefined);
    this.#ports
      .submit({ type: 'printer.commands', printer: this.#id, generation: connection.generation, commands })
      .then(({ ok }) => ok || retry(), retry);
  }

  /** Records the printer's identity and details on first contact, and later any new slots or changed traits. */
  #identify(): void {
    const connection = this.#record();
    const info = this.#session?.driver.info;
    const traits = this.#manifest?.traits;
    if (info === undefined || traits === undefined || connection?.owner !== this.#ports.self) return;
    const { generation } = connection;
    // A changer may be added later, or be unknown while the printer's firmware is down.
    const slots = Math.max(info.slots ?? 0, this.#reading.report.trays.length) || null;
    const hasMoreSlots = (slots ?? 0) > (this.#ports.shop().printers.get(this.#id)?.slots ?? Infinity);
    const key = `${generation} ${slots}`;
    if (this.#identifiedAt === key || !(hasMoreSlots || needsIdentifying(connection, info, traits))) return;
    this.#identifiedAt = key;
    const { name, version, ...details } = { ...info, slots };
    this.#ports.submit({ type: 'printer.identify', printer: this.#id, generation, traits, ...details }).then(
      (result) => {
        if (!result.ok && result.refusal.code === 'duplicatePrinter')
          this.#session?.close(
            new DriverError(
              'duplicate',
              this.#ports.shop().printers.get(result.refusal.params.printer)?.name,
            ),
          );
      },
      () => (this.#identifiedAt = null),
    );
  }
}

const controlsOf = ({ controls }: Driver) =>
  CONTROL_ACTIONS.filter((action) => controls[action] !== undefined);
