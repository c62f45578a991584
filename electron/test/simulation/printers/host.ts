/**
 * Stands in for the printer service on a simulated workstation. The loops, dialer, outbox, observer, gap watch, dispatcher, shop clock
 * and ownership policy are real.
 */
import type { AttentionItem } from '#shared/attention/item.ts';
import { attentionItems } from '#shared/attention/items.ts';
import {
  NO_CONNECTION_STATUS,
  OFFLINE_REPORT,
  type PlugReading,
  type PrinterReport,
  type PrinterStatus,
} from '#shared/contract/printer-status.ts';
import { planAgenda } from '#shared/dispatch/simulation.ts';
import { InternalCommand } from '#shared/domain/commands.ts';
import { drain } from '#shared/domain/steps.ts';
import { MANIFESTS } from '#shared/drivers/manifests.ts';
import { ShopClock } from '../../../node/clock/shop-clock.ts';
import { Dispatcher } from '../../../printers/dispatch/dispatcher.ts';
import type { Contact } from '../../../printers/outbox/gap-watch.ts';
import { Outbox, type OutboxEntry, type ShopAccess } from '../../../printers/outbox/outbox.ts';
import { Observer } from '../../../printers/ownership/observer.ts';
import { assignOwners, monitorDelay } from '../../../printers/ownership/ownership.ts';
import { PowerLoop } from '../../../printers/power/power-loop.ts';
import { PrintLoop } from '../../../printers/print-loop/print-loop.ts';
import { STALL_SAMPLE_MS, StallTimer } from '../../../printers/status/stall-timer.ts';
import type { SimProcess } from '../workstation.ts';
import { LIBRARY } from './catalogue.ts';
import { Gaps } from './gaps.ts';
import { LATENCY_MS, type Link, type LinkEnvironment, Links } from './links.ts';
import { type Machine, TIME_SCALE } from './machine.ts';
import { plugClient } from './power.ts';

/** The moments in a print at which a fault can hit its owner. */
export const STEPS = [
  'before upload',
  'after upload',
  'proposing starting',
  'after starting',
  'before start',
  'after start',
  'proposing printing',
  'in mid-print',
  'proposing print.end',
  'before remove',
  'after remove',
] as const;

/** What outlasts a workstation's process. `bootedAt` is on the timeline. */
export type Computer = {
  outbox: readonly OutboxEntry[];
  contacts?: readonly Contact[];
  clockErrorMs: number;
  bootedAt: number;
  host: PrinterHost | null;
};

export type HostEnvironment = LinkEnvironment &
  Readonly<{
    computer: (node: string) => Computer;
    /** Called for each command that has reached the log. */
    onEntry: (node: string, command: InternalCommand) => void;
  }>;

const EPOCH = Date.UTC(2027, 0, 4);
const TICK_MS = 100;
/** A reading waits for its workstation's next heartbeat, so a checkpoint can overtake it. A busy computer sends few. */
const HEARTBEAT_MS = 3_000 / TIME_SCALE;
const UNREACHABLE: PrinterReport = { ...OFFLINE_REPORT, problem: { code: 'unreachable', detail: '' } };

type Held = Link & { power?: PowerLoop; plug?: PlugReading | null };

export class PrinterHost {
  readonly clock: ShopClock;
  readonly dispatcher: Dispatcher;
  readonly #gaps: Gaps;
  readonly #observer: Observer;
  readonly #statuses = new Map<string, PrinterStatus>();
  /** By printer, what its owner had reported by its last heartbeat, if that is another workstation. */
  readonly #heard = new Map<string, PrinterReport>();
  readonly #stalls = new StallTimer();
  readonly #self: string;
  readonly #process: SimProcess;
  readonly #environment: HostEnvironment;
  readonly #access: ShopAccess;
  readonly #outbox: Outbox;
  readonly #links: Links;
  /** By the machine whose record it is, which need not be the one that answers. */
  readonly #held = new Map<Machine, Held>();
  readonly #unattendedSince = new Map<Machine, number>();
  #isAssigning = false;

  constructor(self: string, process: SimProcess, environment: HostEnvironment) {
    this.#self = self;
    this.#process = process;
    this.#environment = environment;
    const { timeline, computer, onStep } = environment;
    const { replica } = process;
    this.#access = {
      shop: () => replica.shop,
      barrier: async () => {
        await this.#awake();
        await replica.barrier().finally(() => this.#awake());
      },
      submit: async (command) => {
        const step = command.type === 'print.advance' ? command.to : command.type;
        await this.#awake();
        const proposal = replica.submit(InternalCommand.parse(command), {});
        // The delay decides whether the proposal gets out before the fault.
        timeline.after(environment.random.int(4), () => onStep(self, `proposing ${step}`));
        const result = await proposal.finally(() => this.#awake());
        environment.onEntry(self, command);
        onStep(self, `after ${step}`);
        await this.#awake();
        return result;
      },
    };
    this.#links = new Links({ self, process, access: this.#access, awake: () => this.#awake() }, environment);
    const write = async (entries: readonly OutboxEntry[]) => {
      await timeline.sleep(LATENCY_MS);
      await this.#awake();
      computer(self).outbox = entries;
    };
    const wall = (node: string) =>
      EPOCH + Math.round(timeline.now * TIME_SCALE) + computer(node).clockErrorMs;
    this.clock = new ShopClock({
      self,
      clock: { wall: () => wall(self), monotonic: () => process.now() * TIME_SCALE },
      peerClocks: () => new Map(process.responsive().map((node) => [node, wall(node)])),
      logTime: () => replica.logTime,
      isTrusted: false,
    });
    const ports = { ...this.#access, statuses: this.#statuses, now: () => this.clock.now() };
    this.#outbox = new Outbox(computer(self).outbox, write);
    this.#observer = new Observer({
      ...ports,
      self,
      leader: () => replica.core.leader,
      isClockPlausible: () => this.clock.isPlausible,
      uptime: () => this.#uptime(),
    });
    this.#gaps = new Gaps({
      ...this.#access,
      self,
      timeline,
      disk: computer(self),
      clock: this.clock,
      uptime: () => this.#uptime(),
      available: () => [self, ...process.responsive()],
      awake: () => this.#awake(),
      peer: (node) => {
        const { host } = computer(node);
        return host ? host.#gaps : undefined;
      },
    });
    this.dispatcher = new Dispatcher({
      ...ports,
      isLeader: () => replica.core.role === 'leader',
      halt: () => (this.clock.isPlausible ? null : 'clock'),
      // A refused barrier or command is tried again, and anything else stops prints.
      onError: () => undefined,
    });
    computer(self).host = this;
    process.every(TICK_MS, () => this.#tick());
    process.every(HEARTBEAT_MS, () => this.#hearOwners());
    process.every(STALL_SAMPLE_MS / TIME_SCALE, () =>
      this.#stalls.sample(replica.shop, this.#statuses, process.now() * TIME_SCALE),
    );
  }

  /** What this workstation's Today lists. */
  today(): AttentionItem[] {
    const input = { shop: this.#access.shop(), statuses: this.#statuses, now: this.clock.now() };
    const warnings = this.clock.warnings(this.#process.replica.core.leader, String);
    const halt = warnings.some((warning) => warning.code === 'clockImplausible' && warning.leader)
      ? 'clock'
      : null;
    const plan = { agenda: drain(planAgenda({ ...input, halt })) };
    return attentionItems({ ...input, health: null, plan });
  }

  /** Does nothing unless this workstation takes itself for the owner. */
  setPower(machine: Machine, on: boolean): void {
    this.#process.whenAwake(
      () =>
        void this.#held
          .get(machine)
          ?.power?.setPower(on)
          .catch(() => undefined),
    );
  }

  #uptime(): number {
    const { timeline, computer } = this.#environment;
    return (timeline.now - computer(this.#self).bootedAt) * TIME_SCALE;
  }

  /** Resolves when the process next runs, and never if it has crashed. */
  #awake(): Promise<void> {
    return new Promise((resolve) => this.#process.whenAwake(resolve));
  }

  #tick(): void {
    const { replica, responsive, now } = this.#process;
    const self = this.#self;
    const available = [self, ...responsive()];
    const { role, leader } = replica.core;
    this.clock.start();
    if (role === 'leader') this.#assign(available);
    for (const machine of this.#environment.machines) {
      const owner = replica.shop.printers.get(machine.id)?.connection?.owner ?? null;
      const connected = this.#held.has(machine) ? [self] : [];
      const delay =
        owner === self ? 0 : monitorDelay({ self, owner, available, hasLeader: leader !== null, connected });
      if (delay === null || !this.#unattendedSince.has(machine)) this.#unattendedSince.set(machine, now());
      if (delay === null) this.#drop(machine);
      else if (now() - (this.#unattendedSince.get(machine) ?? 0) >= delay) this.#hold(machine);
      if (owner === self && (machine.printer.active?.progress ?? 0) > 0.5)
        this.#environment.onStep(self, 'in mid-print');
      this.#updateStatus(
        machine,
        [owner ?? self, ...available].filter((node) => available.includes(node)),
      );
    }
    void this.#outbox.flush(this.#access);
    this.#gaps.watch.tick();
    void this.#observer.tick();
    void this.dispatcher.tick();
  }

  #hearOwners(): void {
    const { machines, computer } = this.#environment;
    for (const machine of machines) {
      const owner = this.#access.shop().printers.get(machine.id)?.connection?.owner;
      if (owner === this.#self) this.#heard.delete(machine.id);
      if (!owner || !this.#process.responsive().includes(owner)) continue;
      const { host } = computer(owner);
      const report = host && host.#held.get(machine)?.session?.report;
      if (report) this.#heard.set(machine.id, report);
    }
  }

  /** Stands in for telemetry: the status is that of the first of `nodes` that is connected. */
  #updateStatus(machine: Machine, nodes: readonly string[]): void {
    const all = nodes.map((node) => {
      const { host } = this.#environment.computer(node);
      return host ? host.#held.get(machine) : undefined;
    });
    const session = all.find((held) => held?.session?.report)?.session;
    const plug = all[0]?.plug;
    const stalled = this.#stalls.isStalled(machine.id);
    const rest = { printer: machine.id, owner: null, updatedAt: null, stale: false, stalled, plug };
    const status = { ...(session?.report ?? UNREACHABLE), ...NO_CONNECTION_STATUS, ...rest };
    this.#statuses.set(machine.id, status);
    this.#gaps.see(status, session);
  }

  #assign(available: readonly string[]): void {
    if (this.#isAssigning) return;
    const connectionOf = (id: string) => this.#access.shop().printers.get(id)?.connection;
    const printers = this.#environment.machines.flatMap(({ id, cutOff }) => {
      const owner = connectionOf(id)?.owner;
      if (owner === undefined) return [];
      return {
        id,
        owner,
        reachedBy: owner && cutOff.has(owner) ? available.filter((node) => !cutOff.has(node)) : [],
      };
    });
    const assignments = assignOwners(printers, available).map(({ id, owner }) => ({
      printer: id,
      owner,
      generation: connectionOf(id)?.generation ?? 0,
    }));
    if (assignments.length === 0) return;
    this.#isAssigning = true;
    const done = () => (this.#isAssigning = false);
    this.#access.submit({ type: 'printer.assign', assignments }).then(done, done);
  }

  #drop(machine: Machine): void {
    const held = this.#held.get(machine);
    held?.loop.stop();
    held?.power?.stop();
    held?.session?.close();
    this.#held.delete(machine);
  }

  #hold(record: Machine): void {
    const held: Held = this.#held.get(record) ?? {
      loop: this.#createLoop(record),
      session: null,
      checkers: new Map(),
    };
    this.#held.set(record, held);
    const machine = this.#environment.machines.find((candidate) => this.#links.reaches(candidate, record.id));
    if (held.session?.machine !== machine || machine === undefined) {
      held.session?.close();
      held.session = null;
      held.loop.disconnected({ code: 'unreachable', detail: '' });
    }
    if (machine !== undefined && held.session === null) void this.#links.connect(record.id, machine, held);
    if (held.session?.report && machine?.printer.powered) machine.observedAt = machine.printer.now;
    held.loop.wake();
    if (record.outlet !== null) (held.power ??= this.#createPowerLoop(record, held)).wake();
  }

  #createPowerLoop(record: Machine, held: Held): PowerLoop {
    const self = this.#self;
    const environment = this.#environment;
    const client = plugClient(record, {
      ...environment,
      awake: () => this.#awake(),
      isCutOff: () => record.cutOff.has(self),
      onStep: (step) => environment.onStep(self, step),
    });
    return new PowerLoop({
      ...this.#access,
      self,
      printer: record.id,
      onError: environment.onViolation,
      shopTime: () => this.clock.now(),
      uptime: () => this.#uptime(),
      report: () => held.session?.report ?? OFFLINE_REPORT,
      settledReport: () => held.loop.settledReport(),
      // These hosts find their printers again by themselves.
      driver: () => null,
      openPlug: () => Promise.resolve(client),
      onPlug: (plug) => (held.plug = plug),
    });
  }

  #createLoop({ id, build: { kind } }: Machine): PrintLoop {
    return new PrintLoop({
      ...this.#access,
      printer: id,
      manifest: MANIFESTS[kind],
      self: this.#self,
      library: LIBRARY,
      lastReport: this.#heard.get(id),
      unobservedMs: () => this.#observer.unobservedMs(id),
      mayOweGap: () => this.#gaps.watch.mayOweGap(id),
      outbox: this.#outbox,
      now: () => this.#process.now() * TIME_SCALE,
      shopTime: () => this.clock.now(),
      onUpload: () => undefined,
      onError: this.#environment.onViolation,
    });
  }
}
