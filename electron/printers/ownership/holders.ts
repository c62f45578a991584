/** Finds the workstation that is connected to a printer, and runs requests there. */
import { z } from 'zod';
import type { Connection } from '#shared/domain/printers/connection-schema.ts';
import type { Channel } from '../../cluster/transport/channel.ts';
import { sleep } from '../../platform/deadline.ts';
import { DriverError } from '../drivers/driver.ts';
import { definePrinterRequest } from './peer-requests.ts';
import type { PrinterConnection } from '../connection/printer-connection.ts';
import type { Session } from '../connection/supervisor.ts';
import { isLive, type Reading, type Telemetry, TICK_MS } from '../status/telemetry.ts';

/** How long a request waits for a failover to finish. */
export const FAILOVER_MS = 5_000;

/** An open connection on this workstation. */
type Held = Session & Readonly<{ connection: PrinterConnection }>;

export class Holders {
  /** The stored connections of all the shop's printers, by printer id. */
  readonly records: ReadonlyMap<string, Connection>;
  /** This workstation's connections, by printer id. */
  readonly connections: ReadonlyMap<string, PrinterConnection>;
  readonly telemetry: Pick<Telemetry, 'readingsOf' | 'available'>;
  readonly #channel: Channel;

  constructor(
    channel: Channel,
    { records, connections, telemetry }: Pick<Holders, 'records' | 'connections' | 'telemetry'>,
  ) {
    this.#channel = channel;
    this.records = records;
    this.connections = connections;
    this.telemetry = telemetry;
  }

  /** Defines a request that runs on whichever workstation is connected to the printer. It rejects with DriverError. */
  define<P, R>(
    name: string,
    Params: z.ZodType<P>,
    Result: z.ZodType<R>,
    handler: (held: Held, params: P) => Promise<R>,
  ): (id: string, params: P) => Promise<R> {
    const run = (id: string, params: P) => {
      const connection = this.connections.get(id);
      if (!connection?.session) throw new DriverError('unreachable');
      return handler({ ...connection.session, connection }, params);
    };
    const ask = definePrinterRequest(this.#channel, name, Params, Result, run);
    return async (id, params) => ask(await this.#find(id), id, params);
  }

  /** Like `define`, but the request runs on the printer's owner, even if the owner is not connected to the printer. */
  defineForOwner<P>(
    name: string,
    Params: z.ZodType<P>,
    handler: (connection: PrinterConnection, params: P) => Promise<void>,
  ): (id: string, params: P) => Promise<null> {
    const ask = definePrinterRequest(this.#channel, name, Params, z.null(), async (id, params) => {
      const connection = this.connections.get(id);
      if (connection === undefined) throw new DriverError('unreachable');
      await handler(connection, params);
      return null;
    });
    return async (id, params) => {
      for (let waited = 0; waited < FAILOVER_MS; waited += TICK_MS) {
        const owner = this.records.get(id)?.owner;
        if (owner === undefined) throw new DriverError('notConnected');
        if (owner !== null && this.telemetry.available().includes(owner)) return ask(owner, id, params);
        await sleep(TICK_MS);
      }
      throw new DriverError('readOnly');
    };
  }

  async #find(id: string): Promise<string> {
    for (let waited = 0; waited < FAILOVER_MS; waited += TICK_MS) {
      if (!this.records.has(id)) throw new DriverError('notConnected');
      const [node, reading] = this.bestReading(id) ?? [];
      if (node !== undefined && reading?.connected && this.telemetry.available().includes(node)) return node;
      const problem = reading?.connected === false && reading.report.problem;
      if (problem) throw new DriverError(problem.code, problem.detail);
      await sleep(TICK_MS);
    }
    throw new DriverError('unreachable');
  }

  /** Picks the reading to trust for a printer. A live reading comes first, then a connected one, then the owner's. */
  bestReading(id: string): readonly [node: string, reading: Reading] | undefined {
    const owner = this.records.get(id)?.owner;
    const rank = ([node, reading]: [string, Reading]) =>
      4 * Number(isLive(reading)) + 2 * Number(reading.connected) + Number(node === owner);
    let best: [string, Reading] | undefined;
    for (const reading of this.telemetry.readingsOf(id))
      if (!best || rank(reading) > rank(best)) best = reading;
    return best;
  }
}
