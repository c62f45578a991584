/** What the row of a request declares. The rows are in `requests.ts` and `protocol.ts`. */
import type { z } from 'zod';
import type { Permission } from '../domain/access/permissions.ts';
import type { Refusal } from '../domain/results.ts';
import type { Translator } from '../i18n/translator.ts';
import { formatLanError, type LanError } from './lan.ts';
import { formatLibraryError, type LibraryErrorCode } from './library.ts';
import { formatPrinterProblem } from './printer-messages.ts';
import type { PrinterProblem } from './printer-status.ts';
import { formatRefusal } from './refusal-messages.ts';

/** Carries the type of a request's result. `type` is never set. */
type Returns<R> = Readonly<{ type?: R }>;
export const returns = <R>(): Returns<R> => ({});

type Row<S extends z.ZodType, R> = Readonly<{
  params: S;
  result: Returns<R>;
  /** Large requests take turns, and wait while the client is behind with reading. */
  isLarge?: true;
}>;

/** A request that a service answers. `authorize` checks `permission`, `overLan` and `confirmAdmin`, in that order. */
export type ServiceRow<S extends z.ZodType, R> = Row<S, R> &
  Readonly<{
    permission: Permission;
    /** The result for a client on the LAN, if the request may only be made at the workstation. */
    overLan?: NoInfer<R>;
    /** Whether the app window must first confirm, with a majority, that the shop has no people who could sign in. */
    confirmAdmin?: (params: z.output<S>) => boolean;
    /** Whether a client may name an `operator` for the activity log. */
    takesOperator?: true;
    /** Adds the request's REST routes. */
    routes?: (add: <Body>(route: Route<z.output<S>, R, Body>) => void) => void;
  }>;

/** A request that the client's connection answers, because it depends on the client or only reads the local state. */
type ConnectionRow<S extends z.ZodType, R, P> = Row<S, R> &
  Readonly<{
    /** `none` needs no credential, and its handler is given no workstation. */
    permission: P;
  }>;

type PermissionOf<S> = (params: z.output<S>) => Permission;

export const serviceRequest = <S extends z.ZodType, R>(row: ServiceRow<S, R>) => row;

/** The row's type keeps its exact permission, so that the compiler knows which handlers have no workstation. */
export const connectionRequest = <S extends z.ZodType, R, P extends Permission | 'none' | PermissionOf<S>>(
  row: ConnectionRow<S, R, P>,
) => row;

/** A REST route, and its entry in the OpenAPI document. It needs the permission of its row. */
export type Route<Params, R, Body> = Readonly<{
  method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  /** The whole path. Its only parameter can be `:id`. */
  path: string;
  summary: string;
  description?: string;
  /** The record that `:id` names. If it does not exist, the response is a 404 and the request is not made. */
  requires?: 'printer' | 'print';
  body?: z.ZodType<Body>;
  /** Whether a missing body counts as `{}`. */
  allowsEmptyBody?: true;
  /** Whether the route accepts `?consistency`, like other reads, although it never waits. */
  isLocalRead?: true;
  /** A test changes nothing, so it takes no operator. Its result is the body of a 200, even if it is `Failed`. */
  isTest?: true;
  /** Whether it answers 201. */
  creates?: true;
  toParams: (id: string, body: Body) => Params;
  /** The schema of the body. `printer` responds with the record of the printer `:id`, and `empty` with a 204. */
  response: z.ZodType | 'printer' | 'empty';
  /** By default, the body is the result without `ok`. */
  toBody?: (result: Succeeded<R>) => unknown;
  /** The statuses of errors, apart from those that any route can return. */
  problems?: readonly number[];
}>;

/** The failed results that REST and the UI can report without knowing the request. */
export type Failed = Readonly<
  { ok: false } & (
    { refusal: Refusal } | { problem: PrinterProblem } | { error: LibraryErrorCode | LanError }
  )
>;
export type Succeeded<R> = Exclude<R, { ok: false }>;

export const isFailed = (result: unknown): result is Failed =>
  (result as Partial<Failed> | null)?.ok === false;

export function formatFailed(translator: Translator, failed: Failed): string {
  if ('refusal' in failed) return formatRefusal(translator, failed.refusal);
  if ('problem' in failed) return formatPrinterProblem(translator, failed.problem);
  const { error } = failed;
  return typeof error === 'string'
    ? formatLibraryError(translator, error)
    : formatLanError(translator, error);
}
