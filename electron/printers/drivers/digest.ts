/** HTTP digest authentication with MD5, MD5-sess (RFC 2617) and SHA-256 (RFC 7616), including the form without `qop` (RFC 2069). */
import { createHash } from 'node:crypto';

export type Challenge = Readonly<
  Record<'realm' | 'nonce', string> & Record<'algorithm' | 'opaque' | 'qop', string | undefined>
>;

export type DigestRequest = Readonly<{
  username: string;
  password: string;
  method: string;
  uri: string;
  /** How often the nonce has been used, including this request. */
  count: number;
  cnonce: string;
}>;

/** Returns the first challenge in a WWW-Authenticate header that has one of the `algorithms`, or null. */
export function parseChallenge(header = '', algorithms = /^MD5(-sess)?$/i): Challenge | null {
  for (const text of header.split(/(?:^|,\s*)Digest\s/i).slice(1)) {
    const fields: Partial<Record<string, string>> = {};
    for (const [, name = '', quoted, token] of text.matchAll(/\b(\w+)=(?:"((?:[^"\\]|\\.)*)"|([^\s,]*))/g)) {
      fields[name.toLowerCase()] ??= quoted?.replace(/\\(.)/g, '$1') ?? token;
    }
    const { realm, nonce, algorithm, opaque, qop } = fields;
    if (realm === undefined || nonce === undefined || !algorithms.test(algorithm ?? 'MD5')) continue;
    if (!qop || qop.split(/[\s,]+/).includes('auth')) return { realm, nonce, algorithm, opaque, qop };
  }
  return null;
}

/** Returns the value of the Authorization header. */
export function answerChallenge(challenge: Challenge, request: DigestRequest): string {
  const { realm, nonce, algorithm, opaque, qop } = challenge;
  const { username, password, method, uri, count, cnonce } = request;
  const hash = (...parts: string[]) =>
    createHash(algorithm?.toUpperCase() === 'SHA-256' ? 'sha256' : 'md5')
      .update(parts.join(':'))
      .digest('hex');
  const session = algorithm?.toLowerCase() === 'md5-sess';
  const nc = count.toString(16).padStart(8, '0');
  const credentials = hash(username, realm, password);
  const key = session ? hash(credentials, nonce, cnonce) : credentials;
  const response = hash(key, nonce, ...(qop ? [nc, cnonce, 'auth'] : []), hash(method, uri));

  const quoted = {
    username,
    realm,
    nonce,
    uri,
    response,
    opaque,
    cnonce: qop || session ? cnonce : undefined,
  };
  const fields = Object.entries(quoted).flatMap(([name, value]) =>
    value === undefined ? [] : [`${name}="${value.replace(/["\\]/g, '\\$&')}"`],
  );
  if (algorithm !== undefined) fields.push(`algorithm=${algorithm}`);
  if (qop) fields.push('qop=auth', `nc=${nc}`);
  return `Digest ${fields.join(', ')}`;
}
