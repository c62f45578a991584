/** Connects to the printers that this workstation owns, and serves all printers to its clients. See docs/development/printers.md. */
import { setMaxListeners } from 'node:events';
import { uptime } from 'node:os';
import { z } from 'zod';
import type { CameraSize } from '../../shared/contract/camera.ts';
import { CONTROLS } from '../../shared/contract/controls.ts';
import {
  type ConnectionInput,
  type ConnectionTest,
  ControlRequest,
  type ControlResult,
  type ObjectsResult,
  PrintObjects,
  TEMPERATURE_INTERVAL_MS,
} from '../../shared/contract/printer-control.ts';
import { MAX_STATUS_TEXT } from '../../shared/contract/printer-status.ts';
import type { RecordingAction } from '../../shared/contract/recordings.ts';
import type { Author } from '../../shared/domain/access/permissions.ts';
import type { CommandInput, InternalCommand } from '../../shared/domain/commands.ts';
import { refuse } from '../../shared/domain/handler.ts';
import type { Print } from '../../shared/domain/model.ts';
import type { Connection } from '../../shared/domain/printers/connection.ts';
import type { ConnectionSettings } from '../../shared/domain/printers/connection-handlers.ts';
import { type AttemptedPrint, hasLiveAttempt } from '../../shared/domain/prints/schema.ts';
import type { CommandResult } from '../../shared/domain/results.ts';
import { settingsOf } from '../../shared/domain/settings/schema.ts';
import { hostOf, normaliseCameraAddress, splitLogin, withHost } from '../../shared/drivers/address.ts';
import type { Printers, StatusListener } from '../api/printers-interface.ts';
import { type ChangeBatch, Unavailable } from '../api/workstation-interface.ts';
import type { Channel } from '../cluster/transport/channel.ts';
import { within } from '../platform/deadline.ts';
import { type CameraRoute, Cameras } from './cameras/cameras.ts';
import { CameraMessage } from './cameras/messages.ts';
import { networkError } from './drivers/address.ts';
import { DriverError } from './drivers/driver.ts';
import { AddressFinder } from './address-finder.ts';
import { Assigner } from './assigner.ts';
import {
  applyManifest,
  dialInput,
  dialMoved,
  dialPrinter,
  mustProve,
  readKey,
  tryConnection,
} from './dialer.ts';
import type { ControlJournal } from './control-journal.ts';
import { valuesOf } from './controls/rules.ts';
import { Dispatcher } from './dispatcher.ts';
import { PrinterConnection, type ConnectionPorts } from './printer-connection.ts';
import { Observer } from './observer.ts';
import { monitorDelay } from './ownership.ts';
import { definePrinterRequest } from './peer-requests.ts';
import { type PhotoPorts, Photos } from './photos/photos.ts';
import { Recordings } from './recording/recordings.ts';
import { StatusStore } from './status-store.ts';
import { type Session, toProblem } from './supervisor.ts';
import { isLive, type Reading, Telemetry, TelemetryMessage, TICK_MS } from './telemetry.ts';
import { mustWaitForHost } from './upload-order.ts';
import { type PrintFilePorts, PrintFiles } from './usage/print-files.ts';

const WAKE_MS = 1_000;
/** How long a request waits for a failover to finish. */
const FAILOVER_MS = 5_000;
/** A cancellation that takes longer to commit is sent to the printer directly. */
const COMMIT_MS = 1_000;
/** How long another workstation has to carry out an urgent control, before this one connects to the printer itself. */
const URGENT_MS = 700;
const URGENT_POLL_MS = 20;
/** A control that waited for this long in a frozen process has been given up by its sender. */
const FROZEN_MS = 10_000;
/** How long the last workstation stays to end preheats. */
const COOLING_MS = 2_000;
const MAX_TESTS = 16;
/** How long a printer has to prove itself at a new address. Clients give up on a request after 10 s. */
const PROOF_MS = 7_000;

export type ServicePorts = Omit<
  ConnectionPorts,
  'submit' | 'lastReport' | 'mustWaitForHost' | 'unobservedMs' | 'shopTime'
> &
  Pick<PrintFilePorts, 'library'> &
  Readonly<{
    photos: PhotoPorts['store'];
    /** Also searches the archive. */
    findPrint: (id: string) => Print | undefined;
    submit: (
      command: CommandInput | InternalCommand,
      context?: Author & { key?: string },
    ) => Promise<CommandResult>;
    saveConnection: (
      settings: ConnectionSettings & { secret?: string; cameraLogin?: string },
      author?: Author,
    ) => Promise<CommandResult>;
    discover: Printers['discover'];
    leader: () => string | null;
    /** Whether a workstation can keep up with the log. One with a stalled disk cannot. */
    isHealthy: (node: string) => boolean;
    channel: Channel;
    controls: ControlJournal;
    /** `now` is a plausible time in epoch ms, even if this computer's clock is not. */
    clock: Readonly<{ now: () => number; isPlausible: boolean }>;
  }>;

/** An open connection on this workstation. */
type Held = Session & Readonly<{ connection: PrinterConnection }>;

const sleep = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms).unref());

/** The request did not reach the printer, or its answer did not come back. */
const isUnanswered = (cause: unknown) =>
  cause instanceof DriverError && ['unreachable', 'timeout', 'busy', 'badResponse'].includes(cause.code);

export class PrinterService implements Printers {
  readonly #ports: ServicePorts;
  readonly #store = new StatusStore();
  readonly #telemetry: Telemetry;
  readonly #cameras: Cameras;
  readonly #photos: Photos;
  readonly #recordings: Recordings;
  readonly #printFiles: PrintFiles;
  readonly #assigner: Assigner;
  readonly #finder: AddressFinder;
  readonly #observer: Observer;
  readonly #dispatcher: Dispatcher;
  readonly #sendControl: (id: string, request: ControlRequest) => Promise<null>;
  readonly #readObjects: (id: string, params: null) => Promise<PrintObjects>;
  /** The printers that this workstation stays connected to for an urgent control, once for each. */
  readonly #urgent: string[] = [];
  /** The stored connections of all the shop's printers. */
  readonly #records = new Map<string, Connection>();
  readonly #connections = new Map<string, PrinterConnection>();
  /** How long each printer has needed a monitor. */
  readonly #unattendedMs = new Map<string, number>();
  /** The printers whose upload waits for another to the same host. */
  readonly #waitingForHost = new Set<string>();
  readonly #stopping = new AbortController();
  #timers: NodeJS.Timeout[] = [];
  #isRunning = false;
  #isFallingAsleep = false;
  #tests = 0;
  /** Monotonic ms. */
  #tickedAt = Infinity;
  #thawedAt = -Infinity;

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
    this.#cameras = new Cameras({
      route: (id) => this.#cameraRoute(id),
      send: channel.defineMessage('camera', CameraMessage, (...args) => this.#cameras.receive(...args))
        .sendBulk,
      loopbackOnly: ports.loopbackOnly,
      onError: (printer, cause) =>
        ports.log.warn({ printer, problem: toProblem(networkError(cause)) }, 'Could not read a camera.'),
    });
    this.#photos = new Photos({
      ...ports,
      store: ports.photos,
      now: () => ports.clock.now(),
      readsCamera: (id) => 'source' in (this.#cameraRoute(id) ?? {}),
      capture: (...args) => this.#cameras.capture(...args),
      onError: (err) => ports.log.warn({ err }, 'Could not keep the photo of a print.'),
    });
    this.#recordings = new Recordings({
      ...ports,
      holder: (id) => this.#bestReading(id)?.[0] ?? this.#records.get(id)?.owner ?? null,
      recorder: (id) => this.#connections.get(id)?.recorder,
    });
    this.#printFiles = new PrintFiles(ports, (...args) => this.#onHolder(...args));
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
        const [, reading] = this.#bestReading(id) ?? [];
        return reading?.connected === false ? (reading.report.problem?.code ?? null) : null;
      },
      discover: ports.discover,
      proves: (id, url) => this.#proves(id, url),
      onResult: (id, address) => this.#connections.get(id)?.offer(address),
    });
    this.#observer = new Observer({
      isClockPlausible: () => ports.clock.isPlausible,
      ...ports,
      statuses: this.#store.statuses,
      now: () => ports.clock.now(),
      // Unlike `performance.now()`, it goes on during sleep and outlasts the process.
      uptime: () => uptime() * 1_000,
    });
    this.#dispatcher = new Dispatcher({
      ...ports,
      isLeader: () => this.#isRunning && ports.leader() === ports.self && !ports.isSuperseded?.(),
      statuses: this.#store.statuses,
      now: () => ports.clock.now(),
      halt: () => (ports.clock.isPlausible ? null : 'clock'),
      onError: (err) => ports.log.warn({ err }, 'Automatic dispatch was interrupted.'),
    });
    this.#sendControl = this.#onHolder('control', ControlRequest, z.null(), async (held, request) => {
      const now = performance.now();
      if (now - this.#tickedAt > FROZEN_MS || now - this.#thawedAt < TICK_MS)
        throw new DriverError('unreachable');
      this.#requireControl(request);
      await held.connection.controller.control(held, request);
      return null;
    });
    this.#readObjects = this.#onHolder('objects', z.null(), PrintObjects, (held) =>
      held.connection.controller.objects(held),
    );
  }

  /** Call once the log has been replayed, so that old entries cause no connections, and again after `suspend`. */
  start(): void {
    this.#isFallingAsleep = false;
    if (this.#isRunning || this.#stopping.signal.aborted) return;
    this.#isRunning = true;
    this.#tickedAt = performance.now();
    this.#timers = [
      setInterval(() => this.#tick(), TICK_MS),
      setInterval(() => this.#wake(), WAKE_MS),
      setInterval(() => this.#store.sampleTemperatures(), TEMPERATURE_INTERVAL_MS),
    ].map((timer) => timer.unref());
    this.#telemetry.setAvailable(true);
    this.reset();
  }

  /** Closes all connections and asks the other workstations to take over. */
  suspend(): void {
    this.#isRunning = false;
    for (const timer of this.#timers) clearInterval(timer);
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

  /** Nobody would end them later if this is the last workstation. Null if there is nothing to wait for. */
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
    this.#cameras.stop();
    this.suspend();
  }

  changed({ changes }: ChangeBatch): void {
    if (!this.#isRunning) return;
    if (changes.length > 0) this.#dispatcher.invalidate();
    for (const { table, id } of changes) if (table === 'printers') this.#sync(id);
    for (const change of changes)
      if (change.table === 'prints' && change.entity) this.#photos.changed(change.entity);
    const changed = changes.flatMap((change) => (change.table === 'prints' && change.entity?.printer) || []);
    if (changed.length === 0) return;
    const waiting = [...this.#waitingForHost];
    this.#waitingForHost.clear();
    for (const id of new Set([...changed, ...waiting])) this.#connections.get(id)?.wake();
  }

  reset(): void {
    if (!this.#isRunning) return;
    this.#dispatcher.invalidate();
    for (const id of new Set([...this.#records.keys(), ...this.#ports.shop().printers.keys()]))
      this.#sync(id);
  }

  statuses() {
    return this.#store.statuses;
  }

  watch(listener: StatusListener) {
    return this.#store.watch(listener);
  }

  temperatures(id: string) {
    return this.#store.temperatures(id);
  }

  discover() {
    return this.#ports.discover();
  }

  camera(id: string, size: CameraSize, waitMs: number) {
    return this.#cameras.view(id, size, waitMs);
  }

  /**
   * A JPEG for a notification: the photo of `print` if it has one, or else what the printer's camera sees now. Resolves
   * within `waitMs`, with null if there is none by then. It needs no majority, and never rejects.
   */
  picture(
    { printer, print }: Readonly<{ printer: string; print?: string | null | undefined }>,
    waitMs: number,
  ): Promise<Uint8Array | null> {
    const find = async () =>
      (await this.printPhoto(print ?? ''))?.bytes ?? this.#cameras.capture(printer, waitMs);
    return Promise.race([find(), sleep(waitMs).then(() => null)]);
  }

  async printPhoto(id: string) {
    const print = this.#ports.findPrint(id);
    const bytes = print && (await this.#photos.read(print));
    return bytes ? ({ type: 'image/jpeg', bytes } as const) : null;
  }

  record(id: string, action: RecordingAction) {
    return this.#recordings.run(id, action);
  }

  readRecording(id: string) {
    return this.#recordings.text(id);
  }

  async printThumbnail(id: string) {
    const print = this.#ports.findPrint(id);
    return print ? this.#printFiles.thumbnail(print) : null;
  }

  async savePrintFile(id: string, author?: Author) {
    const print = this.#ports.findPrint(id);
    if (print) return this.#printFiles.save(print, author);
    return { ok: false, problem: toProblem(new DriverError('fileMissing')) } as const;
  }

  async setConnection(id: string, input: ConnectionInput | null, author?: Author): Promise<CommandResult> {
    if (input === null) return this.#ports.submit({ type: 'printer.disconnect', id }, author);
    const { url, samePrinter, cameraUser, cameraPassword, ...rest } = applyManifest(this.#ports, input);
    const typed = input.cameraUrl ? splitLogin(input.cameraUrl) : undefined;
    const cameraUrl = typed ? normaliseCameraAddress(typed.address) : input.cameraUrl;
    const hasFields = typeof (cameraUser ?? cameraPassword) === 'string';
    const cameraLogin = hasFields ? `${cameraUser ?? ''}:${cameraPassword ?? ''}` : typed?.login;
    const settings = { ...rest, cameraLogin: cameraLogin === ':' ? '' : cameraLogin };
    // The rules cannot check this: refused commands are logged too, and a bad address may contain a password.
    if (url === null || (input.cameraUrl && cameraUrl === null))
      return refuse({ code: 'badAddress', params: { field: url === null ? 'url' : 'cameraUrl' } });
    const stored = this.#ports.shop().printers.get(id)?.connection;
    if (stored && mustProve(stored, { ...settings, url, samePrinter })) {
      if (await this.#proves(id, url, settings.secret)) {
        const camera = cameraUrl === undefined ? stored.cameraUrl : cameraUrl;
        const hasMovedToo = camera !== null && hostOf(camera) === hostOf(stored.url);
        const moved = { url, cameraUrl: hasMovedToo ? withHost(camera, hostOf(url)) : camera };
        return this.#ports.saveConnection({ ...settings, ...moved, id, provenAt: stored.revision }, author);
      }
      if (samePrinter) return refuse({ code: 'notSamePrinter', params: { printer: id } });
    }
    return this.#ports.saveConnection({ ...settings, id, url, cameraUrl }, author);
  }

  /** Whether the printer that was pinned answers at another address. */
  async #proves(id: string, url: string, secret?: string): Promise<boolean> {
    const signal = AbortSignal.any([this.#stopping.signal, AbortSignal.timeout(PROOF_MS)]);
    return (await tryConnection(dialMoved(this.#ports, id, url, secret), signal)).ok;
  }

  async test(input: ConnectionInput, id?: string): Promise<ConnectionTest> {
    if (this.#tests >= MAX_TESTS) throw new Unavailable('Too many connection tests are in progress.');
    this.#tests += 1;
    return tryConnection(dialInput(this.#ports, input, id), this.#stopping.signal).finally(
      () => (this.#tests -= 1),
    );
  }

  async control(id: string, request: ControlRequest, author?: Author): Promise<ControlResult> {
    const status = this.#store.statuses.get(id);
    const isActive = status?.state === 'printing' || status?.state === 'paused';
    // Naming the print keeps a delayed request from affecting the next one.
    const file = request.file ?? (isActive ? status.file : null);
    try {
      // An older workstation could not even parse a control that it lacks.
      if (status?.updatedAt && !status.stale && !status.controls.includes(request.action))
        throw new DriverError('unsupportedControl');
      const stopping = request.action === 'cancel' ? this.#printToStop(id, file, isActive) : undefined;
      if (stopping && (await this.#commitCancel(stopping, isActive, author))) return { ok: true };
      this.#requireControl(request);
      const { controls, clock, submit } = this.#ports;
      const { inPanel, urgent } = CONTROLS[request.action];
      const name = inPanel ? await this.#valuesOf(id, request) : this.#nameOf(id, file);
      const sent = { printer: id, action: request.action, name, at: clock.now() };
      const isStop = request.action === 'emergency-stop';
      // The hold does not depend on the printer, which may not answer, or may not say why it stopped.
      const isHeld = isStop && status?.controls.includes(request.action) === true;
      if (isHeld) this.#hold(id);
      await controls.record(
        { ...sent, ...author, operator: author?.operator ?? '', stopping: stopping?.id },
        () => (urgent ? this.#sendUrgently(id, request) : this.#sendControl(id, { ...request, file })),
      );
      if (isStop && !isHeld) this.#hold(id);
      void controls.flush(submit);
      return { ok: true };
    } catch (cause) {
      if (!(cause instanceof DriverError)) throw cause;
      return { ok: false, problem: toProblem(cause) };
    }
  }

  async objects(id: string): Promise<ObjectsResult> {
    try {
      return { ok: true, ...(await this.#readObjects(id, null)) };
    } catch (cause) {
      if (!(cause instanceof DriverError)) throw cause;
      return { ok: false, problem: toProblem(cause) };
    }
  }

  #hold(printer: string): void {
    const { journal } = this.#ports;
    journal.addFault({
      printer,
      fault: { kind: 'emergencyStop', code: '', text: '' },
      run: null,
      source: 'onset',
    });
    void journal.flush(this.#ports);
  }

  /** Does not wait for a failover, nor for an owner that has died without a word. */
  async #sendUrgently(id: string, request: ControlRequest): Promise<void> {
    const [node, reading] = this.#bestReading(id) ?? [];
    const isElsewhere = node !== this.#ports.self && reading !== undefined && isLive(reading);
    if (!isElsewhere) return this.#sendFromHere(id, request);
    const passing = this.#sendControl(id, request);
    const answered = passing.then(
      () => true,
      (cause: unknown) => {
        if (isUnanswered(cause)) return false;
        throw cause;
      },
    );
    if (await within(URGENT_MS, answered, false)) return;
    let isPassed = false;
    const passed = passing.then(() => (isPassed = true));
    await Promise.any([passed, this.#sendFromHere(id, request, () => isPassed)]).catch((all: unknown) => {
      const errors = (all as AggregateError).errors as unknown[];
      throw errors.find((cause) => !isUnanswered(cause)) ?? errors[0];
    });
  }

  /** Connects as a monitor, unless this workstation is connected already. */
  async #sendFromHere(id: string, request: ControlRequest, isNeedless = () => false): Promise<void> {
    this.#urgent.push(id);
    try {
      this.#connections.get(id)?.retry();
      for (let waited = 0; waited < FAILOVER_MS && this.#isRunning; waited += URGENT_POLL_MS) {
        const record = this.#records.get(id);
        if (record === undefined) throw new DriverError('notConnected');
        if (isNeedless()) return;
        this.#open(id, record);
        const connection = this.#connections.get(id);
        if (connection?.session) {
          await connection.controller.control(connection.session, request);
          return;
        }
        await sleep(URGENT_POLL_MS);
      }
      const problem = this.#telemetry.readingsOf(id).get(this.#ports.self)?.report.problem;
      throw new DriverError(problem?.code ?? 'unreachable', problem?.detail);
    } finally {
      this.#urgent.splice(this.#urgent.indexOf(id), 1);
    }
  }

  /** A skipped object is logged by its name. */
  async #valuesOf(id: string, request: ControlRequest): Promise<string> {
    let named = request;
    if (request.action === 'skip-objects') {
      const { objects } = await this.#readObjects(id, null);
      const nameOf = (wanted: string) => objects.find((object) => object.id === wanted)?.name ?? wanted;
      named = { ...request, objects: request.objects.map(nameOf) };
    }
    return valuesOf(named, this.#store.statuses.get(id)?.units ?? []).slice(0, MAX_STATUS_TEXT);
  }

  /** What people call the print that the printer knows as `file`. */
  #nameOf(id: string, file: string | null): string {
    const { printers, prints, jobs } = this.#ports.shop();
    const print = prints.get(printers.get(id)?.print ?? '');
    const job = print?.attempt?.fileName === file ? jobs.get(print.job ?? '') : undefined;
    return (job?.file ?? file ?? '').slice(0, MAX_STATUS_TEXT);
  }

  /** The job's print that a cancellation is meant for, unless it has to go to the printer directly. */
  #printToStop(id: string, file: string | null, isActive: boolean): AttemptedPrint | undefined {
    const { printers, prints } = this.#ports.shop();
    const print = prints.get(printers.get(id)?.print ?? '');
    if (!hasLiveAttempt(print) || this.#ports.leader() === null) return undefined;
    const { state, fileName, cancelRequested } = print.attempt;
    // Until a print starts, the status names the previous one.
    const isMeant = isActive
      ? file === fileName && !cancelRequested
      : state === 'uploading' || state === 'starting';
    return isMeant ? print : undefined;
  }

  /**
   * Cancels a job's print through the log, which records who did it and survives a failover.
   * @returns false if the command has to go to the printer directly
   */
  async #commitCancel(print: AttemptedPrint, isActive: boolean, author?: Author): Promise<boolean> {
    const stopping = this.#ports.submit({ type: 'job.stop', id: print.job, print: print.id }, author);
    if (!isActive) return (await stopping).ok;
    return (await Promise.race([stopping.catch(() => undefined), sleep(COMMIT_MS)]))?.ok === true;
  }

  /** No setting stands between a person and an emergency stop. */
  #requireControl({ action }: ControlRequest): void {
    if (action !== 'emergency-stop' && !settingsOf(this.#ports.shop()).printerControl)
      throw new DriverError('controlOff');
  }

  /** Defines a request that runs on whichever workstation is connected to the printer. It rejects with DriverError. */
  #onHolder<P, R>(
    name: string,
    Params: z.ZodType<P>,
    Result: z.ZodType<R>,
    handler: (held: Held, params: P) => Promise<R>,
  ): (id: string, params: P) => Promise<R> {
    const run = (id: string, params: P) => {
      const connection = this.#connections.get(id);
      if (!connection?.session) throw new DriverError('unreachable');
      return handler({ ...connection.session, connection }, params);
    };
    const ask = definePrinterRequest(this.#ports.channel, name, Params, Result, run);
    return async (id, params) => ask(await this.#findHolder(id), id, params);
  }

  async #findHolder(id: string): Promise<string> {
    for (let waited = 0; waited < FAILOVER_MS; waited += TICK_MS) {
      if (!this.#records.has(id)) throw new DriverError('notConnected');
      const [node, reading] = this.#bestReading(id) ?? [];
      if (node !== undefined && reading?.connected && this.#telemetry.available().includes(node)) return node;
      const problem = reading?.connected === false && reading.report.problem;
      if (problem) throw new DriverError(problem.code, problem.detail);
      await sleep(TICK_MS);
    }
    throw new DriverError('unreachable');
  }

  /** Prefers a workstation that hears the printer, then one that is connected, and then the owner. */
  #bestReading(id: string): readonly [node: string, reading: Reading] | undefined {
    const owner = this.#records.get(id)?.owner;
    const rank = ([node, reading]: [string, Reading]) =>
      4 * Number(isLive(reading)) + 2 * Number(reading.connected) + Number(node === owner);
    return [...this.#telemetry.readingsOf(id)].sort((a, b) => rank(b) - rank(a))[0];
  }

  #cameraRoute(id: string): CameraRoute | null {
    const connection = this.#records.get(id);
    const [node, reading] = this.#bestReading(id) ?? [];
    if (connection === undefined || node === undefined || !reading?.camera) return null;
    const { url, cameraUrl, cameraSecretName, revision } = connection;
    const key = `${node} ${revision}`;
    if (node !== this.#ports.self) return { key, peer: node };
    if (cameraUrl !== null) {
      const readLogin = () => readKey(this.#ports, { secretName: cameraSecretName });
      const source = { kind: 'snapshot', url: cameraUrl } as const;
      return { key, source, configuredUrl: cameraUrl, ...(cameraSecretName && { readLogin }) };
    }
    const driver = this.#connections.get(id)?.session?.driver;
    return driver?.camera ? { key: driver, source: driver.camera, configuredUrl: url } : null;
  }

  #refreshStatus(id: string): void {
    const connection = this.#records.get(id);
    if (connection === undefined) return;
    const [, reading] = this.#bestReading(id) ?? [];
    this.#store.update(id, connection.owner, reading?.revision === connection.revision ? reading : undefined);
  }

  /** Follows a change of a printer's record. */
  #sync(id: string): void {
    const { self, shop } = this.#ports;
    const [old, connection] = [this.#records.get(id), shop().printers.get(id)?.connection];
    if (connection) this.#records.set(id, connection);
    else this.#records.delete(id);
    if (old?.url !== connection?.url) this.#store.remove(id);
    if (old?.revision !== connection?.revision || (old?.owner === self && connection?.owner !== self))
      this.#close(id);
    if (connection?.owner === self) this.#open(id, connection);
    this.#connections.get(id)?.wake();
    this.#refreshStatus(id);
  }

  #open(id: string, { revision }: Connection): void {
    if (this.#connections.has(id)) return;
    const ports: ConnectionPorts = {
      ...this.#ports,
      lastReport: this.#store.statuses.get(id),
      unobservedMs: () => this.#observer.unobservedMs(id),
      shopTime: () => this.#ports.clock.now(),
      mustWaitForHost: () => {
        const mustWait = mustWaitForHost(this.#ports.shop(), this.#store.statuses, id);
        if (mustWait) this.#waitingForHost.add(id);
        return mustWait;
      },
    };
    this.#connections.set(
      id,
      new PrinterConnection(id, ports, (reading) =>
        this.#telemetry.publish(id, reading && { ...reading, revision }),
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

  #tick(): void {
    const now = performance.now();
    if (now - this.#tickedAt > FROZEN_MS) this.#thawedAt = now;
    this.#tickedAt = now;
    void this.#observer.tick();
    if (this.#records.size === 0) return;
    const { self, leader, isHealthy, channel } = this.#ports;
    this.#telemetry.tick();
    for (const connection of this.#connections.values()) connection.tick();
    const available = this.#telemetry.available();
    channel.cancel((peer) => !available.includes(peer));
    if (leader() === self) this.#assigner.tick(this.#records, available.filter(isHealthy));
    void this.#dispatcher.tick();
    this.#monitor(available, leader() !== null);
  }

  /** Stands in for owners that are gone and have not been replaced. */
  #monitor(available: readonly string[], hasLeader: boolean): void {
    const { self } = this.#ports;
    for (const [id, connection] of this.#records) {
      const { owner } = connection;
      if (owner === self || this.#urgent.includes(id)) continue;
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
    for (const connection of this.#connections.values()) connection.wake();
    void this.#ports.journal.flush(this.#ports);
    const { self, log } = this.#ports;
    this.#finder
      .tick([...this.#records].flatMap(([id, { owner }]) => (owner === self ? id : [])))
      .catch((err: unknown) => log.warn({ err }, 'Could not look for missing printers.'));
    void this.#ports.controls.flush(this.#ports.submit);
  }
}
