/** Real print loops and real shop rules around one simulated printer, on a virtual clock. */
import { setImmediate as turn } from 'node:timers/promises';
import type { PrinterReport } from '#shared/contract/printer-status.ts';
import type { InternalCommand } from '#shared/domain/commands.ts';
import type { FileMetadata } from '#shared/domain/files/schema.ts';
import { connect } from '#shared/domain/testing/connected.ts';
import { type DriverKind, MANIFESTS } from '#shared/drivers/manifests.ts';
import { file, fileId } from '#shared/domain/testing/files.ts';
import { printer, ShopFixture, spool } from '#shared/domain/testing/shop-fixture.ts';
import type { Driver, StartRequest } from '../drivers/driver.ts';
import { SimulatedPrinter } from '../simulator/printer.ts';
import { Outbox, type OutboxEntry, type ShopAccess } from '../outbox/outbox.ts';
import type { PrintableFiles } from '../../api/library-interface.ts';
import type { LoopPorts } from '../print-loop/loop-ports.ts';
import { PrintLoop } from '../print-loop/print-loop.ts';
import { MEMORY_LIBRARY, memoryDriver, type Operation, reportOf } from './memory-driver.ts';

/** A request to the printer, or a command. `print.advance` goes by the state that it leads to. */
type Call = Operation | InternalCommand['type'] | 'uploading' | 'starting' | 'printing' | 'unknown' | 'ended';
type Interceptor = (perform: () => unknown) => unknown;

/** The shop has printer `P`, spool `S` and job `J`, which takes 100 s and 100 g. */
export class LoopFixture {
  readonly shop = new ShopFixture();
  readonly machine = new SimulatedPrinter({ printMs: 100_000 });
  readonly calls: Call[] = [];
  readonly startRequests: StartRequest[] = [];
  /** Overrides fields of every report. */
  reported: Partial<PrinterReport> = {};
  library: PrintableFiles = MEMORY_LIBRARY;
  /** Whether the shop's clock runs too. Plate confirmations then lapse. */
  hasClock = false;
  hasMajority = true;
  isReachable = true;
  /** Whether a printer tells less of a print that ended before the latest boot, as real ones do. */
  forgets = false;
  /** Overrides parts of the driver, from the next connection on. */
  driver: Partial<Driver> = {};
  #connectedAt = -Infinity;
  readonly #kind: DriverKind;
  readonly #interceptors = new Map<Call, Interceptor>();
  readonly #frozen = new Set<string>();
  readonly #disks = new Map<string, readonly OutboxEntry[]>();
  readonly #nodes = new Map<
    string,
    { loop: PrintLoop; outbox: Outbox; access: ShopAccess; isConnected: boolean }
  >();
  readonly #access: ShopAccess = {
    shop: () => this.shop,
    barrier: () => (this.hasMajority ? Promise.resolve() : Promise.reject(new Error('no majority'))),
    submit: async (command) => {
      await this.#access.barrier();
      return this.#call(command.type === 'print.advance' ? command.to : command.type, () =>
        this.shop.try(command),
      );
    },
  };

  constructor(kind: DriverKind = 'moonraker', metadata: Partial<FileMetadata> = {}) {
    this.#kind = kind;
    this.shop.do(
      printer('P', { slots: 4 }),
      spool('S'),
      file('part', { format: kind === 'bambu' ? '3mf' : 'gcode', ...metadata }),
      { type: 'job.create', id: 'J', fileId: fileId('part') },
      connect('P', { kind, url: '127.0.0.1' }),
      { type: 'printer.clear', id: 'P' },
    );
    this.assign('a');
    this.boot('a');
  }

  get connection() {
    const { connection } = this.shop.printer('P');
    if (connection === null) throw new Error('not connected');
    return connection;
  }
  get attempt() {
    return this.shop.prints.get(this.shop.printer('P').print)?.attempt ?? null;
  }
  /** What a person sees. */
  get summary() {
    return {
      job: this.shop.job('J').status,
      attempt: this.attempt?.state ?? null,
      reason: (this.attempt?.reason ?? this.connection.failure)?.code ?? null,
      printer: this.shop.printer('P').state,
      grams: Math.round(1_000 - this.shop.spool('S').remainingMg / 1_000),
      starts: this.startRequests.length,
    };
  }

  /** Presses Start, and returns the upload's name. */
  async start(options: object = {}): Promise<string> {
    this.shop.do({ type: 'job.start', id: 'J', printer: 'P', spool: 'S', ...options });
    const name = this.attempt?.fileName ?? '';
    await this.#tick();
    await this.#tick();
    return name;
  }

  async wait(seconds: number): Promise<void> {
    for (let second = 0; second < seconds; second++) {
      this.machine.advance(1_000);
      if (this.hasClock) this.shop.advance(1_000);
      await this.#tick();
    }
  }

  startAtPanel(name: string): void {
    if (!this.machine.files.has(name)) this.machine.store(name, { filamentMm: 0 });
    this.machine.start(name);
  }

  /** Replaces the next such call. */
  intercept(call: Call, interceptor: Interceptor): void {
    this.#interceptors.set(call, interceptor);
  }

  /** Suspends the next such call before or after it takes effect. Returns a function that resumes it. */
  hold(call: Call, when: 'before' | 'after'): () => void {
    let resume: () => void;
    const resumed = new Promise<void>((resolve) => (resume = resolve));
    this.intercept(call, async (perform) => {
      if (when === 'before') await resumed;
      const result = perform();
      await resumed;
      return result;
    });
    return () => resume();
  }

  assign(owner: string): void {
    this.shop.do({
      type: 'printer.assign',
      assignments: [{ printer: 'P', generation: this.connection.generation, owner }],
    });
  }

  /** Starts or restarts a workstation. It connects with the next tick. */
  boot(self: string, ports: Partial<LoopPorts> = {}): PrintLoop {
    this.kill(self);
    if (this.forgets) this.#connectedAt = this.machine.now;
    const now = () => this.machine.now;
    const write = (entries: readonly OutboxEntry[]) => Promise.resolve(void this.#disks.set(self, entries));
    const outbox = new Outbox(this.#disks.get(self) ?? [], write);
    const onError = (cause: unknown) => {
      throw cause;
    };
    const loop = new PrintLoop({
      ...this.#access,
      printer: 'P',
      manifest: MANIFESTS[this.#kind],
      self,
      library: this.library,
      outbox,
      now,
      shopTime: () => this.shop.now,
      onUpload: () => undefined,
      onError,
      ...ports,
    });
    this.#nodes.set(self, { loop, outbox, access: { ...this.#access, ...ports }, isConnected: false });
    return loop;
  }

  kill(node: string): void {
    this.#nodes.get(node)?.loop.stop();
    this.#nodes.delete(node);
  }

  /** The workstation keeps its connection, but gets no reports until `thaw`. */
  freeze(node: string): void {
    this.#frozen.add(node);
  }

  thaw(node: string): void {
    this.#frozen.delete(node);
  }

  failOver(): void {
    this.kill('a');
    this.assign('b');
    this.boot('b');
  }

  protected report(): PrinterReport {
    return { ...reportOf(this.machine, this.#kind, this.#connectedAt), ...this.reported };
  }

  async #tick(): Promise<void> {
    const driver = {
      ...memoryDriver(this.machine, this.#kind, (call, perform) => this.#call(call, perform)),
      ...this.driver,
    };
    const report = () => this.report();
    const start = (request: StartRequest) => {
      this.startRequests.push(request);
      return driver.start(request);
    };
    const setTray = () => this.#call('setTray', () => undefined);
    for (const [id, node] of this.#nodes) {
      if (this.#frozen.has(id)) continue;
      if (this.isReachable) {
        node.loop.report(report());
        if (!node.isConnected)
          node.loop.connected({ ...driver, start, setTray, status: () => this.#call('status', report) });
      } else node.loop.disconnected({ code: 'unreachable', detail: '' });
      node.isConnected = this.isReachable;
      void node.outbox.flush(node.access);
    }
    await turn();
  }

  async #call<T>(call: Call, perform: () => T): Promise<T> {
    this.calls.push(call);
    const interceptor = this.#interceptors.get(call);
    this.#interceptors.delete(call);
    return interceptor === undefined ? perform() : ((await interceptor(perform)) as T);
  }
}
