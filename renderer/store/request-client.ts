/** Sends any request. Unlike commands, requests are never stored or retried. */
import { type Params, type RequestName, Requests, type Results } from '#shared/contract/protocol.ts';
import { type Failed, formatFailed, isFailed, type Succeeded } from '#shared/contract/request-row.ts';
import type { Transport } from '../net/transport.ts';
import { getOperator } from './access/auth-store.ts';
import { errorToOutcome } from './commands/command-client.ts';
import { formatOutcome } from './commands/format-outcome.ts';
import { useLanguage } from './preferences/language-store.ts';

/** A result, or the reason for a failure in the user's language. `code` is that of a printer's problem. */
export type Answer<T = unknown> =
  (Readonly<{ ok: true }> & T) | Readonly<{ ok: false; message: string; code?: string }>;

/** The requests whose results say `ok`, and whose failures `formatFailed` knows. */
type Answerable = { [N in RequestName]: Results[N] extends { ok: true } | Failed ? N : never }[RequestName];

export type RequestClient = Readonly<{
  /** Adds the selected operator if the request takes one. Rejects only with `RequestFailure`. */
  request: <N extends RequestName>(name: N, params: Params<N>) => Promise<Results[N]>;
  /** Like `request`, but puts any failure into words. Never rejects. */
  ask: <N extends Answerable>(name: N, params: Params<N>) => Promise<Answer<Succeeded<Results[N]>>>;
}>;

export function createRequestClient(transport: Pick<Transport, 'request'>): RequestClient {
  const request: RequestClient['request'] = (name, params) => {
    const operator = 'takesOperator' in Requests[name] && getOperator();
    return transport.request(name, operator ? { ...params, operator } : params);
  };
  return { request, ask: (name, params) => request(name, params).then(toAnswer, requestFailed) };
}

function toAnswer<R>(result: R): Answer<Succeeded<R>> {
  if (!isFailed(result)) return result as Answer<Succeeded<R>>;
  const message = formatFailed(useLanguage.getState().translator, result);
  return { ok: false, message, ...('problem' in result && { code: result.problem.code }) };
}

export function requestFailed(error: unknown): Answer<never> {
  const { translator } = useLanguage.getState();
  const outcome = errorToOutcome(error);
  const message =
    outcome.kind === 'unknown' ? translator.t('account.outcomeUnknown') : formatOutcome(translator, outcome);
  return { ok: false, message };
}
