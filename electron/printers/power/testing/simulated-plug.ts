/** A smart plug as a device: relays that really feed simulated printers, and counters of what those draw. */
import { DriverError } from '../../drivers/driver.ts';
import type { SimulatedPrinter } from '../../simulator/printer.ts';
import type { PlugClient } from '../plugs/plug.ts';

const IDLE_WATTS = 10;
export const PRINTING_WATTS = 360;

export class SimulatedRelay {
  on = true;
  counterWh = 1_234.5;
  /** Each change of state. */
  readonly switches: boolean[] = [];
  /** Called before the power goes. */
  onCut: (() => void) | null = null;
  /** What is plugged in. */
  printer: SimulatedPrinter | null;
  readonly #keepsHost: boolean;

  /** @param keepsHost whether the printer's host has a supply of its own */
  constructor(printer: SimulatedPrinter | null = null, keepsHost = false) {
    this.printer = printer;
    this.#keepsHost = keepsHost;
  }

  get watts(): number {
    if (!this.on || !this.printer?.powered) return 0;
    return this.printer.active ? PRINTING_WATTS : IDLE_WATTS;
  }

  set(on: boolean): void {
    if (on === this.on) return;
    if (!on) this.onCut?.();
    this.on = on;
    this.switches.push(on);
    if (this.#keepsHost) this.printer?.setPower(on);
    else this.printer?.setMains(on);
  }

  advance(ms: number): void {
    this.counterWh += (this.watts * ms) / 3_600_000;
  }
}

export type SimulatedPlug = { mac: string; readonly relays: readonly SimulatedRelay[] };

/**
 * A client that calls a plug directly.
 * @param reach returns the plug that answers at the address now, or throws DriverError
 * @param deliver carries a request that has been sent
 */
export function memoryPlugClient(
  identity: string,
  reach: (request: 'read' | 'set') => Promise<SimulatedPlug>,
  deliver = (arrive: () => void) => Promise.resolve().then(arrive),
): PlugClient {
  return {
    async read() {
      const { mac, relays } = await reach('read');
      if (mac !== identity) throw new DriverError('plugChanged');
      return {
        identity,
        relays: relays.map(({ on, watts, counterWh }, n) => ({
          channel: String(n + 1),
          on,
          watts,
          counterWh,
        })),
      };
    },
    async set(channel, on, maySend) {
      const { relays } = await reach('set');
      if (!maySend()) throw new DriverError('plugUnreachable');
      await deliver(() => relays[Number(channel) - 1]?.set(on));
    },
  };
}
