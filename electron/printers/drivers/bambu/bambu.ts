/** Bambu Lab printers in LAN mode. The protocol is unofficial: see https://github.com/Doridian/OpenBambuAPI. */
import { isDeepStrictEqual } from 'node:util';
import { OFFLINE_REPORT, type PrinterReport } from '#shared/contract/printer-status.ts';
import { networkError } from '../address.ts';
import { type Connect, type ConnectOptions, DriverError, type StartRequest } from '../driver.ts';
import { Reception } from '../reception.ts';
import { cameraOf } from './camera.ts';
import { controlsOf, settingsOf } from './controls.ts';
import { Downloads } from './download.ts';
import { placesOf } from './locate.ts';
import { refusalDetail } from './faults.ts';
import { isFullStatus, isRefusal, isRunning, isStatus, type Message, type Print } from './messages.ts';
import { modelOf, unknownPartOf } from './models.ts';
import { type Request, Session } from './session.ts';
import { projectFile } from './start.ts';
import { infoOf, StatusTracker } from './status.ts';
import { removeFile, uploadFile } from './storage.ts';
import { openTls } from './tls.ts';
import { filamentSetting } from './tray-setting.ts';

const TIMEOUT_MS = 10_000;
/** A slow memory card can stall a transfer. */
const STORAGE_TIMEOUT_MS = 60_000;
/** How long to wait for an answer that not every firmware gives. */
const OPTIONAL_ANSWER_MS = 2000;
/** How many time limits an A1 gets to speak again after an upload (Bambuddy, issue 3538). */
const RECOVERY_TIMEOUTS = 6;
/** After this long without a packet, the printer is asked for one. */
const QUIET_MS = 1500;
/** OpenBambuAPI advises this for a P1, which lags while it builds its whole status. */
const PUSH_ALL_INTERVAL_MS = 300_000;

/** A higher number is that of a request. */
const MAX_STATUS_NUMBER = 0xffff;

const GET_VERSION: Request = {
  section: 'info',
  body: { command: 'get_version' },
  isAnswer: ({ info }) => info !== undefined,
};

const PUSH_ALL: Request = {
  section: 'pushing',
  body: { command: 'pushall', version: 1, push_target: 1 },
  isAnswer: ({ print }) => print !== undefined && isFullStatus(print),
};

const printRequest = (body: Request['body'], section: 'print' | 'system' = 'print'): Request => ({
  section,
  body,
  isAnswer: ({ [section]: answer }, id) =>
    answer?.command === body.command && (answer.sequence_id ?? id) === id,
});

/** Only reads calibrations, but belongs to the commands that need Developer Mode. */
const PROBE = printRequest({ command: 'extrusion_cali_get', filament_id: '', nozzle_diameter: '0.4' });

/** The printer's status and commands. */
class Control {
  readonly tracker = new StatusTracker();
  version: Message['info'];
  /** The sequence number of the last status. Printers other than the H2D count from their last boot. */
  counter: number | null = null;
  private readonly options: ConnectOptions;
  private readonly serial: string;
  private readonly session: Session;
  private readonly reception = new Reception();
  private readonly timeoutMs: number;
  private readonly optionalMs: number;
  /** The last report passed on. Null until the connection is established. */
  published: PrinterReport | null = null;
  private rejectsUnsigned = false;
  private pushedAllAt = performance.now();
  /** Whether the firmware has been pinged because of its silence, and has yet to answer. */
  private isOverdue = false;
  private silence: NodeJS.Timeout | undefined;
  private quiet: NodeJS.Timeout | undefined;
  private nextChange: NodeJS.Timeout | undefined;

  constructor({ socket, pin }: Awaited<ReturnType<typeof openTls>>, options: ConnectOptions) {
    this.options = options;
    this.serial = pin.identity;
    this.timeoutMs = options.timeoutMs ?? TIMEOUT_MS;
    this.optionalMs = Math.min(OPTIONAL_ANSWER_MS, this.timeoutMs);
    this.session = new Session(socket, {
      serial: pin.identity,
      secret: options.secret,
      onTraffic: options.onTraffic,
      onMessage: (message) => this.receive(message),
      onPacket: () => {
        // The broker's packets say nothing about firmware that does not answer.
        if (!this.isOverdue && !this.needsFirmware()) this.alive();
      },
      onClose: (error) => {
        for (const timer of [this.silence, this.quiet, this.nextChange]) clearTimeout(timer);
        if (this.published !== null && !options.signal.aborted) options.onLost(error);
      },
    });
  }

  async open(): Promise<void> {
    const { session } = this;
    try {
      await session.open(this.timeoutMs);
      await Promise.all([session.request(GET_VERSION, this.optionalMs), this.require(PUSH_ALL)]);
      // The A1 and P1 have no flag for Developer Mode. A refused probe shows on their screen, so it is sent only once.
      if (
        this.options.fingerprint === null &&
        this.tracker.status.fun === undefined &&
        this.report().state === 'idle'
      )
        await this.send(PROBE, this.optionalMs / 2);
    } catch (error) {
      session.close(networkError(error));
      throw error;
    }
    if (session.failure) throw session.failure;
    // An idle A1 or P1 may have nothing to say for minutes.
    this.silence = setTimeout(() => {
      this.isOverdue = true;
      this.ping().catch((error: unknown) => session.close(networkError(error)));
    }, this.timeoutMs / 2);
    this.quiet = setInterval(() => {
      if (this.reception.isActive) session.forgivePings();
      if (this.needsFirmware()) session.request(GET_VERSION, QUIET_MS).catch(() => undefined);
      else session.ping();
    }, QUIET_MS);
    this.publish();
  }

  async status(): Promise<PrinterReport> {
    const isDue = this.version === undefined || performance.now() - this.pushedAllAt >= PUSH_ALL_INTERVAL_MS;
    if (isDue) this.pushedAllAt = performance.now();
    // Messages arrive in order, so any answer comes after the deltas that were sent before it.
    if ((await this.session.request(isDue ? PUSH_ALL : GET_VERSION, this.optionalMs)) === null)
      await this.ping();
    return this.report();
  }

  /** Throws `storageMissing` unless the printer has somewhere to store a file, as far as it says. */
  requireStorage(): void {
    if ((this.report().storage?.state ?? 'ready') !== 'ready') throw new DriverError('storageMissing');
  }

  /** Runs an upload. An A1 says nothing while it receives a file, and may stay silent for a while after it. */
  whileReceiving(upload: () => Promise<void>): Promise<void> {
    return this.reception.during(async () => {
      await upload();
      await this.session.request(this.pingRequest(), this.timeoutMs * RECOVERY_TIMEOUTS).catch(() => null);
    });
  }

  async start(request: StartRequest): Promise<void> {
    // An A1 mini that refuses a start also aborts the print that is running.
    if (this.report().state !== 'idle') throw new DriverError('busy');
    const model = modelOf(this.serial, this.version);
    await this.command(printRequest(projectFile(request, model, this.tracker.status)));
  }

  async command(request: Request): Promise<void> {
    const before = this.tracker.status.gcode_state;
    const answer = await this.send(request, this.optionalMs);
    this.publish();
    if (answer === undefined) {
      if (this.tracker.status.gcode_state !== before) return;
      await this.ping();
      if (this.report().problem !== null) throw new DriverError('developerMode');
    } else if (this.rejectsUnsigned) {
      throw new DriverError('developerMode');
    } else if (isRefusal(answer)) {
      const detail = refusalDetail(answer).replaceAll(this.options.secret, '…');
      throw new DriverError(/busy|0500-4004/i.test(detail) ? 'busy' : 'refused', detail);
    }
  }

  private async send(request: Request, waitMs: number): Promise<Print | undefined> {
    const message = await this.session.request(request, waitMs);
    const answer = message?.print ?? message?.system;
    if (answer) this.rejectsUnsigned = /verif\w+ failed/i.test(answer.reason ?? '');
    return answer;
  }

  private async require(request: Request): Promise<void> {
    const askedAt = performance.now();
    if ((await this.session.request(request, this.timeoutMs)) !== null) return;
    if (!this.reception.excuses(askedAt)) throw new DriverError('timeout');
    return this.require(request);
  }

  /** An MQTT ping would only prove that the broker is alive. */
  private pingRequest(): Request {
    return { ...(this.version ? GET_VERSION : PUSH_ALL), isAnswer: () => true };
  }

  private ping(): Promise<void> {
    return this.require(this.pingRequest());
  }

  /** Firmware that is printing reports every second or two, so asking it instead of the broker costs little. */
  private needsFirmware(): boolean {
    return this.version !== undefined && this.published?.state === 'printing';
  }

  private alive(): void {
    this.quiet?.refresh();
    if (!this.options.signal.aborted) this.options.onAlive();
  }

  private receive({ info, print }: Message): void {
    this.isOverdue = false;
    this.silence?.refresh();
    this.alive();
    if (info?.module) this.version = info;
    if (print?.command === 'project_file' && !isRefusal(print)) {
      this.tracker.noteStart(print, performance.now());
      if (this.published !== null) this.publish();
    }
    if (print === undefined || !isStatus(print)) return;
    if (this.tracker.status.gcode_state === undefined && !isFullStatus(print)) return;
    if (print.sequence_id !== undefined && print.sequence_id <= MAX_STATUS_NUMBER)
      this.counter = print.sequence_id;
    this.tracker.update(print, performance.now());
    if (this.published !== null) this.publish();
  }

  private report(now = performance.now()): PrinterReport {
    const { status } = this.tracker;
    const model = modelOf(this.serial, this.version);
    const report = {
      ...this.tracker.report(now),
      ...settingsOf(status, model ?? ''),
      ...unknownPartOf(model, status),
    };
    return this.rejectsUnsigned ? { ...report, problem: { code: 'developerMode', detail: '' } } : report;
  }

  private publish(): void {
    const now = performance.now();
    const waitMs = this.tracker.nextChange(now) - now;
    clearTimeout(this.nextChange);
    if (waitMs < Infinity && !this.session.failure)
      this.nextChange = setTimeout(() => this.publish(), waitMs);
    const report = this.report(now);
    if (this.options.signal.aborted || isDeepStrictEqual(report, this.published)) return;
    this.published = report;
    this.options.onReport(report);
  }
}

function parseAddress(address: string) {
  if (!URL.canParse(address)) throw new DriverError('unreachable');
  const { hostname, port, searchParams } = new URL(address);
  const ports = {
    mqtt: Number(port || 8883),
    ftp: Number(searchParams.get('ftp') ?? 990),
    camera: searchParams.has('camera') ? Number(searchParams.get('camera')) : null,
  };
  if (
    !Object.values(ports).every(
      (number) => number === null || (Number.isInteger(number) && number > 0 && number < 2 ** 16),
    )
  )
    throw new DriverError('unreachable');
  return { hostname, ports };
}

export const connectBambu: Connect = async (options) => {
  if (options.secret === '') throw new DriverError('keyMissing');
  const { hostname, ports } = parseAddress(options.url);
  const endpoint = { ...options, hostname, port: ports.mqtt, timeoutMs: options.timeoutMs ?? TIMEOUT_MS };
  const connection = await openTls(endpoint);
  const control = new Control(connection, options);
  await control.open();

  const pinned = { ...endpoint, ...connection.pin };
  const storage = { ...pinned, port: ports.ftp, timeoutMs: options.timeoutMs ?? STORAGE_TIMEOUT_MS };
  const info = infoOf(connection.pin, control.version, control.tracker.status);
  const allowsClearData = /^A1/.test(info.model ?? '');
  const downloads = new Downloads(storage, allowsClearData);
  return {
    info,
    camera: cameraOf(pinned, ports.camera, () => control.tracker.status),
    uptime: () => (control.counter === null ? null : { counter: control.counter }),
    status: () => control.status(),
    upload: async (file) => {
      control.requireStorage();
      await downloads
        .giveWayTo(() => control.whileReceiving(() => uploadFile(storage, file, allowsClearData)))
        .catch((error: unknown) => {
          // The card may have been taken out meanwhile.
          control.requireStorage();
          throw error;
        });
    },
    start: (request) => control.start(request),
    setTray: async (setting) =>
      control.command(printRequest(filamentSetting(setting, control.tracker.status))),
    controls: controlsOf({
      status: () => control.tracker.status,
      report: () => control.published ?? OFFLINE_REPORT,
      send: (...request) => control.command(printRequest(...request)),
    }),
    remove: (name) => downloads.giveWayTo(() => removeFile(storage, name)),
    download: async (name, signal) => {
      const { status } = control.tracker;
      const { run, isCurrent } = control.tracker.runNamed(name);
      // The printer is fetching or unpacking the file. An X1 is still writing a cloud print's copy when it says
      // RUNNING.
      if (isCurrent && (!isRunning(status) || (status.print_type === 'cloud' && !run?.isUnderWay)))
        throw new DriverError('busy');
      return downloads.open({ places: placesOf(name, run, status), isPrinting: isCurrent, signal });
    },
  };
};
