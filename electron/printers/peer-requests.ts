/** Requests about a printer that one workstation runs for another. None is retried. */
import { randomInt } from 'node:crypto';
import { z } from 'zod';
import { PrinterProblem } from '../../shared/contract/printer-status.ts';
import { Id } from '../../shared/domain/text.ts';
import { DriverError } from './drivers/driver.ts';
import { toProblem } from './supervisor.ts';

/** A driver's own time limit normally expires first. */
const TIMEOUT_MS = 60_000;
/** Per printer and kind of request, so that a slow probe cannot hold up a cancel. */
const MAX_RUNNING = 64;

export const RequestMessage = z.discriminatedUnion('type', [
  z.object({ type: z.literal('request'), ref: z.int(), name: z.string(), printer: Id, params: z.unknown() }),
  z.object({ type: z.literal('reply'), ref: z.int(), result: z.unknown() }),
  z.object({ type: z.literal('failure'), ref: z.int(), problem: PrinterProblem }),
]);
export type RequestMessage = z.output<typeof RequestMessage>;

export type RequestPorts = Readonly<{
  self: string;
  /** Messages may be lost. */
  send: (to: string, message: RequestMessage) => void;
}>;

type Method = (printer: string, params: unknown) => Promise<unknown>;
type Pending = Readonly<{
  peer: string;
  resolve: (result: unknown) => void;
  reject: (error: DriverError) => void;
}>;

export class PeerRequests {
  readonly #ports: RequestPorts;
  readonly #methods = new Map<string, Method>();
  readonly #pending = new Map<number, Pending>();
  /** Random, so that a reply to a request from before a restart matches nothing. */
  #nextRef = randomInt(2 ** 47);

  constructor(ports: RequestPorts) {
    this.#ports = ports;
  }

  /** Registers a handler, and returns a function that runs it on any workstation, including this one. */
  define<P, R>(
    name: string,
    Params: z.ZodType<P>,
    Result: z.ZodType<R>,
    handler: (printer: string, params: P) => Promise<R>,
  ): (node: string, printer: string, params: P) => Promise<R> {
    const running = new Map<string, number>();
    const count = (printer: string, change: number) => {
      const total = (running.get(printer) ?? 0) + change;
      if (total === 0) running.delete(printer);
      else running.set(printer, total);
      return total;
    };
    const run = async (printer: string, params: unknown) => {
      try {
        if (count(printer, 1) > MAX_RUNNING) throw new DriverError('busy');
        return await handler(printer, Params.parse(params));
      } finally {
        count(printer, -1);
      }
    };
    this.#methods.set(name, run);
    return async (node, printer, params) =>
      node === this.#ports.self
        ? run(printer, params)
        : Result.parse(await this.#ask(node, name, printer, params));
  }

  receive(from: string, message: RequestMessage): void {
    if (message.type === 'request') return void this.#serve(from, message);
    const pending = this.#pending.get(message.ref);
    if (pending?.peer !== from) return;
    if (message.type === 'reply') pending.resolve(message.result);
    else pending.reject(new DriverError(message.problem.code, message.problem.detail));
  }

  /** Stops waiting for all other workstations. */
  retain(available: readonly string[]): void {
    for (const { peer, reject } of this.#pending.values())
      if (!available.includes(peer)) reject(new DriverError('timeout'));
  }

  #ask(peer: string, name: string, printer: string, params: unknown): Promise<unknown> {
    const ref = this.#nextRef++;
    let timer: NodeJS.Timeout;
    return new Promise((resolve, reject) => {
      timer = setTimeout(() => reject(new DriverError('timeout')), TIMEOUT_MS).unref();
      this.#pending.set(ref, { peer, resolve, reject });
      this.#ports.send(peer, { type: 'request', ref, name, printer, params });
    }).finally(() => {
      clearTimeout(timer);
      this.#pending.delete(ref);
    });
  }

  async #serve(
    peer: string,
    { ref, name, printer, params }: Extract<RequestMessage, { type: 'request' }>,
  ): Promise<void> {
    const { send } = this.#ports;
    try {
      const method = this.#methods.get(name);
      if (method === undefined) throw new DriverError('refused');
      send(peer, { type: 'reply', ref, result: await method(printer, params) });
    } catch (cause) {
      send(peer, { type: 'failure', ref, problem: toProblem(cause) });
    }
  }
}
