/** HTTP digest authentication with MD5 and MD5-sess (RFC 2617), including the form without `qop` (RFC 2069). */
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

/** Returns the first supported challenge in a WWW-Authenticate header, or null. */
export function parseChallenge(header = ''): Challenge | null {
  for (const text of header.split(/(?:^|,\s*)Digest\s/i).slice(1)) {
    const fields: Partial<Record<string, string>> = {};
    for (const [, name = '', quoted, token] of text.matchAll(/\b(\w+)=(?:"((?:[^"\\]|\\.)*)"|([^\s,]*))/g)) {
      fields[name.toLowerCase()] ??= quoted?.replace(/\\(.)/g, '$1') ?? token;
    }
    const { realm, nonce, algorithm, opaque, qop } = fields;
    if (realm === undefined || nonce === undefined || !/^MD5(-sess)?$/i.test(algorithm ?? 'MD5')) continue;
    if (!qop || qop.split(/[\s,]+/).includes('auth')) return { realm, nonce, algorithm, opaque, qop };
  }
  return null;
}

const md5 = (...parts: string[]) => createHash('md5').update(parts.join(':')).digest('hex');

/** Returns the value of the Authorization header. */
export function answerChallenge(challenge: Challenge, request: DigestRequest): string {
  const { realm, nonce, algorithm, opaque, qop } = challenge;
  const { username, password, method, uri, count, cnonce } = request;
  const session = algorithm?.toLowerCase() === 'md5-sess';
  const nc = count.toString(16).padStart(8, '0');
  const credentials = md5(username, realm, password);
  const key = session ? md5(credentials, nonce, cnonce) : credentials;
  const response = md5(key, nonce, ...(qop ? [nc, cnonce, 'auth'] : []), md5(method, uri));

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
