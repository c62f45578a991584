/** The smart plug of one machine. It really cuts the power, and judges each cut by what the machine was doing. */
import type { Temperature } from '#shared/contract/printer-status.ts';
import type { Random } from '../../../cluster/raft/testing/random.ts';
import { ensure } from '../../../cluster/raft/testing/violation.ts';
import { type SimulatedPlug, SimulatedRelay } from '../../../printers/power/testing/simulated-plug.ts';
import type { Run, SimulatedPrinter } from '../../../printers/simulator/printer.ts';

/** Longer than the idle delay. */
const COOLING_MS = 90_000;
/** A print from the panel that began this shortly before a request was sent may not have been reported yet. */
const UNSEEN_MS = 12_000;

type Machine = Readonly<{ id: string; printer: SimulatedPrinter; panelRuns: ReadonlySet<number> }>;

/** All times are the printer's. */
export class Outlet {
  readonly relay: SimulatedRelay;
  readonly plug: SimulatedPlug;
  /** The id of the record whose address it has. Null while it is off the network. */
  address: string | null;
  /** The last time that the records had it as switched off. PrintRaft expects the restart that follows. */
  cycledAt = -Infinity;
  /** Until then, its operator is elsewhere. */
  awayUntil = -Infinity;
  readonly #machine: Machine;

  constructor(machine: Machine, keepsHost: boolean) {
    this.#machine = machine;
    this.address = machine.id;
    this.relay = new SimulatedRelay(machine.printer, keepsHost);
    this.plug = { mac: machine.id, relays: [this.relay] };
  }

  get temperatures(): Temperature[] {
    const target = this.#machine.printer.active ? 215 : 0;
    return [{ heater: 'nozzle', actual: this.#warmRuns().length > 0 ? 215 : 25, target }];
  }

  /**
   * Call as PrintRaft's request to switch off arrives.
   * @returns whether it spoils a print that nobody could have known of
   * @throws Violation
   */
  judgeCut(sentAt: number): boolean {
    const { id, printer, panelRuns } = this.#machine;
    const runs = this.relay.on ? this.#warmRuns() : [];
    for (const run of runs) {
      const what = run === printer.active ? 'during a print' : 'while hot';
      const isUnseen = panelRuns.has(run.id) && run.startedAt >= sentAt - UNSEEN_MS;
      ensure(isUnseen, () => `power cut ${what}: ${id} with ${run.file.name}`);
    }
    return runs.length > 0;
  }

  /** Lets time pass. Whatever else has switched the printer, it has no power without its plug. */
  advance(ms: number, random: Random): void {
    const { relay } = this;
    const { printer } = this.#machine;
    relay.advance(ms);
    if (random.chance(0.005)) relay.counterWh = 0;
    if (!relay.on) printer.setPower(false);
    else if (printer.hasMains && !printer.powered) printer.setPower(true);
  }

  #warmRuns(): Run[] {
    const { history, now } = this.#machine.printer;
    return history.slice(-20).filter(({ endedAt }) => (endedAt ?? now) > now - COOLING_MS);
  }
}
