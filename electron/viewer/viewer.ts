/**
 * One client's connection to a workstation, independent of the transport: requests in, replies and pushes
 * out. Used by both the web UI's WebSocket and the desktop app's IPC.
 */
import { z } from 'zod';
import { CommandSchema } from '../../shared/domain/commands.ts';
import type { Logger } from '../logging/logger.ts';
import { Unavailable, type Workstation } from '../workstation-interface.ts';
import type { DesktopParams, DesktopTold } from '../../shared/contract/desktop.ts';
import { Envelope, PROTOCOL_VERSION, Requests } from '../../shared/contract/protocol.ts';
import type { Failure, Reply, RequestName, Results } from '../../shared/contract/protocol.ts';
import { MAX_CHANGE_BYTES } from '../../shared/contract/limits.ts';
import { batchBytes } from '../../shared/transfer/file.ts';
import { abridged } from './abridged.ts';
import { describe } from './describe.ts';
import { failureOf } from './failures.ts';
import { fileOf, planOf, type Saver } from './files.ts';
import { readPage } from './pages.ts';
import { readRecord } from './read-record.ts';
import { searchJobs } from './search.ts';
import { createSubscription, WAIT_AT_BYTES, type StreamPort } from './stream.ts';

/** The outgoing side of the connection. */
export type ViewerPort = StreamPort &
  Readonly<{
    /** Shows a save dialog. Desktop app only; browsers download over HTTP. */
    save?: Saver;
    /** Handles requests to the desktop app from its own window. Never rejects. */
    desktop?: (asked: DesktopParams) => Promise<DesktopTold>;
  }>;

export type Viewer = Readonly<{
  /** Handles one untrusted message. Never throws. */
  receive: (message: unknown) => void;
  /** Closes the connection. Nothing is sent afterwards. */
  close: () => void;
}>;

/** Maximum number of pending requests per client. */
const MAX_PENDING = 100;
/** Maximum number of pending import previews per client. Each may hold megabytes. */
const MAX_PLANS = 2;

/** Requests that are handled asynchronously. */
type Answered = Exclude<RequestName, 'hello' | 'subscribe'>;

/** The request schemas. Oversized commands are truncated first, so that rejecting them is cheap. */
const BoundedRequests = {
  ...Requests,
  execute: Requests.execute.extend({ command: z.preprocess(abridged, CommandSchema) }),
};

/** The reply id for a message without a valid id. */
export const NO_ID = -1;

/** Opens a connection. `build` identifies this build, so that a web UI from another one reloads. */
export function createViewer(workstation: Workstation, build: string, port: ViewerPort, log: Logger): Viewer {
  let closed = false;
  let greeted = false;
  let pending = 0;
  let plans = 0;
  const leaving = new AbortController();
  const subscription = createSubscription(workstation, port, log);
  let reading: Promise<unknown> = Promise.resolve();

  const reply = (message: Reply) => {
    if (!closed) port.send(message);
  };
  const fail = (id: number, code: Failure['code'], message: string) =>
    reply({ id, error: { code, message } });
  const succeed = (id: number, result: Results[RequestName]) => reply({ id, result });

  /** Runs a request and replies with its result, unless too many are pending. */
  const carryOut = <R extends Answered>(id: number, work: () => Promise<Results[R]>) => {
    if (pending >= MAX_PENDING) {
      fail(id, 'unavailable', `More than ${MAX_PENDING} requests are pending on this connection.`);
      return;
    }
    void answerWith(id, work);
  };
  const answerWith = async (id: number, work: () => Promise<Results[RequestName]>) => {
    pending += 1;
    try {
      succeed(id, await work());
    } catch (error) {
      const failure = failureOf(error);
      if (failure.code === 'internal') log.error({ err: error }, 'Client command failed.');
      fail(id, failure.code, failure.message);
    } finally {
      pending -= 1;
    }
  };

  /** Runs large reads one at a time with back-pressure, because 100 pages or previews take many megabytes. */
  const inTurn = <T>(work: () => Promise<T>): Promise<T> => {
    const done = reading.then(async () => {
      if (port.unsent() > WAIT_AT_BYTES) await port.drained();
      leaving.signal.throwIfAborted();
      return work();
    });
    reading = done.catch(() => undefined);
    return done;
  };

  /** Request handlers. Their parameters are already validated. */
  const answer: { readonly [R in Answered]: (id: number, params: z.output<(typeof Requests)[R]>) => void } = {
    execute: (id, { command, key, operator }) => {
      if (command.type === 'batch' && batchBytes(command.commands) > MAX_CHANGE_BYTES)
        fail(id, 'badRequest', `params.command: must be at most ${MAX_CHANGE_BYTES} bytes`);
      else
        carryOut<'execute'>(id, () =>
          workstation.execute(command, operator === undefined ? { key } : { key, operator }),
        );
    },
    read: (id, asked) => carryOut<'read'>(id, () => readRecord(workstation, asked)),
    page: (id, asked) => carryOut<'page'>(id, () => inTurn(() => readPage(workstation, asked))),
    search: (id, asked) => carryOut<'search'>(id, () => inTurn(() => searchJobs(workstation, asked))),
    manage: (id, { action, operator }) => carryOut<'manage'>(id, () => workstation.manage(action, operator)),
    plan: (id, asked) => {
      if (plans >= MAX_PLANS) fail(id, 'unavailable', 'Too many import previews are in progress.');
      else
        carryOut<'plan'>(id, () => {
          plans += 1;
          return inTurn(() => planOf(workstation, asked, leaving.signal)).finally(() => (plans -= 1));
        });
    },
    save: (id, asked) => {
      const { save } = port;
      if (save === undefined) fail(id, 'badRequest', 'request: this client cannot show a save dialog');
      else carryOut<'save'>(id, () => save(fileOf(workstation.shop, asked)));
    },
    desktop: (id, asked) => {
      const { desktop } = port;
      if (desktop === undefined) fail(id, 'badRequest', 'request: only available in the desktop app');
      else carryOut<'desktop'>(id, () => desktop(asked));
    },
  };
  const take = (id: number, request: Answered, params: unknown) => {
    const parsed = BoundedRequests[request].safeParse(params);
    // TypeScript cannot correlate a request with its parameters across the union.
    if (parsed.success) (answer[request] as (id: number, params: unknown) => void)(id, parsed.data);
    else fail(id, 'badRequest', describe(parsed.error));
  };

  const read = (message: unknown) => {
    const envelope = Envelope.safeParse(message);
    if (!envelope.success) {
      fail(idOf(message), 'badRequest', describe(envelope.error));
      return;
    }
    const { id, request, params } = envelope.data;
    if (request === 'hello') {
      const hello = Requests.hello.safeParse(params);
      if (!hello.success) {
        fail(id, 'badRequest', describe(hello.error));
        return;
      }
      greeted = hello.data.protocol === PROTOCOL_VERSION;
      succeed(id, { protocol: PROTOCOL_VERSION, build });
      return;
    }
    if (!greeted) {
      fail(id, 'badRequest', `request: must be hello with protocol ${PROTOCOL_VERSION} first`);
      return;
    }
    if (request !== 'subscribe') {
      take(id, request, params);
      return;
    }
    const subscribe = Requests.subscribe.safeParse(params);
    if (!subscribe.success) {
      fail(id, 'badRequest', describe(subscribe.error));
      return;
    }
    subscription.renew();
    succeed(id, {});
  };

  return {
    receive(message) {
      if (closed) return;
      try {
        read(message);
      } catch (error) {
        log.error({ err: error }, 'Could not read a client request.');
        fail(idOf(message), 'internal', failureOf(error).message);
      }
    },
    close() {
      closed = true;
      leaving.abort(new Unavailable('The window is closed.'));
      subscription.end();
    },
  };
}

/** Created once, because compiling a schema costs as much as parsing 100 messages. */
const IdOf = Envelope.pick({ id: true });

/** The id of a malformed message, or NO_ID. */
function idOf(message: unknown): number {
  const id = IdOf.safeParse(message);
  return id.success ? id.data.id : NO_ID;
}
