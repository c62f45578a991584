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
import { FolderPath } from '../domain/folder/schema.ts';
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
import type { Health } from './health.ts';
import { LanChange, LanListener, type LanResult } from './lan.ts';
import { MembershipAction, type MembershipResult } from './membership.ts';
import {
  ConnectionInput,
  type ConnectionTest,
  ControlRequest,
  type ControlResult,
  type ObjectsResult,
  type TemperatureSample,
} from './printer-control.ts';
import { type CameraReply, CameraSize } from './camera.ts';
import { PlugAction, type PlugResult } from './plugs.ts';
import type { SavedPrintFile } from './print-files.ts';
import type { DiscoveredPrinter } from './printer-discovery.ts';
import type { PrinterStatus } from './printer-status.ts';
import { RecordingAction, type RecordingResult } from './recordings.ts';
import { type Report, ReportQuery } from './reports.ts';
import { ChannelAction, type ChannelResult } from './channels.ts';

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

/** The schema of a request's parameters, paired with the type of its result. `_result` exists only as a type. */
type RequestDefinition<P, R> = P & Readonly<{ _result: R }>;

const request = <P extends z.ZodType>(params: P) => ({
  returns: <R>() => params as RequestDefinition<P, R>,
});

export const Requests = {
  /** First request on a connection. */
  hello: request(z.object({ protocol: z.number() })).returns<
    Readonly<{ protocol: number; build: string; session: SessionState }>
  >(),
  /** Starts the state stream from scratch, replacing any earlier subscription on this connection. */
  subscribe: request(z.object({})).returns<Readonly<Record<string, never>>>(),
  /**
   * Executes a command. Reusing `key` within a day returns the original result, on any workstation. Refusals
   * are results; `unavailable` and `unknownOutcome` are errors.
   */
  execute: request(
    z.object({
      // The same restriction as in REST: an ill-formed string could not be forwarded to the leader.
      key: z.string().regex(/^[\x20-\x7e]{8,64}$/, 'must be 8 to 64 printable ASCII characters'),
      command: CommandSchema,
      /** The operator's name, if one is selected. */
      operator: line(80).optional(),
    }),
  ).returns<CommandResult>(),
  /**
   * Reads one record. A `linearizable` read reflects every write acknowledged before it; a `local` read may
   * be stale. The result's `index` is the applied index at the time of the read. A job or print may be archived.
   */
  read: request(
    z.object({
      table: z.enum(PUBLIC_TABLES),
      id: Id,
      consistency: z.enum(['linearizable', 'local']).default('linearizable'),
    }),
  ).returns<Readonly<{ index: number; record: Entities[TableName] | null }>>(),
  /**
   * Pages through an archive, newest first, from just before position `before` (null for the end). Archive
   * appends are not pushed, so a client showing the latest page should refetch on `changes`. A page of large
   * records may hold fewer than `limit`; check `next` for more.
   */
  page: request(
    z.object({
      archive: z.enum(ARCHIVES),
      before: z.int().nonnegative().nullable(),
      limit: z.int().min(1).max(MAX_PAGE),
    }),
  ).returns<Page>(),
  /**
   * Searches archived jobs for `text`, newest first, from just before position `before` (null for the end).
   * Stops after `limit` matches or a short time budget; `next` is the position to resume from.
   */
  search: request(
    z.object({
      text: z.string().max(MAX_SEARCH),
      status: z.enum(['Done', 'Cancelled']).nullable(),
      /** Restricts the search to the jobs of one library file. */
      fileId: Id.optional(),
      /** Completion time range: `from` inclusive, `to` exclusive. */
      from: z.number().nullable(),
      to: z.number().nullable(),
      before: z.int().nonnegative().nullable(),
      limit: z.int().min(1).max(MAX_PAGE),
    }),
  ).returns<Page<'jobs'>>(),
  /** Builds a report from the local state. Can take seconds in a large shop. */
  report: request(ReportQuery).returns<Report>(),
  /** Changes membership or joins a shop. Refusals are results. */
  manage: request(
    z.object({ action: MembershipAction, operator: line(80).optional() }),
  ).returns<MembershipResult>(),
  /** Returns who is signed in, or switches the app window's user. Later changes are pushed. */
  session: request(SessionParams).returns<SessionResult>(),
  /** Manages people and API tokens. Refusals are results. */
  access: request(z.object({ action: AccessAction })).returns<AccessResult>(),
  /** Detects a file's format and previews its import. Changes nothing. */
  plan: request(PlanParams).returns<ImportPreview>(),
  /** Exports to a file chosen in a save dialog. Desktop app only. */
  save: request(SaveParams).returns<SaveResult>(),
  /** Reads or changes local app settings. Desktop app only. */
  desktop: request(DesktopParams).returns<DesktopStatus>(),
  /** Reads or changes this workstation's LAN access. Failures to listen are results. */
  lan: request(
    z.object({ change: LanChange.optional(), listener: LanListener.optional() }),
  ).returns<LanResult>(),
  /** Manages this workstation's backups. Refusals are results. Can take minutes. */
  backup: request(BackupAction).returns<BackupResult>(),
  /** Manages notification channels. It is not a command, because it may carry a secret. */
  channels: request(ChannelAction).returns<ChannelResult>(),
  /** Chooses this workstation's watched folder. The desktop app ignores `path`, and shows a dialog. Can take minutes. */
  watchFolder: request(z.object({ path: FolderPath.optional() })).returns<CommandResult>(),
  /** Saves or removes a printer's connection. It is not a command, because it carries a secret. */
  setConnection: request(
    z.object({
      printer: Id,
      connection: ConnectionInput.nullable(),
      operator: line(80).optional(),
    }),
  ).returns<CommandResult>(),
  /** Tries a connection. With `printer` and no secret, it uses the stored key if the address is unchanged. */
  testConnection: request(
    z.object({ printer: Id.optional(), connection: ConnectionInput }),
  ).returns<ConnectionTest>(),
  /** Tests, saves or removes a printer's plug. It is not a command, because it may carry a password. */
  plug: request(
    PlugAction.and(z.object({ printer: Id, operator: line(80).optional() })),
  ).returns<PlugResult>(),
  /** Sends a control, such as pause, to a printer. Needs no majority. */
  control: request(
    ControlRequest.and(z.object({ printer: Id, operator: line(80).optional() })),
  ).returns<ControlResult>(),
  /** Returns the objects of a printer's current print. */
  objects: request(z.object({ printer: Id })).returns<ObjectsResult>(),
  /** Returns a printer's recent temperatures, oldest first. */
  temperatures: request(z.object({ printer: Id })).returns<
    Readonly<{ samples: readonly TemperatureSample[] }>
  >(),
  /** Starts, stops or looks up a recording of a printer's traffic. `save` saves it. */
  record: request(RecordingAction.and(z.object({ printer: Id }))).returns<RecordingResult>(),
  /** Copies an outside print's file from its printer into the library. */
  savePrintFile: request(z.object({ print: Id, operator: line(80).optional() })).returns<SavedPrintFile>(),
  /** Starts or extends a search for printers, and returns those found so far. */
  discover: request(z.object({})).returns<Readonly<{ printers: readonly DiscoveredPrinter[] }>>(),
  /** Returns the latest camera image, without waiting for a camera that is still connecting. */
  camera: request(
    z.object({ printer: Id, size: CameraSize.default('small'), known: z.string().max(200).optional() }),
  ).returns<CameraReply>(),
} as const;
export type RequestName = keyof typeof Requests;
/** Request parameters as the client sends them. */
export type Params<R extends RequestName> = z.input<(typeof Requests)[R]>;

export type Results = { [R in RequestName]: (typeof Requests)[R]['_result'] };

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
