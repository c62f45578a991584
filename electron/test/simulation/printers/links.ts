/** A simulated workstation's links to the machines: their delays and losses, and the checkers that look on. */
import type { PrinterReport } from '#shared/contract/printer-status.ts';
import { needsIdentifying } from '#shared/domain/printers/identity.ts';
import { MANIFESTS } from '#shared/drivers/manifests.ts';
import { ensure } from '../../../cluster/raft/testing/violation.ts';
import { dialPrinter } from '../../../printers/connection/dialer.ts';
import { toProblem } from '../../../printers/connection/supervisor.ts';
import { type Driver, DriverError } from '../../../printers/drivers/driver.ts';
import type { ShopAccess } from '../../../printers/outbox/outbox.ts';
import type { PrintLoop } from '../../../printers/print-loop/print-loop.ts';
import type { Run } from '../../../printers/simulator/printer.ts';
import { type Operation, tellsUptime, type Wire } from '../../../printers/testing/memory-driver.ts';
import type { SimProcess } from '../workstation.ts';
import type { Floor } from './disturbances.ts';
import { type Machine, TIME_SCALE } from './machine.ts';
import { type Intent, StartChecker } from './start-checker.ts';
import { evidenceOf, type Fact } from './usage-evidence.ts';

export const LATENCY_MS = 10;
const IDENTIFY_AGAIN_MS = 500;
const SHARE_ROUND_MS = 200;

export type LinkEnvironment = Floor &
  Readonly<{
    /** Called at each step, including those that are not in `STEPS`. */
    onStep: (node: string, step: string, machine?: Machine) => void;
    onViolation: (cause: unknown) => void;
  }>;

type Host = Readonly<{
  self: string;
  process: SimProcess;
  access: ShopAccess;
  /** Resolves when the process next runs, and never if it has crashed. */
  awake: () => Promise<void>;
}>;

/** `report` is null until the dialer has accepted the machine. */
type Session = { readonly machine: Machine; report: PrinterReport | null; close: () => void };
export type Link = {
  readonly loop: PrintLoop;
  readonly checkers: Map<Machine, StartChecker>;
  session: Session | null;
};

export class Links {
  readonly #host: Host;
  readonly #environment: LinkEnvironment;
  readonly #revealing = new Set<Fact>();

  constructor(host: Host, environment: LinkEnvironment) {
    this.#host = host;
    this.#environment = environment;
  }

  reaches({ address, printer, cutOff }: Machine, id: string): boolean {
    return address === id && printer.hasMains && !cutOff.has(this.#host.self);
  }

  /** Connects record `id` to the machine at its address. */
  async connect(id: string, machine: Machine, link: Link): Promise<void> {
    const { timeline } = this.#environment;
    const { printer, build } = machine;
    const checker = link.checkers.get(machine) ?? new StartChecker(machine);
    link.checkers.set(machine, checker);
    const closing = new AbortController();
    const session: Session = { machine, report: null, close: () => closing.abort() };
    link.session = session;
    const driver = this.#driver(id, machine, checker, closing.signal);
    const manifest = MANIFESTS[build.kind];
    const dial = dialPrinter(
      {
        shop: this.#host.access.shop,
        drivers: new Map([[build.kind, { manifest, connect: () => Promise.resolve(driver) }]]),
        readSecret: () => Promise.resolve(null),
        loopbackOnly: false,
      },
      id,
    );
    const noop = () => undefined;
    try {
      await dial({ signal: closing.signal, onReport: noop, onAlive: noop, onLost: noop });
    } catch (cause) {
      link.session = null;
      link.loop.disconnected(toProblem(cause));
      return;
    }
    const currentReport = machine.connect();
    let previous: PrinterReport | null = null;
    const makeReport = (report = currentReport()) => {
      const onArrival = checker.reported();
      const facts = evidenceOf(machine).shownBy(report, previous);
      previous = report;
      return () => {
        if (closing.signal.aborted) return;
        session.report = report;
        const fault = onArrival();
        if (fault !== null) void this.#share(() => (fault.isShared = true));
        this.#reveal(id, facts);
        link.loop.report(report);
      };
    };
    checker.connected();
    makeReport()();
    link.loop.connected(driver);
    let last = '';
    const unsubscribe = printer.subscribe((event) => {
      if (
        !printer.hasMains ||
        (event === 'rebooted' && (build.kind === 'bambu' || !tellsUptime(build.kind)))
      ) {
        link.session = null;
        session.close();
        return this.#host.process.whenAwake(() =>
          link.loop.disconnected({ code: 'unreachable', detail: '' }),
        );
      }
      const report = currentReport();
      const text = JSON.stringify([report, printer.firmwareStartedAt]);
      if (text === last || !this.reaches(machine, id)) return;
      last = text;
      const deliver = makeReport(report);
      timeline.after(LATENCY_MS, () => this.#host.process.whenAwake(deliver));
    });
    closing.signal.addEventListener('abort', unsubscribe);
    // A workstation may connect before it becomes the owner.
    while (!closing.signal.aborted) {
      const connection = this.#host.access.shop().printers.get(id)?.connection;
      if (
        connection?.owner === this.#host.self &&
        needsIdentifying(connection, driver.info, manifest.traits)
      ) {
        const { name, version, ...details } = driver.info;
        const subject = { printer: id, generation: connection.generation, traits: manifest.traits };
        await this.#host.access.submit({ type: 'printer.identify', ...subject, ...details }).catch(noop);
      }
      if (this.#host.access.shop().printers.get(id)?.connection?.identified !== false) return;
      await timeline.sleep(IDENTIFY_AGAIN_MS);
      await this.#host.awake();
    }
  }

  /** What the owner of record `id` is shown becomes evident, if it is still the owner once it could pass that on. */
  #reveal(id: string, facts: readonly Fact[]): void {
    const generation = () => {
      const connection = this.#host.access.shop().printers.get(id)?.connection;
      return connection?.owner === this.#host.self ? connection.generation : NaN;
    };
    const before = generation();
    const fresh = facts.filter((fact) => !this.#revealing.has(fact));
    if (Number.isNaN(before) || fresh.length === 0) return;
    for (const fact of fresh) this.#revealing.add(fact);
    void this.#share(() => {
      for (const fact of fresh) fact.isEvident ||= generation() === before;
    }).then(() => fresh.forEach((fact) => this.#revealing.delete(fact)));
  }

  /** What this workstation has seen counts against all once it has had the time and a majority to pass it on. */
  async #share(onShared: () => void): Promise<void> {
    try {
      for (let round = 0; round < 3; round++) {
        await this.#environment.timeline.sleep(SHARE_ROUND_MS);
        await this.#host.access.barrier();
      }
      onShared();
    } catch {
      // It stays in this workstation's outbox.
    }
  }

  /** The machine's driver, with `checker` looking on. */
  #driver(id: string, machine: Machine, checker: StartChecker, closed: AbortSignal): Driver {
    const { random, count, onViolation, hasFaults } = this.#environment;
    const { printer } = machine;
    let intent: Intent = { job: '', plateIndex: 0, isAutomatic: false };
    function judge() {
      if (printer.run === null) return;
      count(
        intent.isAutomatic ? 'automatic prints' : 'prints by hand',
        `${printer.run.file.name} on ${machine.id}`,
      );
      if (intent.isAutomatic) count(`automatic ${machine.build.kind} prints`);
      if (printer.run.program.steps.some(({ tool }) => tool > 0)) count('prints with two tools');
      try {
        const isProven = printer.history.some(
          ({ id, state }) => state === 'done' && !machine.panelRuns.has(id),
        );
        const mayBeAutomatic = isProven || !MANIFESTS[machine.build.kind].traits.experimental;
        ensure(
          mayBeAutomatic || !intent.isAutomatic,
          () => `automatic start before a success on ${machine.id}`,
        );
        for (const wrong of checker.judge(printer.run, id, intent)) count(`unknowable: ${wrong}`);
        const isShown = (run: Run) => evidenceOf(machine).hiddenChange(run) === undefined;
        for (const event of machine.ejector.judge(printer.run, intent.isAutomatic, checker.lapsedAt, isShown))
          count(event);
      } catch (cause) {
        onViolation(cause);
      }
    }
    const wire: Wire = (operation, perform) =>
      this.#request(machine, operation, () => {
        // A request that was already on its way still arrives, unless the printer has gone.
        if (!this.reaches(machine, id) || (closed.aborted && printer.bootedAt > connectedAt))
          throw new DriverError('timeout');
        if (operation === 'status') checker.read();
        const before = printer.history.length;
        const answer = perform();
        if (operation === 'upload') checker.uploaded();
        if (printer.history.length > before) judge();
        return answer;
      });
    const connectedAt = printer.now - 1;
    const driver = machine.driver(
      wire,
      () => this.#host.process.now() * TIME_SCALE,
      () => hasFaults && random.chance(0.03),
    );
    const listRuns = driver.listRuns?.bind(driver);
    return {
      ...driver,
      ...(listRuns && {
        listRuns: async (limit) => {
          const entries = await listRuns(limit);
          if (id === machine.id)
            this.#reveal(
              id,
              entries.flatMap(({ file }) => evidenceOf(machine).listed(file)),
            );
          return entries;
        },
      }),
      start: (request) => {
        const { printers, prints, jobs } = this.#host.access.shop();
        const print = prints.get(printers.get(id)?.print);
        if (print && print.fileId !== jobs.get(print.job)?.figures.fileId) count('starts of another plate');
        intent = {
          job: print?.job ?? '',
          plateIndex: request.plateIndex,
          isAutomatic: Boolean(print?.decision),
        };
        return driver.start(request);
      },
    };
  }

  /** A process that freezes here sends its request on waking, however late that is. */
  async #request<T>(machine: Machine, operation: Operation, perform: () => T): Promise<T> {
    const { timeline, random, onStep, hasFaults } = this.#environment;
    const mayGetLost = () => {
      if (machine.cutOff.has(this.#host.self) || (hasFaults && random.chance(0.01)))
        throw new DriverError('timeout');
    };
    onStep(this.#host.self, `before ${operation}`, machine);
    await this.#host.awake();
    await timeline.sleep(operation === 'upload' ? random.pick([50, 200, 600]) : LATENCY_MS);
    // Unlike a short request, an upload gets no further without its process.
    if (operation === 'upload') await this.#host.awake();
    try {
      mayGetLost();
      const answer = perform();
      onStep(this.#host.self, `after ${operation}`, machine);
      mayGetLost();
      return answer;
    } finally {
      await timeline.sleep(LATENCY_MS);
      await this.#host.awake();
    }
  }
}
