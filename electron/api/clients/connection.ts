/**
 * One client's connection to a workstation, independent of the transport: requests in, replies and pushes
 * out. Used by both the web UI's WebSocket and the desktop app's IPC.
 */
import { liveOrArchived } from '#shared/domain/state/archives.ts';
import { z } from 'zod';
import { CommandSchema } from '#shared/domain/commands.ts';
import type { Logger } from '../../platform/logging/logger.ts';
import type { Permission } from '#shared/domain/access/permissions.ts';
import type { ClientSession } from '../client-session.ts';
import type { AuthorizedWorkstation } from '../authorize.ts';
import type { SharedForecast } from '../forecasts-interface.ts';
import { Unavailable, type Workstation } from '../workstation-interface.ts';
import type { DesktopParams, DesktopStatus } from '#shared/contract/desktop.ts';
import {
  type CONNECTION_REQUESTS,
  Envelope,
  type Failure,
  OperatorParams,
  PROTOCOL_VERSION,
  type Reply,
  type RequestName,
  Requests,
  type Results,
  type ValidParams,
} from '#shared/contract/protocol.ts';
import type { SERVICE_REQUESTS } from '#shared/contract/requests.ts';
import { MAX_CHANGE_BYTES } from '#shared/contract/limits.ts';
import { packAgenda, type PackedForecast, packForecast } from '#shared/dispatch/answers.ts';
import { commandBytes } from '#shared/transfer/import-file.ts';
import { truncateCommand } from './truncate-command.ts';
import { formatIssues } from './format-issues.ts';
import { toFailure } from './failures.ts';
import { fileToSave, previewImport, recordingToSave, type Saver } from './files.ts';
import { chooseWatchedFolder } from './folder.ts';
import { readOrderCosts } from './order-costs.ts';
import { readOrderFiles } from './order-files.ts';
import { readPage } from './pages.ts';
import { readProfit, readReport } from './reports.ts';
import { readRecentUse } from './recent-use.ts';
import { searchJobs, searchOrders } from './search.ts';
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

type ConnectionRows = typeof CONNECTION_REQUESTS;

/** The reply to a request that needs no waiting, or else the work that gives its result. */
type Outcome<Result, Access> =
  Readonly<{ result: Result } | { error: Failure }> | ((workstation: Access) => Promise<Result>);

/** The parameters are valid. Work is given the workstation once the permission in its row has been checked. */
type Handlers = {
  readonly [R in keyof ConnectionRows]: (
    params: ValidParams<R>,
  ) => Outcome<Results[R], 'none' extends ConnectionRows[R]['permission'] ? null : AuthorizedWorkstation>;
};

/** Oversized commands are truncated first, so that rejecting them is cheap. */
const BOUNDED = { command: z.preprocess(truncateCommand, CommandSchema) };

const withOperator = (params: z.ZodType) =>
  params instanceof z.ZodObject ? params.extend(OperatorParams.shape) : params.and(OperatorParams);

/** The schemas of the parameters as they are sent. */
const SCHEMAS = Object.fromEntries(
  Object.entries(Requests).map(([name, row]): [string, z.ZodType] => {
    if (name === 'execute' || name === 'estimate')
      return [name, z.object({ ...Requests[name].params.shape, ...BOUNDED })];
    return [name, 'takesOperator' in row ? withOperator(row.params) : row.params];
  }),
) as Record<RequestName, z.ZodType>;

const badRequest = (message: string) => ({ error: { code: 'badRequest', message } }) as const;
const unavailable = (message: string) => ({ error: { code: 'unavailable', message } }) as const;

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
  const pending: RequestName[] = [];
  const closing = new AbortController();
  const subscription = createSubscription(port, log);
  let readQueue: Promise<unknown> = Promise.resolve();

  const reply = (message: Reply) => {
    if (!closed) port.send(message);
  };
  const failWith = (id: number, error: unknown) => {
    const failure = toFailure(error);
    if (failure.code === 'internal') log.error({ err: error }, 'Client command failed.');
    reply({ id, error: failure });
  };

  /** Looked up for each request, because the app window's user can change. */
  const requirePermission = (permission: Permission) => {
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

  const handlers: Handlers = {
    hello({ protocol }) {
      handshakeDone = protocol === PROTOCOL_VERSION;
      return { result: { protocol: PROTOCOL_VERSION, build, session: session.state() } };
    },
    subscribe() {
      subscription.restart(requirePermission(Requests.subscribe.permission));
      isSubscribed = true;
      return { result: {} };
    },
    execute: ({ command, key, operator }) =>
      commandBytes(command) > MAX_CHANGE_BYTES
        ? badRequest(`params.command: must be at most ${MAX_CHANGE_BYTES} bytes`)
        : (workstation) => workstation.execute(command, { key, operator }),
    read: (params) => (workstation) => readRecord(workstation, params),
    ownWork: () => (workstation) => workstation.ownWork(),
    // Only the reply waits in line, so that a slow forecast holds up no other read.
    forecast: (params) => async (workstation) => {
      const forecast = await (params.recent
        ? workstation.forecasts.recent([])
        : workstation.forecasts.forecast());
      return enqueueRead(() => {
        workstation.require('shop.view');
        return Promise.resolve(forecast && toReply(forecast, params.known));
      });
    },
    agenda: (params) => async (workstation) => {
      const steps = await workstation.forecasts.agenda();
      workstation.require('shop.view');
      if (steps === null) return null;
      const { id, agenda, stock } = steps;
      return { id, packed: id === params.known ? null : { agenda: packAgenda(agenda), stock } };
    },
    estimate: ({ command }) =>
      command.type === 'order.create' || command.type === 'order.edit'
        ? (workstation) => workstation.forecasts.estimate(command, workstation.principal)
        : badRequest('params.command: must create or edit an order'),
    orderCosts: (params) => (workstation) => readOrderCosts(workstation, params.ids, closing.signal),
    orderFiles: (params) => (workstation) => readOrderFiles(workstation, params.before, closing.signal),
    plateAdvice: (params) => (workstation) => workstation.forecasts.advice(params.id),
    page: (params) => (workstation) => readPage(workstation, params),
    search: (params) => (workstation) => searchJobs(workstation, params),
    searchOrders: (params) => (workstation) => searchOrders(workstation, params),
    ledger: (params) => (workstation) => Promise.resolve(workstation.ledger(params.id)),
    journal: (params) => (workstation) => Promise.resolve(workstation.journal(params.id, params.limit)),
    profit: (query) => (workstation) => readProfit(workstation, query, closing.signal),
    recentUse: () => (workstation) => readRecentUse(workstation, closing.signal),
    report: (query) => (workstation) => readReport(workstation, query, closing.signal),
    session(params) {
      const { switchUser } = session;
      if (params.action === 'get') return { result: { ok: true, session: session.state() } };
      return switchUser ? () => switchUser(params) : badRequest('request: only available in the desktop app');
    },
    access: (params) => () => session.access(params.action),
    backup: (action) => (workstation) => runBackupAction(workstation.backups, action, port.choosePath),
    watchFolder: (params) => (workstation) => chooseWatchedFolder(workstation, params.path, port.choosePath),
    camera: (params) => (workstation) => readCamera(workstation, params, port),
    plan: (params) =>
      pending.filter((request) => request === 'plan').length >= MAX_PLANS
        ? unavailable('Too many import previews are in progress.')
        : (workstation) => previewImport(workstation, params, closing.signal),
    save(params) {
      const { save } = port;
      if (save === undefined) return badRequest('request: this client cannot show a save dialog');
      return async (workstation) =>
        save(
          params.kind === 'recording'
            ? await recordingToSave(workstation, params.printer)
            : fileToSave(workstation, params),
        );
    },
    desktop(params) {
      const { desktop } = port;
      return desktop ? () => desktop(params) : badRequest('request: only available in the desktop app');
    },
  };

  /** Runs a request's work and replies with its result. */
  const run = async (id: number, request: RequestName, work: () => Promise<Results[RequestName]>) => {
    pending.push(request);
    try {
      reply({ id, result: await (Requests[request].isLarge ? enqueueRead(work) : work()) });
    } catch (error) {
      failWith(id, error);
    } finally {
      pending.splice(pending.indexOf(request), 1);
    }
  };

  /** Returns the reply to a request, or null if it follows once the work is done. */
  const dispatch = ({ id, request, params: sent }: z.output<typeof Envelope>) => {
    if (!handshakeDone && request !== 'hello')
      return badRequest(`request: must be hello with protocol ${PROTOCOL_VERSION} first`);
    const parsed = SCHEMAS[request].safeParse(sent);
    if (!parsed.success) return badRequest(formatIssues(parsed.error));
    // TypeScript cannot correlate a request with its parameters across the union.
    const params = parsed.data as never;
    const outcome =
      request in handlers
        ? handlers[request as keyof Handlers](params)
        : toService(request, params, closing.signal);
    if (typeof outcome !== 'function') return outcome;
    if (pending.length >= MAX_PENDING)
      return unavailable(`More than ${MAX_PENDING} requests are pending on this connection.`);
    const { permission } = Requests[request];
    const needed = typeof permission === 'function' ? permission(params) : permission;
    void run(id, request, () => outcome((needed === 'none' ? null : requirePermission(needed)) as never));
    return null;
  };

  const handleMessage = (message: unknown) => {
    const envelope = Envelope.safeParse(message);
    const answer = envelope.success ? dispatch(envelope.data) : badRequest(formatIssues(envelope.error));
    if (answer !== null) reply({ id: idOf(message), ...answer });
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

/** Every window gets the same forecast, so it is packed once. */
const packed = new WeakMap<SharedForecast, PackedForecast>();

function toReply(forecast: SharedForecast, known: string | undefined): Results['forecast'] {
  const { id } = forecast;
  if (id === known) return { id, packed: null };
  if (!packed.has(forecast)) packed.set(forecast, packForecast(forecast));
  return { id, packed: packed.get(forecast) ?? null };
}

/** The work for a request that a service answers. */
function toService(
  request: RequestName,
  { operator, ...params }: z.output<typeof OperatorParams>,
  signal: AbortSignal,
) {
  return (workstation: Workstation) =>
    workstation.request(request as keyof typeof SERVICE_REQUESTS, params, { operator }, signal);
}

/** Rejects with Unavailable if a linearizable read is not possible. */
async function readRecord(workstation: Workstation, { table, id, consistency }: ValidParams<'read'>) {
  if (consistency === 'linearizable') await workstation.barrier();
  const { shop, appliedIndex } = workstation;
  return { index: appliedIndex, record: liveOrArchived(shop, table, id) ?? null };
}

async function readCamera(
  workstation: Workstation,
  { printer, size, known }: ValidParams<'camera'>,
  port: StreamPort,
) {
  const { frame, problem } = await workstation.request('cameraView', {
    printer,
    size,
    waitMs: CAMERA_WAIT_MS,
  });
  // A client that is behind skips images, so that they do not delay its changes.
  if (frame === null || port.unsent() > WAIT_AT_BYTES / 2) return { frame: null, problem };
  const { bytes, ...rest } = frame;
  const base64 = frame.id === known ? null : Buffer.from(bytes).toString('base64');
  return { frame: { ...rest, base64 }, problem };
}

/** Created once, because compiling a schema costs as much as parsing 100 messages. */
const IdSchema = Envelope.pick({ id: true });

/** The id of a malformed message, or NO_ID. */
function idOf(message: unknown): number {
  const id = IdSchema.safeParse(message);
  return id.success ? id.data.id : NO_ID;
}
