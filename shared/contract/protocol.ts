/**
 * The typed requests and pushes between a workstation and its clients. The web UI uses them over a WebSocket
 * and the desktop app over IPC.
 *
 * A client sends `{id, request, params}` and receives `{id, result}` or `{id, error}`; the workstation pushes
 * `{push, body}`. `subscribe` is followed by `state` chunks (the last has `done`), then by `changes` whose
 * `from` equals the previous `to`. After a gap, a `reset` or a lost connection, the client must resubscribe.
 * Long requests (files, batches) are split up by `chunking.ts`.
 */
import { z } from 'zod';
import type { PackedAgenda, PackedForecast, TimedEstimate } from '../dispatch/answers.ts';
import type { NextSteps } from '../attention/plan.ts';
import type { Permission } from '../domain/access/permissions.ts';
import { CommandSchema } from '../domain/commands.ts';
import {
  ARCHIVES,
  type ArchiveName,
  type Archived,
  type Change,
  type Entities,
  type TableName,
  PUBLIC_TABLES,
} from '../domain/model.ts';
import type { OrderFiles } from '../domain/orders/old-files.ts';
import { FolderPath } from '../domain/folder/schema.ts';
import { ORDER_STATES } from '../domain/orders/schema.ts';
import { Id, line } from '../domain/text.ts';
import type { CommandResult } from '../domain/results.ts';
import {
  AccessAction,
  type AccessResult,
  SessionParams,
  type SessionResult,
  type SessionState,
} from './access.ts';
import type { PageActionId } from './actions.ts';
import { BackupAction, type BackupResult } from './backups.ts';
import { DesktopParams, type DesktopStatus } from './desktop.ts';
import { type ImportPreview, PlanParams, type SaveResult, SaveParams } from './import-export.ts';
import type { RecentUse } from '../domain/buying/recent-use.ts';
import type { PrinterJournal, SpoolLedger } from './journal.ts';
import type { Health } from './health.ts';
import { type CameraReply, CameraSize } from './camera.ts';
import { MAX_COSTED_ORDERS, type MissingPlates, type OrderCost } from './orders.ts';
import type { OwnWork } from './own-work.ts';
import type { PrinterStatus } from './printer-status.ts';
import { ProfitQuery, type ProfitReport } from './profit.ts';
import { type Report, ReportQuery } from './reports.ts';
import { connectionRequest, returns } from './request-row.ts';
import { SERVICE_REQUESTS } from './requests.ts';

/** Incremented on incompatible protocol changes. */
export const PROTOCOL_VERSION = 1;

/** Maximum number of records in an archive page. */
export const MAX_PAGE = 200;

/** Maximum query length. No searchable job field is longer. */
export const MAX_SEARCH = 1_024;

/** One page of a list, newest first. */
export type PageOf<R> = Readonly<{
  records: readonly R[];
  /** The `before` value for the next page, or null on the last page. */
  next: number | null;
  /** Total number of records. */
  length: number;
}>;
export type Page<A extends ArchiveName = ArchiveName> = PageOf<Archived[A]>;

const SearchParams = z.object({
  text: z.string().max(MAX_SEARCH),
  before: z.int().nonnegative().nullable(),
  limit: z.int().min(1).max(MAX_PAGE),
});

/** The operator's name, if one is selected. */
export const OperatorParams = z.object({ operator: line(80).optional() });

function permissionToSave({ kind }: z.output<typeof SaveParams>): Permission {
  if (kind === 'recording') return 'settings.manage';
  return ['file', 'attachment', 'plate'].includes(kind) ? 'files.download' : 'data.export';
}

/** The requests that `electron/api/clients/connection.ts` answers itself. It passes the others on to the services. */
export const CONNECTION_REQUESTS = {
  /** First request on a connection. */
  hello: connectionRequest({
    params: z.object({ protocol: z.number() }),
    result: returns<Readonly<{ protocol: number; build: string; session: SessionState }>>(),
    permission: 'none',
  }),
  /**
   * Starts the state stream from scratch, replacing any earlier subscription on this connection. A submitter's state has
   * only the settings and their account, however much they have sent, and their other records come as they change.
   */
  subscribe: connectionRequest({
    params: z.object({}),
    result: returns<Readonly<Record<string, never>>>(),
    permission: 'own.view',
  }),
  /**
   * Executes a command. Reusing `key` within a day returns the original result, on any workstation. Refusals
   * are results; `unavailable` and `unknownOutcome` are errors.
   */
  execute: connectionRequest({
    params: z.object({
      // The same restriction as in REST: an ill-formed string could not be forwarded to the leader.
      key: z.string().regex(/^[\x20-\x7e]{8,64}$/, 'must be 8 to 64 printable ASCII characters'),
      command: CommandSchema,
      ...OperatorParams.shape,
    }),
    result: returns<CommandResult>(),
    // Each command needs a permission of its own as well.
    permission: 'own.view',
  }),
  /**
   * Reads one record. A `linearizable` read reflects every write acknowledged before it; a `local` read may
   * be stale. The result's `index` is the applied index at the time of the read. It may be archived.
   */
  read: connectionRequest({
    params: z.object({
      table: z.enum(PUBLIC_TABLES),
      id: Id,
      consistency: z.enum(['linearizable', 'local']).default('linearizable'),
    }),
    result: returns<Readonly<{ index: number; record: Entities[TableName] | null }>>(),
    permission: 'own.view',
  }),
  /** Returns what a submitter's page shows. It is not pushed, so refetch on `changes`. */
  ownWork: connectionRequest({
    params: z.object({}),
    result: returns<OwnWork>(),
    permission: 'own.view',
    isLarge: true,
  }),
  /**
   * Returns the forecast, with every change that has been pushed, or null if it has failed. `packed` is null if `known` is
   * its id. It is not pushed, so refetch on `changes`. With `recent`, a long queue's may lack the last 30 s.
   */
  forecast: connectionRequest({
    params: z.object({ known: z.string().max(64).optional(), recent: z.boolean().optional() }),
    result: returns<Readonly<{ id: string; packed: PackedForecast | null }> | null>(),
    permission: 'shop.view',
  }),
  /** The same for the next steps, which never wait for the forecast. */
  agenda: connectionRequest({
    params: z.object({ known: z.string().max(64).optional() }),
    result: returns<Readonly<{
      id: string;
      packed: (Pick<NextSteps, 'stock'> & Readonly<{ agenda: PackedAgenda }>) | null;
    }> | null>(),
    permission: 'shop.view',
  }),
  /** Estimates an `order.create` or `order.edit` without saving it. Null if the forecast has failed. */
  estimate: connectionRequest({
    params: z.object({ command: CommandSchema }),
    result: returns<TimedEstimate | null>(),
    permission: 'jobs.manage',
    isLarge: true,
  }),
  /** Returns the costs of those of the orders that exist, live or archived. They are not pushed, so refetch on `changes`. */
  orderCosts: connectionRequest({
    params: z.object({ ids: z.array(Id).max(MAX_COSTED_ORDERS) }),
    result: returns<readonly OrderCost[]>(),
    permission: 'shop.view',
    isLarge: true,
  }),
  /** Returns what `settings.deleteOrderFiles` would delete, if it were repeated until nothing is left. */
  orderFiles: connectionRequest({
    params: z.object({ before: z.int().nonnegative() }),
    result: returns<OrderFiles>(),
    permission: 'settings.manage',
    isLarge: true,
  }),
  /** Returns the plates that would make an open order finish sooner, if any would. */
  plateAdvice: connectionRequest({
    params: z.object({ id: Id }),
    result: returns<MissingPlates | null>(),
    permission: 'shop.view',
  }),
  /**
   * Pages through an archive, newest first, from just before position `before` (null for the end). Archive
   * appends are not pushed, so a client showing the latest page should refetch on `changes`. A page of large
   * records may hold fewer than `limit`; check `next` for more.
   */
  page: connectionRequest({
    params: z.object({
      archive: z.enum(ARCHIVES),
      before: z.int().nonnegative().nullable(),
      limit: z.int().min(1).max(MAX_PAGE),
    }),
    result: returns<Page>(),
    permission: 'shop.view',
    isLarge: true,
  }),
  /**
   * Searches archived jobs for `text`, newest first, from just before position `before` (null for the end).
   * Stops after `limit` matches or a short time budget; `next` is the position to resume from.
   */
  search: connectionRequest({
    params: SearchParams.extend({
      status: z.enum(['Done', 'Cancelled']).nullable(),
      /** Restricts the search to the jobs of one part, including those of parts that were merged into it. */
      part: Id.optional(),
      /** Completion time range: `from` inclusive, `to` exclusive. */
      from: z.number().nullable(),
      to: z.number().nullable(),
    }),
    result: returns<Page<'jobs'>>(),
    permission: 'shop.view',
    isLarge: true,
  }),
  /** Like `search`, for archived orders. The order whose external id is `text` comes first, and may come again. */
  searchOrders: connectionRequest({
    params: SearchParams.extend({ state: z.enum(ORDER_STATES).nullable() }),
    result: returns<Page<'orders'>>(),
    permission: 'shop.view',
    isLarge: true,
  }),
  /** Returns a spool's ledger, or null if there is no such spool. It is not pushed, so refetch on `changes`. */
  ledger: connectionRequest({
    params: z.object({ id: Id }),
    result: returns<SpoolLedger | null>(),
    permission: 'shop.view',
    isLarge: true,
  }),
  /** The same for a printer's journal, or its newest `limit` lines. */
  journal: connectionRequest({
    params: z.object({ id: Id, limit: z.int().min(1).optional() }),
    result: returns<PrinterJournal | null>(),
    permission: 'shop.view',
    isLarge: true,
  }),
  /** The use per week of each filament and bought part. It reads the archives. */
  recentUse: connectionRequest({
    params: z.object({}),
    result: returns<RecentUse>(),
    permission: 'shop.view',
    isLarge: true,
  }),
  /** Builds a report from the local state. Can take seconds in a large shop. */
  report: connectionRequest({
    params: ReportQuery,
    result: returns<Report>(),
    permission: 'shop.view',
    isLarge: true,
  }),
  profit: connectionRequest({
    params: ProfitQuery,
    result: returns<ProfitReport>(),
    permission: 'shop.view',
    isLarge: true,
  }),
  /** Returns who is signed in, or switches the app window's user. Later changes are pushed. */
  session: connectionRequest({
    params: SessionParams,
    result: returns<SessionResult>(),
    permission: 'none',
  }),
  /** Manages people and API tokens. Refusals are results. */
  access: connectionRequest({
    params: z.object({ action: AccessAction }),
    result: returns<AccessResult>(),
    // The session checks the caller, because people may change their own password with `account.edit`.
    permission: 'none',
  }),
  /** Detects a file's format and previews its import. Changes nothing. */
  plan: connectionRequest({
    params: PlanParams,
    result: returns<ImportPreview>(),
    permission: 'data.import',
    isLarge: true,
  }),
  /** Exports to a file chosen in a save dialog. Desktop app only. */
  save: connectionRequest({
    params: SaveParams,
    result: returns<SaveResult>(),
    permission: permissionToSave,
  }),
  /** Reads or changes local app settings. Desktop app only. */
  desktop: connectionRequest({
    params: DesktopParams,
    result: returns<DesktopStatus>(),
    permission: 'none',
  }),
  /** Manages this workstation's backups. Refusals are results. Can take minutes. */
  backup: connectionRequest({
    params: BackupAction,
    result: returns<BackupResult>(),
    permission: 'backups.manage',
  }),
  /** Chooses this workstation's watched folder. The desktop app ignores `path`, and shows a dialog. Can take minutes. */
  watchFolder: connectionRequest({
    params: z.object({ path: FolderPath.optional() }),
    result: returns<CommandResult>(),
    permission: 'settings.manage',
  }),
  /** Returns the latest camera image, without waiting for a camera that is still connecting. */
  camera: connectionRequest({
    params: z.object({
      printer: Id,
      size: CameraSize.default('small'),
      known: z.string().max(200).optional(),
    }),
    result: returns<CameraReply>(),
    permission: 'shop.view',
  }),
};

export const Requests = { ...CONNECTION_REQUESTS, ...SERVICE_REQUESTS };
export type RequestName = keyof typeof Requests;
/** Request parameters as the client sends them. */
export type Params<R extends RequestName> = z.input<(typeof Requests)[R]['params']> &
  z.input<typeof OperatorParams>;
/** Request parameters after validation. */
export type ValidParams<R extends RequestName> = z.output<(typeof Requests)[R]['params']>;

export type Results = { [R in RequestName]: Required<(typeof Requests)[R]['result']>['type'] };

/** Request errors. Refusals are not errors. */
export type ErrorCode =
  /** Validation failed; `message` has the details. */
  | 'badRequest'
  /** Nobody is signed in. */
  | 'unauthorized'
  /** The role lacks `permission`. */
  | 'forbidden'
  /** Definitely not applied. */
  | 'unavailable'
  /** May have been applied. Retry with the same key to find out. */
  | 'unknownOutcome'
  | 'internal';
export type Failure = Readonly<{ code: ErrorCode; message: string; permission?: Permission }>;

export type Pushes = {
  /** A chunk of the state at `index`. The first has `first` set and the last `done`. */
  state: Readonly<{ index: number; first: boolean; done: boolean; rows: readonly Change[] }>;
  /** All changes after index `from`, up to and including `to`. */
  changes: Readonly<{ from: number; to: number; changes: readonly Change[] }>;
  /** The stream was interrupted and the client must resubscribe. */
  reset: Readonly<{ reason: 'behind' | 'snapshot' }>;
  health: Health;
  /**
   * Printer statuses, after the state: first all of them (if any), then those that changed. A slow client skips
   * intermediate values.
   */
  printers: Readonly<{ statuses: readonly PrinterStatus[]; removed: readonly string[] }>;
  /** The session changed. Locking ends the subscription, and a different user or role resets it. */
  session: SessionState;
  /** The desktop app's menu or tray triggered a page action. */
  action: Readonly<{ id: PageActionId }>;
  /** The desktop app asks the page to navigate to this route. */
  go: Readonly<{ address: string }>;
};
type PushName = keyof Pushes;
export type Push = { [P in PushName]: Readonly<{ push: P; body: Pushes[P] }> }[PushName];

/** A request whose parameters have not been validated yet. */
export const Envelope = z.object({
  id: z.int().nonnegative(),
  request: z.enum(Object.keys(Requests) as RequestName[]),
  params: z.unknown(),
});

export type Reply<R extends RequestName = RequestName> =
  Readonly<{ id: number; result: Results[R] }> | Readonly<{ id: number; error: Failure }>;
