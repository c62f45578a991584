/** This workstation's connection to one printer, as its owner or as a monitor, and the loop that runs its prints. */
import { CONTROLS } from '../../shared/contract/controls.ts';
import { CONTROL_ACTIONS, type ControlRequest } from '../../shared/contract/printer-control.ts';
import {
  NO_CONNECTION_STATUS,
  OFFLINE_REPORT,
  type PrinterReport,
} from '../../shared/contract/printer-status.ts';
import { needsIdentifying } from '../../shared/domain/printers/connection.ts';
import type { Manifest } from '../../shared/drivers/manifest.ts';
import { type Driver, DriverError } from './drivers/driver.ts';
import type { Logger } from '../platform/logging/logger.ts';
import { type DialerPorts, dialPrinter, UNPINNED } from './dialer.ts';
import { type LoopPorts, PrintLoop } from './print-loop.ts';
import { type Session, Supervisor, toProblem } from './supervisor.ts';
import type { Reading as SharedReading } from './telemetry.ts';

export type ConnectionPorts = Omit<LoopPorts, 'printer' | 'manifest' | 'now' | 'onUpload' | 'onError'> &
  DialerPorts &
  Readonly<{ log: Logger }>;

type Reading = Omit<SharedReading, 'revision'>;

const DISCONNECTED: Reading = { ...NO_CONNECTION_STATUS, connected: false, report: OFFLINE_REPORT };

/** Connects at once. Each revision of the connection's settings needs a new instance. */
export class PrinterConnection {
  readonly #id: string;
  readonly #ports: ConnectionPorts;
  /** Undefined if this workstation lacks the driver. Every attempt to connect then fails. */
  readonly #manifest: Manifest | undefined;
  readonly #publish: (reading: Reading | null) => void;
  readonly #supervisor: Supervisor;
  readonly #loop: PrintLoop;
  #session: Session | null = null;
  #reading = DISCONNECTED;
  #seen = UNPINNED;
  /** The generation at which the current session's identity was submitted. */
  #identifiedAt: number | null = null;

  constructor(id: string, ports: ConnectionPorts, publish: (reading: Reading | null) => void) {
    this.#id = id;
    this.#ports = ports;
    this.#publish = publish;
    this.#manifest = ports.drivers.get(this.#record()?.kind ?? '')?.manifest;
    this.#loop = new PrintLoop({
      ...ports,
      printer: id,
      manifest: this.#manifest,
      now: () => performance.now(),
      onUpload: (uploadProgress) => this.#update({ uploadProgress }),
      onError: (err) => ports.log.error({ err }, `Could not manage the print on printer ${id}.`),
    });
    this.#supervisor = new Supervisor((options) => dialPrinter(ports, id, this.#seen)(options), {
      report: (report) => {
        this.#update({ report });
        this.#loop.report(report);
      },
      connected: (session) => this.#onConnected(session),
      disconnected: (cause) => this.#onDisconnected(cause),
    });
  }

  get session(): Session | null {
    return this.#session;
  }

  /** Skips the backoff. */
  retry(): void {
    this.#supervisor.retry();
  }

  /** Call about once a second, and when the printer's records change. */
  wake(): void {
    this.#identify();
    this.#loop.wake();
  }

  stop(): void {
    this.#session = null;
    this.#loop.stop();
    this.#supervisor.stop();
    this.#publish(null);
  }

  /** Pausing a paused print, or resuming a running one, succeeds without a command. */
  async control(driver: Driver, request: ControlRequest): Promise<void> {
    // The compiler cannot see that the action selects both the function and the parameters.
    const send = driver.controls[request.action] as ((params: unknown) => Promise<void>) | undefined;
    if (send === undefined) throw new DriverError('unsupportedControl');
    // A polled printer's last report can be a second or two old.
    if (verdictOn(request, this.#reading.report) !== 'send') {
      const verdict = verdictOn(request, await driver.status());
      if (verdict === 'done') return;
      if (verdict !== 'send') throw new DriverError(verdict);
    }
    await send(request);
  }

  #update(fields: Partial<Reading>): void {
    this.#reading = { ...this.#reading, ...fields };
    if (this.#session !== null) this.#publish(this.#reading);
  }

  #onConnected(session: Session): void {
    const { info, camera, controls } = session.driver;
    this.#session = session;
    this.#seen = { identity: this.#seen.identity ?? info.identity, fingerprint: info.fingerprint };
    this.#identifiedAt = null;
    this.#update({
      connected: true,
      camera: camera !== null || typeof this.#record()?.cameraUrl === 'string',
      simulated: /simulated/i.test(info.version ?? ''),
      controls: CONTROL_ACTIONS.filter((action) => controls[action] !== undefined),
    });
    this.#identify();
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
    this.#reading = { ...DISCONNECTED, report: { ...OFFLINE_REPORT, problem } };
    this.#publish(this.#reading);
    this.#loop.disconnected(problem);
  }

  #record() {
    return this.#ports.shop().printers.get(this.#id)?.connection;
  }

  /** Records the printer's identity and details on first contact, and the driver's traits if they have changed. */
  #identify(): void {
    const connection = this.#record();
    const [info, traits] = [this.#session?.driver.info, this.#manifest?.traits];
    if (info === undefined || traits === undefined || connection?.owner !== this.#ports.self) return;
    const { generation } = connection;
    if (this.#identifiedAt === generation || !needsIdentifying(connection, info, traits)) return;
    this.#identifiedAt = generation;
    const { name, version, ...details } = info;
    this.#ports.submit({ type: 'printer.identify', printer: this.#id, generation, traits, ...details }).then(
      (result) => {
        if (!result.ok && result.refusal.code === 'duplicatePrinter')
          this.#session?.close(new DriverError('duplicate'));
      },
      () => (this.#identifiedAt = null),
    );
  }
}

function verdictOn({ action, file }: ControlRequest, report: PrinterReport) {
  const { states, forPrint, leadsTo } = CONTROLS[action];
  if (!forPrint) return states.includes(report.state) ? 'send' : 'notReady';
  const isAnother = typeof file === 'string' && report.file !== null && report.file !== file;
  if (isAnother || report.state === 'idle' || report.state === 'offline') return 'notPrinting';
  return report.state === leadsTo ? 'done' : 'send';
}
