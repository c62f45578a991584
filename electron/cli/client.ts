/** A REST client that validates responses and retries writes with an idempotency key. */
import { setTimeout as delay } from 'node:timers/promises';
import { z } from 'zod';
import { Problem } from '#shared/contract/problem.ts';
import { RefusalResponse, Success } from '#shared/contract/v1.ts';
import {
  type HttpRequest,
  type Transport,
  ResponseLostError,
  InvalidResponseError,
  NotSentError,
  type HttpResponse,
} from './transport.ts';
import { CliError, UnknownOutcomeError } from './errors.ts';
import { readJson } from '../platform/json.ts';

/** All methods reject with CliError. */
export type RestClient = Readonly<{
  /** Sends a GET request. */
  read: <S extends z.ZodType>(path: string, schema: S) => Promise<z.output<S>>;
  /** Sends any request that has no side effects. */
  query: <S extends z.ZodType>(request: HttpRequest, schema: S) => Promise<z.output<S>>;
  /** Downloads text, which must start with `prefix`. */
  text: (path: string, prefix: string) => Promise<string>;
  /** Like `writeWithResult`, for `/api/v1` writes that only report success. */
  write: (method: 'POST' | 'PATCH', path: string, body: object) => Promise<void>;
  /** Retries with the same key if the response is lost. Rejects with UnknownOutcomeError if the retries run out. */
  writeWithResult: <S extends z.ZodType>(request: HttpRequest, schema: S) => Promise<z.output<S>>;
  /** Sends a write to an endpoint that has no idempotency keys. A lost response rejects with reason `unknown`. */
  writeWithoutRetry: <S extends z.ZodType>(request: UnkeyedWrite<S>) => Promise<z.output<S>>;
}>;

type UnkeyedWrite<S extends z.ZodType> = Omit<HttpRequest, 'key'> &
  Readonly<{
    schema: S;
    /** Tells the user how to check an unknown outcome. */
    hint: string;
  }>;

export type ClientOptions = Readonly<{
  transport: Transport;
  /** HOST:PORT, for error messages. */
  address: string;
  /** Returns the idempotency key. Called once per write. */
  newKey: () => string;
  signal: AbortSignal;
  /** How long to keep retrying a write whose response was lost. */
  retryMs?: number;
  /** Delay between retries. */
  pauseMs?: number;
}>;

/** Long enough for a workstation to restart and the shop to elect a leader. */
const RETRY_MS = 10_000;
const PAUSE_MS = 250;

export function createClient(options: ClientOptions): RestClient {
  const { transport, address, newKey, signal, retryMs = RETRY_MS, pauseMs = PAUSE_MS } = options;

  async function attempt<S extends z.ZodType>(
    request: HttpRequest,
    schema: S,
    read: (text: string) => unknown = readJson,
  ): Promise<Settled<z.output<S>> | Unsettled> {
    try {
      return classifyResponse(await transport(request, signal), schema, address, read);
    } catch (cause) {
      if (signal.aborted && cause instanceof NotSentError) return interrupted(cause);
      if (cause instanceof ResponseLostError) {
        return { kind: 'unsettled', detail: signal.aborted ? 'interrupted' : cause.message, cause };
      }
      if (cause instanceof InvalidResponseError) return failed(notPrintRaft(address, cause));
      if (cause instanceof CliError) return failed(cause);
      if (!(cause instanceof NotSentError)) throw cause;
      const message = `${cause.message}. Start PrintRaft, or choose another workstation with --http HOST:PORT.`;
      return failed(new CliError('unavailable', message, { cause }));
    }
  }

  function unwrap<T>(result: Settled<T> | Unsettled): T {
    if (result.kind === 'done') return result.value;
    if (result.kind === 'failed') throw result.failure;
    if (signal.aborted) throw interrupted(result.cause).failure;
    throw new CliError('unavailable', capitalise(`${result.detail}.`), { cause: result.cause });
  }

  async function writeWithResult<S extends z.ZodType>(unkeyed: HttpRequest, schema: S): Promise<z.output<S>> {
    const key = newKey();
    const request: HttpRequest = { ...unkeyed, key };
    const first = await attempt(request, schema);
    if (first.kind === 'done') return first.value;
    if (first.kind === 'failed') throw first.failure;
    const deadline = performance.now() + retryMs;
    while (!signal.aborted) {
      const retry = await attempt(request, schema);
      if (retry.kind === 'done') return retry.value;
      if (retry.kind === 'failed' && isFinal(retry.failure)) throw retry.failure;
      if (performance.now() > deadline) break;
      // Any other failure says nothing about the first attempt, so keep trying.
      await delay(pauseMs, undefined, { signal }).catch(() => undefined);
    }
    throw new UnknownOutcomeError(`${signal.aborted ? 'interrupted' : first.detail}.`, key, {
      cause: first.cause,
    });
  }

  return {
    read: async (path, schema) => unwrap(await attempt({ method: 'GET', path }, schema)),
    query: async (request, schema) => unwrap(await attempt(request, schema)),
    text: async (path, prefix) =>
      unwrap(await attempt({ method: 'GET', path }, z.string().startsWith(prefix), (text) => text)),
    writeWithResult,
    writeWithoutRetry: async ({ schema, hint, ...request }) => {
      const result = await attempt(request, schema);
      if (result.kind === 'done') return result.value;
      if (result.kind === 'failed') throw result.failure;
      const message = `The change may or may not have been applied: ${result.detail}. ${hint}`;
      throw new CliError('unknown', message, { cause: result.cause });
    },
    write: async (method, path, body) => {
      await writeWithResult({ method, path, body }, Success);
    },
  };
}

/** The same key always gets the same rejection, but credentials are checked before the key is looked up. */
function isFinal({ reason, problem }: CliError): boolean {
  return reason === 'refused' && problem?.status !== 401 && problem?.status !== 403;
}

function capitalise(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

type Settled<T> = Readonly<{ kind: 'done'; value: T }> | Readonly<{ kind: 'failed'; failure: CliError }>;
/** The server may have applied the request. */
type Unsettled = Readonly<{ kind: 'unsettled'; detail: string; cause: unknown }>;

/** The error formats of `/api/v1` and `/api/v2`. */
const ErrorBody = z.union([RefusalResponse, Problem]);

function classifyResponse<S extends z.ZodType>(
  { status, text, isAuthenticated }: HttpResponse,
  schema: S,
  address: string,
  read: (text: string) => unknown,
): Settled<z.output<S>> | Unsettled {
  if (status === 200 || status === 201 || status === 204) {
    const parsed = schema.safeParse(read(text), { reportInput: true });
    if (parsed.success) return { kind: 'done', value: parsed.data };
    // A workstation of another version has applied the request, although its answer has other fields.
    const isWorkstation =
      (isAuthenticated && readJson(text) !== undefined) || parsed.error.issues.every(isUnknownEnumValue);
    if (!isWorkstation) return failed(notPrintRaft(address, parsed.error));
    const detail = `the workstation at ${address} runs a different version, and its response could not be read`;
    return { kind: 'unsettled', detail, cause: parsed.error };
  }
  const refusal = ErrorBody.safeParse(readJson(text));
  if (!refusal.success || status < 400) return failed(notPrintRaft(address, refusal.error));
  const options = 'error' in refusal.data ? {} : { problem: refusal.data };
  const error = 'error' in refusal.data ? refusal.data.error : refusal.data.detail;
  if (status === 503) return failed(new CliError('unavailable', error, options));
  // 507 is a full disk: the file was certainly not stored.
  if (status >= 500 && status !== 507)
    return { kind: 'unsettled', detail: error.replace(/\.$/, ''), cause: undefined };
  return failed(new CliError('refused', error, options));
}

/** An unknown enum value suggests a newer PrintRaft. An unrelated server would return a different shape. */
function isUnknownEnumValue({ code, input }: z.core.$ZodIssue): boolean {
  return code === 'invalid_value' && typeof input === 'string';
}

function notPrintRaft(address: string, cause: unknown): CliError {
  return new CliError('unavailable', `The server at ${address} is not a PrintRaft workstation.`, {
    cause,
  });
}

function interrupted(cause: unknown) {
  return failed(new CliError('interrupted', 'Interrupted.', { cause }));
}

function failed(failure: CliError) {
  return { kind: 'failed', failure } as const;
}
