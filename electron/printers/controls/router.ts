/** Takes a person's control to the workstation that is connected to the printer, and logs it. */
import { z } from 'zod';
import { CONTROLS } from '#shared/contract/controls.ts';
import {
  ControlRequest,
  type ControlResult,
  type ObjectsResult,
  PrintObjects,
} from '#shared/contract/printer-control.ts';
import { MAX_STATUS_TEXT, type PrinterStatus } from '#shared/contract/printer-status.ts';
import { type Author, can } from '#shared/domain/access/permissions.ts';
import type { CommandInput, InternalCommand } from '#shared/domain/commands.ts';
import type { Connection } from '#shared/domain/printers/connection-schema.ts';
import { type AttemptedPrint, hasLiveAttempt } from '#shared/domain/prints/schema.ts';
import type { CommandResult } from '#shared/domain/results.ts';
import { settingsOf } from '#shared/domain/settings/schema.ts';
import { viewJob } from '#shared/domain/jobs/figures.ts';
import { sleep, within } from '../../platform/deadline.ts';
import type { ControlOutbox } from '../outbox/control-outbox.ts';
import { DriverError } from '../drivers/driver.ts';
import { FAILOVER_MS, type Holders } from '../ownership/holders.ts';
import type { Outbox, ShopAccess } from '../outbox/outbox.ts';
import { toFailure } from '../connection/supervisor.ts';
import { isLive, TICK_MS } from '../status/telemetry.ts';
import { valuesOf } from './rules.ts';

/** A cancellation that takes longer to commit is sent to the printer directly. */
const COMMIT_MS = 1_000;
/** How long a printer then has to stop. Clients give up on a request after 10 s. */
const STOP_MS = 7_000;
const STOP_POLL_MS = 100;
/** How long another workstation has to carry out an urgent control, before this one connects to the printer itself. */
const URGENT_MS = 700;
const URGENT_POLL_MS = 20;
/** How long a control waits for a majority, which is enough for an election. */
const MAJORITY_MS = 2_000;
/** A control that waited for this long in a frozen process has been given up by its sender. */
const FROZEN_MS = 10_000;

type Ports = Omit<ShopAccess, 'submit'> &
  Readonly<{
    self: string;
    submit: (
      command: CommandInput | InternalCommand,
      context?: Author & { key?: string },
    ) => Promise<CommandResult>;
    leader: () => string | null;
    isSuperseded?: () => boolean;
    outbox: Outbox;
    controls: ControlOutbox;
    clock: Readonly<{ now: () => number }>;
    statuses: ReadonlyMap<string, PrinterStatus>;
    isRunning: () => boolean;
    /** Connects this workstation to the printer, unless it is already. */
    open: (id: string, record: Connection) => void;
  }>;

/** The request did not reach the printer, or its answer did not come back. */
const isUnanswered = (cause: unknown) =>
  cause instanceof DriverError && ['unreachable', 'timeout', 'busy', 'badResponse'].includes(cause.code);

export class ControlRouter {
  readonly #ports: Ports;
  readonly #holders: Holders;
  readonly #sendControl: (id: string, request: ControlRequest) => Promise<null>;
  readonly #setPower: (id: string, on: boolean) => Promise<null>;
  readonly #readObjects: (id: string, params: null) => Promise<PrintObjects>;
  /** The printers that this workstation stays connected to for urgent controls, with one entry for each control. */
  readonly #urgent: string[] = [];
  /** When the last tick ran, in monotonic ms. */
  #tickedAt = Infinity;
  /** When this process last resumed after a freeze, in monotonic ms. */
  #thawedAt = -Infinity;

  constructor(ports: Ports, holders: Holders) {
    this.#ports = ports;
    this.#holders = holders;
    this.#sendControl = this.#holders.define('control', ControlRequest, z.null(), async (held, request) => {
      this.#refuseIfLate();
      this.#requireControl(request);
      await held.connection.controller.control(held, request);
      return null;
    });
    this.#setPower = this.#holders.defineForOwner('power', z.boolean(), ({ power }, on) => {
      this.#refuseIfLate();
      return power.setPower(on);
    });
    this.#readObjects = this.#holders.define('objects', z.null(), PrintObjects, (held) =>
      held.connection.controller.objects(held),
    );
  }

  /** Call when ticks begin, so that a suspension is not taken for a freeze. */
  start(): void {
    this.#tickedAt = performance.now();
  }

  /** Call at every tick. */
  tick(): void {
    const now = performance.now();
    if (now - this.#tickedAt > FROZEN_MS) this.#thawedAt = now;
    this.#tickedAt = now;
  }

  /** Whether an urgent control needs this workstation's connection to the printer. */
  needsConnection(id: string): boolean {
    return this.#urgent.includes(id);
  }

  async control(id: string, request: ControlRequest, author?: Author): Promise<ControlResult> {
    const status = this.#ports.statuses.get(id);
    const isActive = status?.state === 'printing' || status?.state === 'paused';
    // Naming the print keeps a delayed request from affecting the next one.
    const file = request.file ?? (isActive ? status.file : null);
    try {
      this.#requireSupport(id, request, status);
      if (!CONTROLS[request.action].stops) await this.#requireMajority(author);
      const stopping = request.action === 'cancel' ? this.#printToStop(id, file, isActive) : undefined;
      if (stopping && (await this.#commitCancel(stopping, isActive, author))) {
        if (isActive) await this.#awaitStop(id, file);
        return { ok: true };
      }
      this.#requireControl(request);
      const { controls, clock, submit } = this.#ports;
      const { inPanel } = CONTROLS[request.action];
      const name = inPanel ? await this.#valuesOf(id, request) : this.#nameOf(id, file);
      const sent = { printer: id, action: request.action, name, at: clock.now() };
      const isStop = request.action === 'emergency-stop';
      // The hold does not depend on the printer, which may not answer, or may not say why it stopped.
      const isHeld = isStop && status?.controls.includes(request.action) === true;
      if (isHeld) this.#hold(id);
      await controls.record(
        { ...sent, ...author, operator: author?.operator ?? '', stopping: stopping?.id },
        () => this.#send(id, request, file),
      );
      if (isStop && !isHeld) this.#hold(id);
      void controls.flush(submit);
      return { ok: true };
    } catch (cause) {
      return toFailure(cause);
    }
  }

  async objects(id: string): Promise<ObjectsResult> {
    try {
      return { ok: true, ...(await this.#readObjects(id, null)) };
    } catch (cause) {
      return toFailure(cause);
    }
  }

  #refuseIfLate(): void {
    const now = performance.now();
    if (now - this.#tickedAt > FROZEN_MS || now - this.#thawedAt < TICK_MS)
      throw new DriverError('unreachable');
  }

  /** Confirms that this workstation still belongs to the shop, and that the author may still control its printers. */
  async #requireMajority({ principal }: Author = {}): Promise<void> {
    const { barrier, shop, isSuperseded } = this.#ports;
    if (isSuperseded?.()) throw new DriverError('superseded');
    const catchingUp = barrier().then(
      () => principal === undefined || can(shop(), principal, 'prints.control'),
      () => false,
    );
    if (!(await within(MAJORITY_MS, catchingUp, false))) throw new DriverError('readOnly');
  }

  #requireSupport(id: string, { action }: ControlRequest, status: PrinterStatus | undefined): void {
    if (action === 'set-power') {
      if (!this.#holders.records.get(id)?.plug) throw new DriverError('noPlug');
    }
    // An older workstation could not even parse a control that it lacks.
    else if (status?.updatedAt && !status.stale && !status.controls.includes(action))
      throw new DriverError('unsupportedControl');
  }

  #send(id: string, request: ControlRequest, file: string | null): Promise<unknown> {
    if (request.action === 'set-power') return this.#setPower(id, request.on);
    const { urgent } = CONTROLS[request.action];
    return urgent ? this.#sendUrgently(id, request) : this.#sendControl(id, { ...request, file });
  }

  #hold(printer: string): void {
    const { outbox } = this.#ports;
    outbox.addFault({
      printer,
      fault: { kind: 'emergencyStop', code: '', text: '' },
      run: null,
      source: 'onset',
    });
    void outbox.flush(this.#ports);
  }

  /** Does not wait for a failover, nor for an owner that has died without a word. */
  async #sendUrgently(id: string, request: ControlRequest): Promise<void> {
    const [node, reading] = this.#holders.bestReading(id) ?? [];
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
      this.#holders.connections.get(id)?.retry();
      for (let waited = 0; waited < FAILOVER_MS && this.#ports.isRunning(); waited += URGENT_POLL_MS) {
        const record = this.#holders.records.get(id);
        if (record === undefined) throw new DriverError('notConnected');
        if (isNeedless()) return;
        this.#ports.open(id, record);
        const connection = this.#holders.connections.get(id);
        if (connection?.session) {
          await connection.controller.control(connection.session, request);
          return;
        }
        await sleep(URGENT_POLL_MS);
      }
      const problem = this.#holders.telemetry.readingsOf(id).get(this.#ports.self)?.report.problem;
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
    return valuesOf(named, this.#ports.statuses.get(id)?.units ?? []).slice(0, MAX_STATUS_TEXT);
  }

  /** What people call the print that the printer knows as `file`. */
  #nameOf(id: string, file: string | null): string {
    const { printers, prints, jobs } = this.#ports.shop();
    const print = prints.get(printers.get(id)?.print);
    const job = print?.attempt?.fileName === file ? jobs.get(print.job) : undefined;
    return (viewJob(this.#ports.shop(), job)?.file ?? file ?? '').slice(0, MAX_STATUS_TEXT);
  }

  /** The job's print that a cancellation is meant for, unless it has to go to the printer directly. */
  #printToStop(id: string, file: string | null, isActive: boolean): AttemptedPrint | undefined {
    const { printers, prints } = this.#ports.shop();
    const print = prints.get(printers.get(id)?.print);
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

  /** A printer that is out of sight gets the recorded cancellation later, so only one that is seen to go on has failed. */
  async #awaitStop(id: string, file: string | null): Promise<void> {
    for (let waited = 0; waited < STOP_MS; waited += STOP_POLL_MS) {
      const status = this.#ports.statuses.get(id);
      if (
        !status ||
        status.stale ||
        status.file !== file ||
        !CONTROLS.cancel.states.some((allowed) => allowed === status.state)
      )
        return;
      await sleep(STOP_POLL_MS);
    }
    throw new DriverError('notStopped');
  }

  /** Refuses a control while printer control is off. An emergency stop is always allowed. */
  #requireControl({ action }: ControlRequest): void {
    if (action !== 'emergency-stop' && !settingsOf(this.#ports.shop()).printerControl)
      throw new DriverError('controlOff');
  }
}
