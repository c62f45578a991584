/** `LoopFixture` with a plug, and the real power loop, observer and dispatcher. */
import {
  NO_CONNECTION_STATUS,
  OFFLINE_REPORT,
  type PlugReading,
  type PrinterReport,
  type PrinterStatus,
} from '#shared/contract/printer-status.ts';
import type { InternalCommand } from '#shared/domain/commands.ts';
import type { AutoOff } from '#shared/domain/power/schema.ts';
import { Dispatcher } from '../../dispatch/dispatcher.ts';
import { type Driver, DriverError } from '../../drivers/driver.ts';
import { Observer } from '../../ownership/observer.ts';
import { LoopFixture } from '../../testing/loop-fixture.ts';
import { PowerLoop } from '../power-loop.ts';
import { memoryPlugClient, type SimulatedPlug, SimulatedRelay } from './simulated-plug.ts';

const MAC = 'A8032AB12345';
/** The computers have been running for long enough to trust their clocks. */
const UPTIME_MS = 1e7;

/**
 * - `dies`: the host loses its power too.
 * - `complains`: the host stays on, and reports a firmware fault until it is told to restart the firmware.
 */
export type Host = 'dies' | 'complains';

const LOST_BOARD: Partial<PrinterReport> = {
  state: 'error',
  faults: [{ kind: 'firmware', code: '', text: "Lost communication with MCU 'mcu'" }],
};

/** Job `J` is on hold, and the printer is automatic with a confirmed plate. It is switched off after a minute. */
export class PowerFixture extends LoopFixture {
  readonly relay: SimulatedRelay;
  /** What answers at the plug's address. */
  plug: SimulatedPlug | null;
  /** How long the printer takes to answer once it has power. */
  bootMs = 90_000;
  /** Whether a host that stays on knows that the relay is off, as Moonraker does of its own devices. */
  hostSeesRelay = false;
  /** Called as a request to switch is about to be sent, and to carry it. */
  beforeSet = () => Promise.resolve();
  deliver = (arrive: () => void) => Promise.resolve().then(arrive);
  readonly loops = new Map<string, PowerLoop>();
  readonly #readings = new Map<string, PlugReading | null>();
  readonly #statuses = new Map<string, PrinterStatus>();
  readonly #host: Host;
  readonly #observer: Observer;
  readonly #dispatcher: Dispatcher;
  #isBoardLost = false;

  readonly #ports = {
    shop: () => this.shop,
    barrier: () => (this.hasMajority ? Promise.resolve() : Promise.reject(new Error('no majority'))),
    submit: async (command: InternalCommand) => {
      await this.#ports.barrier();
      return this.shop.try(command);
    },
    statuses: this.#statuses,
    now: () => this.shop.now,
    uptime: () => UPTIME_MS + this.machine.now,
    onError(cause: unknown) {
      throw cause;
    },
  };

  constructor(host: Host = 'dies') {
    super(host === 'dies' ? 'prusalink' : 'moonraker');
    this.#host = host;
    this.hasClock = true;
    this.relay = new SimulatedRelay(this.machine, host === 'complains');
    this.relay.onCut = () => (this.#isBoardLost = host === 'complains');
    this.plug = { mac: MAC, relays: [this.relay] };
    this.#observer = new Observer({
      ...this.#ports,
      self: 'a',
      leader: () => 'a',
      isClockPlausible: () => true,
    });
    this.#dispatcher = new Dispatcher({ ...this.#ports, isLeader: () => this.hasMajority });
    this.shop.do(
      { type: 'job.hold', id: 'J', held: true },
      { type: 'spool.move', id: 'S', printer: 'P' },
      { type: 'printer.edit', id: 'P', autoDispatch: true },
    );
    this.savePlug({ idleMinutes: 1, belowC: 50 });
    this.startWorkstation('a');
  }

  static async confirmed(host?: Host): Promise<PowerFixture> {
    const fixture = new PowerFixture(host);
    await fixture.wait(3);
    fixture.shop.do({ type: 'printer.clear', id: 'P', after: fixture.connection.lastPrint });
    return fixture;
  }

  get phase() {
    return this.connection.plug?.shutdown?.phase ?? 'on';
  }
  get statuses(): ReadonlyMap<string, PrinterStatus> {
    return this.#statuses;
  }

  savePlug(autoOff: AutoOff | null): void {
    const plug = { kind: 'shelly', url: 'http://plug', channel: '1', identity: MAC, autoOff } as const;
    this.shop.do({ type: 'printer.setPlug', id: 'P', plug });
  }

  releaseJob(): void {
    this.shop.do({ type: 'job.hold', id: 'J', held: false });
  }

  setPower(on: boolean): Promise<void> {
    return this.loops.get(this.connection.owner ?? '')?.setPower(on) ?? Promise.resolve();
  }

  /** The old owner's loop goes on, as that of a frozen process would. */
  override failOver(): void {
    this.assign('b');
    this.startWorkstation('b');
  }

  startWorkstation(self: string): void {
    const loop = this.boot(self);
    const driver = {
      status: () => Promise.resolve(this.report()),
      controls: { 'restart-firmware': () => Promise.resolve(void (this.#isBoardLost = !this.relay.on)) },
    } as Driver;
    const reach = async (request: string) => {
      if (request === 'set') await this.beforeSet();
      if (this.plug === null) throw new DriverError('plugUnreachable');
      return this.plug;
    };
    const power = new PowerLoop({
      ...this.#ports,
      self,
      printer: 'P',
      shopTime: this.#ports.now,
      report: () => (this.isReachable ? this.report() : OFFLINE_REPORT),
      settledReport: () => loop.settledReport(),
      driver: () => (this.isReachable ? driver : null),
      openPlug: () => Promise.resolve(memoryPlugClient(MAC, reach, (arrive) => this.deliver(arrive))),
      onPlug: (reading) => this.#readings.set(self, reading),
    });
    this.loops.set(self, power);
  }

  override async wait(seconds: number): Promise<void> {
    for (let second = 0; second < seconds; second++) {
      const { hasMains, now, bootedAt } = this.machine;
      if (this.#host === 'dies')
        this.isReachable = hasMains && (bootedAt <= 0 || now - bootedAt >= this.bootMs);
      this.relay.advance(1_000);
      await super.wait(1);
      const { owner } = this.connection;
      const unreachable = { ...OFFLINE_REPORT, problem: { code: 'unreachable', detail: '' } } as const;
      this.#statuses.set('P', {
        ...(this.isReachable ? this.report() : unreachable),
        ...NO_CONNECTION_STATUS,
        printer: 'P',
        owner,
        updatedAt: 0,
        stale: false,
        plug: owner ? this.#readings.get(owner) : undefined,
      });
      for (const loop of this.loops.values()) loop.wake();
      this.#dispatcher.invalidate();
      await Promise.all([this.#observer.tick(), this.#dispatcher.tick()]);
    }
  }

  protected override report(): PrinterReport {
    const temperatures = (['nozzle', 'bed'] as const).map((heater) => ({ heater, ...this.machine[heater] }));
    const lost = this.hostSeesRelay && !this.relay.on ? ({ state: 'off' } as const) : LOST_BOARD;
    return { ...super.report(), temperatures, ...this.reported, ...(this.#isBoardLost && lost) };
  }
}
