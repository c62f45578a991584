/** Requests about a printer that one workstation runs for another. None is retried. */
import { z } from 'zod';
import { PrinterProblem } from '#shared/contract/printer-status.ts';
import { Id } from '#shared/domain/text.ts';
import { type Channel, RequestError } from '../../cluster/transport/channel.ts';
import { DriverError } from '../drivers/driver.ts';
import { toProblem } from '../connection/supervisor.ts';

/** A driver's own time limit normally expires first. */
const TIMEOUT_MS = 60_000;
/** The limit on concurrent requests, per printer and kind of request, so that slow probes cannot hold up a cancel. */
const MAX_RUNNING = 64;
const PROBLEM_CODES = { busy: 'busy', failed: 'badResponse', unanswered: 'timeout' } as const;

/** Like `Channel.defineRequest`, but the request rejects with DriverError, including the handler's own. */
export function definePrinterRequest<P, R>(
  channel: Pick<Channel, 'defineRequest'>,
  name: string,
  Params: z.ZodType<P>,
  Result: z.ZodType<R>,
  handler: (printer: string, params: P) => Promise<R>,
): (node: string, printer: string, params: P) => Promise<R> {
  const request = channel.defineRequest(
    name,
    {
      params: z.tuple([Id, Params]),
      result: z.union([z.object({ problem: PrinterProblem }), z.object({ result: Result })]),
      timeoutMs: TIMEOUT_MS,
      limit: { max: MAX_RUNNING, key: ([printer]) => printer },
    },
    async (_from, [printer, params]) => {
      try {
        return { result: await handler(printer, params) };
      } catch (cause) {
        if (cause instanceof DriverError) return { problem: toProblem(cause) };
        throw cause;
      }
    },
  );
  return async (node, printer, params) => {
    const reply = await request(node, [printer, params]).catch((cause: unknown) => {
      throw cause instanceof RequestError ? new DriverError(PROBLEM_CODES[cause.code]) : cause;
    });
    if ('problem' in reply) throw new DriverError(reply.problem.code, reply.problem.detail);
    return reply.result;
  };
}
