/** The client of a PrintGuard server, which scores a picture of a print. */
import { z } from 'zod';
import type { DetectorProblem } from '#shared/domain/detector/schema.ts';
import { SECOND_MS } from '#shared/lib/time.ts';
import { readJson } from '../../platform/json.ts';
import { isCertificateError, networkError } from '../drivers/address.ts';
import { HttpClient, type HttpResponse } from '../drivers/http.ts';

/** A picture with at least this score is suspicious. It is PrintGuard's threshold for Standard, its default model. */
export const SUSPICIOUS_SCORE = 0.85;

/** PrintGuard scores two pictures at a time and lets eight wait, which takes a small computer several seconds. */
const TIMEOUT_MS = 20 * SECOND_MS;
/** An answer has about 60 bytes. */
const MAX_ANSWER_BYTES = 16 * 1024;

export type Detector = Readonly<{
  url: string;
  /** Empty if the server needs none. */
  token: string;
  /** Whether to connect only to this computer. Without authentication, any local user can set the address. */
  loopbackOnly?: boolean;
  timeoutMs?: number;
}>;

/** It quotes neither the token nor the answer. */
export class DetectorError extends Error {
  override readonly name = 'DetectorError';
  readonly problem: DetectorProblem;

  constructor(problem: DetectorProblem) {
    super(problem);
    this.problem = problem;
  }
}

const Scored = z.object({ defect_score: z.number().min(0).max(1) });
/** PrintGuard's errors have this form, which tells them from those of a proxy or of another program. */
const Refused = z.object({ detail: z.string() });

/**
 * Returns how much a JPEG or PNG looks like a failed print, from 0 to 1. No redirect is followed.
 * @throws DetectorError, with `unreachable` if the signal aborts
 */
export async function scorePicture(
  detector: Detector,
  jpeg: Uint8Array,
  signal: AbortSignal,
): Promise<number> {
  const response = await post(detector, jpeg, signal).catch((cause: unknown) => {
    throw new DetectorError(networkProblem(cause));
  });
  const scored = response.status === 200 ? Scored.safeParse(readJson(response.body)).data : undefined;
  if (scored === undefined) throw new DetectorError(answerProblem(response));
  return scored.defect_score;
}

async function post(
  { url, token, loopbackOnly = false, timeoutMs = TIMEOUT_MS }: Detector,
  jpeg: Uint8Array,
  signal: AbortSignal,
): Promise<HttpResponse> {
  // A client listens to its signal for good, so it must not get the caller's, which may outlive thousands of pictures.
  const session = new AbortController();
  const http = new HttpClient({ url, secret: token, loopbackOnly, timeoutMs, signal: session.signal });
  const headers = { 'content-type': 'image/jpeg', ...(token !== '' && { authorization: `Bearer ${token}` }) };
  // PrintGuard refuses a token before it reads the picture. If it then closed the connection, that answer would be lost.
  const request = { headers, bytes: jpeg, maxBytes: MAX_ANSWER_BYTES, keepAlive: true, signal };
  return http.request('POST', '/api/v1/classify', request).finally(() => session.abort());
}

function networkProblem(cause: unknown): DetectorProblem {
  const { code } = networkError(cause);
  if (code === 'timeout' || code === 'loopbackOnly' || code === 'badResponse') return code;
  return isCertificateError(cause) ? 'certificate' : 'unreachable';
}

function answerProblem({ status, body }: HttpResponse): DetectorProblem {
  const isFromPrintGuard = Refused.safeParse(readJson(body)).success;
  if (status >= 300 && status < 400) return 'redirected';
  if (status === 403 && body.includes('PRINTGUARD_ORIGINS')) return 'unknownHost';
  if (status === 401 || status === 403) return 'unauthorized';
  if (isFromPrintGuard && (status === 400 || status === 413)) return 'badPicture';
  if (isFromPrintGuard && status === 503) return 'busy';
  // A proxy answers so for a server that is down.
  return status >= 502 && status <= 504 ? 'unreachable' : 'badResponse';
}
