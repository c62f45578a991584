/**
 * One client's connection to a workstation, independent of the transport: requests in, replies and pushes
 * out. Used by both the web UI's WebSocket and the desktop app's IPC.
 */
import { z } from 'zod';
import { CommandSchema } from '#shared/domain/commands.ts';
import type { Logger } from '../../platform/logging/logger.ts';
import type { Permission } from '#shared/domain/access/permissions.ts';
import type { ClientSession } from '../client-session.ts';
import { Unavailable } from '../workstation-interface.ts';
import type { DesktopParams, DesktopStatus } from '#shared/contract/desktop.ts';
import { Envelope, PROTOCOL_VERSION, Requests } from '#shared/contract/protocol.ts';
import type { Failure, Reply, RequestName, Results } from '#shared/contract/protocol.ts';
import { MAX_CHANGE_BYTES } from '#shared/contract/limits.ts';
import { batchBytes } from '#shared/transfer/import-file.ts';
import { truncateCommand } from './truncate-command.ts';
import { formatIssues } from './format-issues.ts';
import { toFailure } from './failures.ts';
import { fileToSave, previewImport, recordingToSave, type Saver } from './files.ts';
import { chooseWatchedFolder } from './folder.ts';
import { readPage } from './pages.ts';
import { readRecord } from './read-record.ts';
import { readReport } from './reports.ts';
import { searchJobs } from './search.ts';
import { createSubscription, WAIT_AT_BYTES, type StreamPort } from './subscription.ts';
import { type PathChooser, runBackupAction } from './backups.ts';

/** The outgoing side of the connection. */
export type ClientPort = StreamPort &
  Readonly<{
    /** Shows a save dialog. Desktop app only; browsers download over HTTP. */
    save?: Saver;
    choosePath?: PathChooser;
    /** Handles requests to the desktop app from its own window. Never rejects. */
    desktop?: (params: DesktopParams) => Promise<DesktopStatus>;
  }>;

export type ClientConnection = Readonly<{
  /** Handles one untrusted message. Never throws. */
  receive: (message: unknown) => void;
  /** Closes the connection. Nothing is sent afterwards. */
  close: () => void;
}>;

/** Maximum number of pending requests per client. */
const MAX_PENDING = 100;
/** Maximum number of pending import previews per client. Each may hold megabytes. */
const MAX_PLANS = 2;
/** Enough to fetch an image from a peer. Clients poll, so a slow camera must not hold up the others. */
const CAMERA_WAIT_MS = 250;

/** Requests that are handled asynchronously. */
type AsyncRequest = Exclude<RequestName, 'hello' | 'subscribe'>;

/** The request schemas. Oversized commands are truncated first, so that rejecting them is cheap. */
const BoundedRequests = {
  ...Requests,
  execute: Requests.execute.extend({ command: z.preprocess(truncateCommand, CommandSchema) }),
};

/** The reply id for a message without a valid id. */
export const NO_ID = -1;

/** Opens a connection. `build` identifies this build, so that a web UI from another one reloads. */
export function createClientConnection(
  session: ClientSession,
  build: string,
  port: ClientPort,
  log: Logger,
): ClientConnection {
  let closed = false;
  let handshakeDone = false;
  let pending = 0;
  let plans = 0;
  const closing = new AbortController();
  const subscription = createSubscription(port, log);
  let readQueue: Promise<unknown> = Promise.resolve();

  const reply = (message: Reply) => {
    if (!closed) port.send(message);
  };
  const fail = (id: number, code: Failure['code'], message: string) =>
    reply({ id, error: { code, message } });
  const succeed = (id: number, result: Results[RequestName]) => reply({ id, result });

  const failWith = (id: number, error: unknown) => {
    const failure = toFailure(error);
    if (failure.code === 'internal') log.error({ err: error }, 'Client command failed.');
    reply({ id, error: failure });
  };

  /** Looked up for each request, because the app window's user can change. */
  const workstation = (permission: Permission = 'shop.view') => {
    const authorized = session.workstation();
    authorized.require(permission);
    return authorized;
  };

  let { identity } = session.state();
  let isSubscribed = false;
  const unwatchSession = session.watch((state) => {
    const isSame = state.identity?.id === identity?.id && state.identity?.role === identity?.role;
    identity = state.identity;
    if (handshakeDone) port.send({ push: 'session', body: state });
    if (isSame || !isSubscribed) return;
    isSubscribed = false;
    subscription.end();
    if (identity !== null) port.send({ push: 'reset', body: { reason: 'snapshot' } });
  });

  /** Runs a request and replies with its result, unless too many are pending. */
  const runRequest = <R extends AsyncRequest>(id: number, work: () => Promise<Results[R]>) => {
    if (pending >= MAX_PENDING) {
      fail(id, 'unavailable', `More than ${MAX_PENDING} requests are pending on this connection.`);
      return;
    }
    void replyWith(id, work);
  };
  const replyWith = async (id: number, work: () => Promise<Results[RequestName]>) => {
    pending += 1;
    try {
      succeed(id, await work());
    } catch (error) {
      failWith(id, error);
    } finally {
      pending -= 1;
    }
  };

  /** Runs large reads one at a time with back-pressure, because 100 pages or previews take many megabytes. */
  const enqueueRead = <T>(work: () => Promise<T>): Promise<T> => {
    const done = readQueue.then(async () => {
      if (port.unsent() > WAIT_AT_BYTES) await port.drained();
      closing.signal.throwIfAborted();
      return work();
    });
    readQueue = done.catch(() => undefined);
    return done;
  };

  /** Request handlers. Their parameters are already validated. */
  const handlers: {
    readonly [R in AsyncRequest]: (id: number, params: z.output<(typeof Requests)[R]>) => void;
  } = {
    execute: (id, { command, key, operator }) => {
      if (command.type === 'batch' && batchBytes(command.commands) > MAX_CHANGE_BYTES)
        fail(id, 'badRequest', `params.command: must be at most ${MAX_CHANGE_BYTES} bytes`);
      else
        runRequest<'execute'>(id, () =>
          workstation().execute(command, operator === undefined ? { key } : { key, operator }),
        );
    },
    read: (id, params) => runRequest<'read'>(id, () => readRecord(workstation(), params)),
    page: (id, params) => runRequest<'page'>(id, () => enqueueRead(() => readPage(workstation(), params))),
    search: (id, params) =>
      runRequest<'search'>(id, () => enqueueRead(() => searchJobs(workstation(), params))),
    report: (id, query) =>
      runRequest<'report'>(id, () => enqueueRead(() => readReport(workstation(), query, closing.signal))),
    manage: (id, { action, operator }) =>
      runRequest<'manage'>(id, () => workstation().manage(action, operator)),
    session: (id, params) => {
      const { switchUser } = session;
      if (params.action === 'get') succeed(id, { ok: true, session: session.state() });
      else if (switchUser === undefined) fail(id, 'badRequest', 'request: only available in the desktop app');
      else runRequest<'session'>(id, () => switchUser(params));
    },
    access: (id, { action }) => runRequest<'access'>(id, () => session.access(action)),
    lan: (id, { change, listener }) => runRequest<'lan'>(id, () => workstation().lan(change, listener)),
    channels: (id, action) => runRequest<'channels'>(id, () => workstation().manageChannels(action)),
    backup: (id, action) =>
      runRequest<'backup'>(id, () =>
        runBackupAction(workstation('backups.manage').backups, action, port.choosePath),
      ),
    watchFolder: (id, { path }) =>
      runRequest<'watchFolder'>(id, () =>
        chooseWatchedFolder(workstation('settings.manage'), path, port.choosePath),
      ),
    setConnection: (id, { printer, connection, operator }) =>
      runRequest<'setConnection'>(id, () =>
        workstation().printers.setConnection(printer, connection, { operator }),
      ),
    testConnection: (id, { printer, connection }) =>
      runRequest<'testConnection'>(id, () => workstation().printers.test(connection, printer)),
    plug: (id, { printer, operator, ...action }) =>
      runRequest<'plug'>(id, () => workstation().printers.managePlug(printer, action, { operator })),
    control: (id, { printer, operator, ...request }) =>
      runRequest<'control'>(id, () => workstation().printers.control(printer, request, { operator })),
    objects: (id, { printer }) => runRequest<'objects'>(id, () => workstation().printers.objects(printer)),
    temperatures: (id, { printer }) =>
      runRequest<'temperatures'>(id, () =>
        enqueueRead(() => Promise.resolve({ samples: workstation().printers.temperatures(printer) })),
      ),
    record: (id, { printer, ...action }) =>
      runRequest<'record'>(id, () => workstation().printers.record(printer, action)),
    savePrintFile: (id, { print, operator }) =>
      runRequest<'savePrintFile'>(id, () => workstation().printers.savePrintFile(print, { operator })),
    discover: (id) =>
      runRequest<'discover'>(id, async () => ({ printers: await workstation().printers.discover() })),
    camera: (id, { printer, size, known }) =>
      runRequest<'camera'>(id, async () => {
        const { frame, problem } = await workstation().printers.camera(printer, size, CAMERA_WAIT_MS);
        // A client that is behind skips images, so that they do not delay its changes.
        if (frame === null || port.unsent() > WAIT_AT_BYTES / 2) return { frame: null, problem };
        const { jpeg, ...rest } = frame;
        const base64 = frame.id === known ? null : Buffer.from(jpeg).toString('base64');
        return { frame: { ...rest, base64 }, problem };
      }),
    plan: (id, params) => {
      if (plans >= MAX_PLANS) fail(id, 'unavailable', 'Too many import previews are in progress.');
      else
        runRequest<'plan'>(id, () => {
          plans += 1;
          return enqueueRead(() => previewImport(workstation('data.import'), params, closing.signal)).finally(
            () => (plans -= 1),
          );
        });
    },
    save: (id, params) => {
      const { save } = port;
      if (save === undefined) fail(id, 'badRequest', 'request: this client cannot show a save dialog');
      else if (params.kind === 'recording')
        runRequest<'save'>(id, async () => save(await recordingToSave(workstation(), params.printer)));
      else
        runRequest<'save'>(id, () =>
          save(fileToSave(workstation(params.kind === 'file' ? 'files.download' : 'data.export'), params)),
        );
    },
    desktop: (id, params) => {
      const { desktop } = port;
      if (desktop === undefined) fail(id, 'badRequest', 'request: only available in the desktop app');
      else runRequest<'desktop'>(id, () => desktop(params));
    },
  };
  const dispatch = (id: number, request: AsyncRequest, params: unknown) => {
    const parsed = BoundedRequests[request].safeParse(params);
    // TypeScript cannot correlate a request with its parameters across the union.
    if (parsed.success) (handlers[request] as (id: number, params: unknown) => void)(id, parsed.data);
    else fail(id, 'badRequest', formatIssues(parsed.error));
  };

  const handleMessage = (message: unknown) => {
    const envelope = Envelope.safeParse(message);
    if (!envelope.success) {
      fail(idOf(message), 'badRequest', formatIssues(envelope.error));
      return;
    }
    const { id, request, params } = envelope.data;
    if (request === 'hello') {
      const hello = Requests.hello.safeParse(params);
      if (!hello.success) {
        fail(id, 'badRequest', formatIssues(hello.error));
        return;
      }
      handshakeDone = hello.data.protocol === PROTOCOL_VERSION;
      succeed(id, { protocol: PROTOCOL_VERSION, build, session: session.state() });
      return;
    }
    if (!handshakeDone) {
      fail(id, 'badRequest', `request: must be hello with protocol ${PROTOCOL_VERSION} first`);
      return;
    }
    if (request !== 'subscribe') {
      dispatch(id, request, params);
      return;
    }
    const subscribe = Requests.subscribe.safeParse(params);
    if (!subscribe.success) {
      fail(id, 'badRequest', formatIssues(subscribe.error));
      return;
    }
    subscription.restart(workstation());
    isSubscribed = true;
    succeed(id, {});
  };

  return {
    receive(message) {
      if (closed) return;
      try {
        handleMessage(message);
      } catch (error) {
        failWith(idOf(message), error);
      }
    },
    close() {
      closed = true;
      unwatchSession();
      closing.abort(new Unavailable('The window is closed.'));
      subscription.end();
    },
  };
}

/** Created once, because compiling a schema costs as much as parsing 100 messages. */
const IdSchema = Envelope.pick({ id: true });

/** The id of a malformed message, or NO_ID. */
function idOf(message: unknown): number {
  const id = IdSchema.safeParse(message);
  return id.success ? id.data.id : NO_ID;
}
