/** Reads and switches one printer's plug while this workstation is its owner. It has no timers and no I/O of its own. */
import type { PrinterReport } from '#shared/contract/printer-status.ts';
import { meteredPrint } from '#shared/domain/power/energy.ts';
import type { PowerEvent } from '#shared/domain/power/handlers.ts';
import { DEFAULT_AUTO_OFF, type Plug } from '#shared/domain/power/schema.ts';
import { type ConnectedPrinter, isConnected } from '#shared/domain/machines/connected.ts';
import { settingsOf } from '#shared/domain/settings/schema.ts';
import { MINUTE_MS } from '#shared/lib/time.ts';
import { type Driver, DriverError } from '../drivers/driver.ts';
import type { LoopPorts } from '../print-loop/loop-ports.ts';
import { type CheckedRelay, PlugReader, type ReaderPorts } from './plug-reader.ts';
import {
  hasJobSoon,
  hasOtherLoad,
  isFoundOff,
  isUnused,
  isUp,
  MAX_IDLE_SHUTDOWNS,
  nextPowerAction,
  POWER_TIMING,
  type PowerAction,
  type ShutdownMemory,
  whyNotOff,
} from './rules.ts';

export type PowerPorts = ReaderPorts &
  Pick<
    LoopPorts,
    'printer' | 'self' | 'shop' | 'submit' | 'barrier' | 'shopTime' | 'isSuperseded' | 'onError'
  > &
  Readonly<{
    /** Ms since the computer started. Unlike a monotonic clock, it goes on during sleep. */
    uptime: () => number;
    /** The latest report, which is `offline` while the printer is silent. */
    report: () => PrinterReport;
    /** See `PrintLoop.settledReport`. */
    settledReport: () => Promise<PrinterReport | null>;
    driver: () => Driver | null;
  }>;

/** The records on which a decision rests. */
type View = Readonly<{ printer: ConnectedPrinter; plug: Plug }>;

const subjectOf = ({ printer, plug }: View) => ({
  printer: printer.id,
  generation: printer.connection.generation,
  revision: plug.revision,
});

const keyOf = (view: View | null) => view && JSON.stringify([subjectOf(view), view.plug.shutdown?.step]);

const COMMANDING: readonly PowerAction[] = ['switchOn', 'reconnect', 'noEffect'];

export class PowerLoop {
  readonly #ports: PowerPorts;
  readonly #reader: PlugReader;
  /**
   * The uptime since which the printer has been unused, the printer has been up, and the relay has been off. Each is
   * null while its condition does not hold.
   */
  readonly #since: Record<'unused' | 'up' | 'off', number | null> = { unused: null, up: null, off: null };
  /** What this owner remembers of the current shutdown step, which `key` identifies. */
  #memory: (ShutdownMemory & { key: string | null }) | null = null;
  /** The last reading of the energy counter that was either committed or needed no log entry. `at` is an uptime. */
  #counter: Readonly<{ wh: number; at: number; revision: number }> | null = null;
  /** The uptime when the plug last fed something besides the idle printer. */
  #loadedAt = -Infinity;
  /**
   * How often the printer was switched off for being idle. `since` identifies the plug's revision and the last print,
   * and the count restarts when either changes.
   */
  #idleShutdowns = { since: '', count: 0 };
  /** The uptime of the last poll, and a key of the records that it saw. A different key causes a poll at once. */
  #polled = { at: -Infinity, key: '' };
  /** Settles when the last queued poll or switch is over. They run one at a time. */
  #queue: Promise<unknown> = Promise.resolve();
  #isPolling = false;
  #isStopped = false;

  constructor(ports: PowerPorts) {
    this.#ports = ports;
    this.#reader = new PlugReader(ports);
  }

  /** Call about once a second, after each report, and when the printer's records change. */
  wake(): void {
    const { uptime, report, onError } = this.#ports;
    const view = this.#view();
    this.#track('unused', view?.plug.shutdown === null && isUnused(view.printer, report()));
    this.#track('up', view !== null && isUp(report()));
    if (view === null) return this.#reader.close();
    const key = `${keyOf(view)} ${this.#meteredPrint(view)}`;
    const pauseMs = view.plug.shutdown?.phase === 'switchingOn' ? POWER_TIMING.busyPoll : POWER_TIMING.poll;
    if (this.#isPolling || (key === this.#polled.key && uptime() - this.#polled.at < pauseMs)) return;
    this.#isPolling = true;
    void this.#inTurn(() => this.#poll())
      .catch((cause: unknown) => {
        if (!(cause instanceof DriverError)) onError(cause);
      })
      .then(() => {
        this.#polled = { at: uptime(), key };
        this.#isPolling = false;
      });
  }

  /** Switches the plug at a person's request. Rejects with DriverError. */
  setPower(on: boolean): Promise<void> {
    return this.#inTurn(async () => {
      await this.#catchUp();
      const view = this.#view();
      if (view === null) throw new DriverError('noPlug');
      if (!this.#maySwitch()) throw new DriverError('controlOff');
      const phase = view.plug.shutdown?.phase;
      if (phase === 'switchingOff') throw new DriverError('plugSwitching');
      const relay = await this.#read(view);
      if (relay instanceof DriverError) throw relay;
      if (on) {
        if (phase === 'off' || phase === 'notUp') await this.#record(view, relay.on ? 'foundOn' : 'askedOn');
        else if (phase === undefined && isFoundOff(view.printer, relay.on, this.#ports.report()))
          await this.#record(await this.#record(view, 'foundOff'), 'askedOn');
        else if (!relay.on) await relay.set(true, () => this.#isCurrent(view));
      } else if (relay.on) await this.#switchOff(view, 'askedOff');
      else if (phase !== undefined) await this.#record(view, 'leftOff');
    });
  }

  stop(): void {
    this.#isStopped = true;
    this.#reader.close();
  }

  async #poll(): Promise<void> {
    const view = this.#view();
    if (view === null) return;
    const print = this.#meteredPrint(view);
    const read = await this.#read(view);
    const relay = read instanceof DriverError ? null : read;
    if (relay !== null) await this.#meter(view, print, relay);
    const { printer, plug } = view;
    const { shutdown } = plug;
    if (shutdown === null) {
      if (relay?.on && this.#isDueOff(view)) await this.#switchOff(view, 'idle');
      else if (isFoundOff(printer, relay?.on, this.#ports.report())) await this.#record(view, 'foundOff');
      return;
    }
    const now = this.#ports.uptime();
    const key = keyOf(view);
    if (this.#memory?.key !== key) this.#memory = { key, seenAt: now, onAt: null, reconnects: 0 };
    const memory = this.#memory;
    if (relay?.on) memory.onAt ??= now;
    const action = nextPowerAction({
      now,
      printer,
      shutdown,
      memory,
      on: relay?.on ?? null,
      report: this.#ports.report(),
      upMs: this.#msSince('up'),
      offMs: this.#msSince('off'),
    });
    if (action !== null) await this.#perform(action, view, relay, memory);
  }

  #isDueOff({ printer, plug: { autoOff, hadNoEffect, revision } }: View): boolean {
    const since = `${revision} ${printer.connection.lastPrint}`;
    if (this.#idleShutdowns.since !== since) this.#idleShutdowns = { since, count: 0 };
    if (autoOff === null || hadNoEffect || this.#idleShutdowns.count >= MAX_IDLE_SHUTDOWNS) return false;
    return this.#msSince('unused') >= autoOff.idleMinutes * MINUTE_MS && this.#maySwitch();
  }

  async #perform(action: PowerAction, view: View, relay: CheckedRelay | null, memory: ShutdownMemory) {
    // Without printer control, the records still follow what people do.
    if (COMMANDING.includes(action) && !this.#maySwitch()) return;
    await this.#catchUp();
    if (keyOf(this.#view()) !== keyOf(view)) return;
    if (action === 'reconnect') {
      memory.reconnects += 1;
      const driver = this.#ports.driver();
      // The printer may have come up meanwhile.
      if (driver && !isUp(await driver.status())) await driver.controls['restart-firmware']?.();
      return;
    }
    if (action === 'up' || action === 'noEffect') {
      const report = await this.#ports.settledReport();
      if (report === null || !isUp(report)) return;
    }
    // After `noEffect`, the relay is switched on too, so that the device that it really feeds has power again.
    if (action === 'switchOn' || action === 'noEffect') await this.#switchOn(view, relay);
    if (action === 'switchOn') memory.onAt = this.#ports.uptime();
    else await this.#record(view, action === 'stayedOn' ? 'up' : action);
  }

  async #switchOn(view: View, checked: CheckedRelay | null): Promise<void> {
    // The barrier may have taken long enough for addresses to change.
    const relay = checked && (await this.#read(view));
    if (relay === null || relay instanceof DriverError) throw relay ?? new DriverError('plugUnreachable');
    const checkedAt = this.#ports.uptime();
    await relay.set(
      true,
      () => this.#isCurrent(view) && this.#ports.uptime() - checkedAt <= POWER_TIMING.send,
    );
  }

  /**
   * The only place that cuts a printer's power. Only the call that committed `switchingOff` may send the request, so no
   * later call or process can send it again.
   */
  async #switchOff(before: View, event: 'idle' | 'askedOff'): Promise<void> {
    const { shop, shopTime, uptime, report } = this.#ports;
    const belowC = (before.plug.autoOff ?? DEFAULT_AUTO_OFF).belowC;
    const whyNot = (latest: PrinterReport | null) => {
      const { printer } = this.#view() ?? before;
      if (uptime() - this.#loadedAt < POWER_TIMING.load) return 'plugLoaded';
      if (latest === null) return whyNotOff(printer, report(), belowC) ?? 'notKnownIdle';
      return (
        whyNotOff(printer, latest, belowC) ?? (event === 'idle' && !isUnused(printer, latest) ? 'busy' : null)
      );
    };
    const confirm = async () => {
      const problem = whyNot(report()) ?? whyNot(await this.#ports.settledReport().catch(() => null));
      if (problem !== null) throw new DriverError(problem);
    };
    await confirm();
    this.#since.unused = null;
    if (event === 'idle' && hasJobSoon(shop(), before.printer, shopTime())) return;

    const proposedAt = uptime();
    const view = await this.#record(before, event);
    if (event === 'idle') this.#idleShutdowns.count += 1;
    const request = { isSent: false };
    try {
      const relay = await this.#read(view);
      if (relay instanceof DriverError) throw relay;
      await confirm();
      await relay.set(false, () => {
        const isInTime = uptime() - proposedAt <= POWER_TIMING.send;
        const maySend = isInTime && this.#isCurrent(view) && whyNot(report()) === null;
        request.isSent ||= maySend;
        return maySend;
      });
    } catch (cause) {
      // A request that was sent may still arrive, so the printer then stays blocked for `lateOff`.
      if (!request.isSent) await this.#record(view, 'up');
      throw cause;
    }
    await this.#record(view, 'off');
  }

  /**
   * Commits the energy counter when the metered print changes or the counter is reset.
   * @param print the id of the print that was running when the plug was read
   */
  async #meter(view: View, print: string | null, { counterWh }: CheckedRelay): Promise<void> {
    if (counterWh === null) return;
    const { meter, revision } = view.plug;
    const last = this.#counter;
    const at = this.#ports.uptime();
    const hasDropped = meter !== null && last?.revision === revision && counterWh < last.wh;
    if (hasDropped || (meter?.print ?? null) !== print) {
      // After a gap, the counter may have gone on far beyond the last reading.
      const lastWh = last !== null && at - last.at <= POWER_TIMING.counter ? last.wh : null;
      const reading = { print, counterWh, beforeWh: hasDropped ? lastWh : counterWh };
      const result = await this.#ports
        .submit({ type: 'printer.energy', ...subjectOf(view), ...reading })
        .catch(noMajority);
      if (!result.ok) return;
    }
    this.#counter = { wh: counterWh, at, revision };
  }

  async #read({ printer, plug }: View): Promise<CheckedRelay | DriverError> {
    const report = this.#ports.report();
    const relay = await this.#reader.read(printer.connection, plug);
    const watts = relay instanceof DriverError ? null : relay.watts;
    // A print may begin or end while the plug is asked.
    if ([report, this.#ports.report()].every((checked) => hasOtherLoad(checked, watts)))
      this.#loadedAt = this.#ports.uptime();
    this.#track('off', !(relay instanceof DriverError) && !relay.on);
    return relay;
  }

  /** Commits a power event, and returns the updated records. Rejects with DriverError. */
  async #record(view: View, event: PowerEvent): Promise<View> {
    const after = view.plug.shutdown?.step ?? null;
    const command = { type: 'printer.power', ...subjectOf(view), after, event } as const;
    const result = await this.#ports.submit(command).catch(noMajority);
    const next = this.#view();
    if (!result.ok || next?.printer.connection.generation !== command.generation)
      throw new DriverError('busy');
    return next;
  }

  /** After a restart or a freeze, local state may still name this workstation as the owner. */
  #catchUp(): Promise<unknown> {
    return this.#ports.barrier().catch(noMajority);
  }

  /** Returns the current records, or null unless the printer has a plug and this workstation is its owner. */
  #view(): View | null {
    const printer = this.#ports.shop().printers.get(this.#ports.printer);
    if (this.#isStopped || !isConnected(printer)) return null;
    const { plug, owner } = printer.connection;
    return plug && owner === this.#ports.self ? { printer, plug } : null;
  }

  #isCurrent(view: View): boolean {
    return keyOf(this.#view()) === keyOf(view) && this.#maySwitch();
  }

  #maySwitch(): boolean {
    return settingsOf(this.#ports.shop()).printerControl && this.#ports.isSuperseded?.() !== true;
  }

  #meteredPrint({ printer }: View): string | null {
    return meteredPrint(printer, (id) => this.#ports.shop().prints.get(id))?.id ?? null;
  }

  #track(condition: 'unused' | 'up' | 'off', holds: boolean): void {
    this.#since[condition] = holds ? (this.#since[condition] ?? this.#ports.uptime()) : null;
  }

  #msSince(condition: 'unused' | 'up' | 'off'): number {
    const since = this.#since[condition];
    return since === null ? 0 : this.#ports.uptime() - since;
  }

  #inTurn(work: () => Promise<void>): Promise<void> {
    const turn = this.#queue.then(work);
    this.#queue = turn.catch(() => undefined);
    return turn;
  }
}

function noMajority(cause: unknown): never {
  throw new DriverError('readOnly', '', { cause });
}
