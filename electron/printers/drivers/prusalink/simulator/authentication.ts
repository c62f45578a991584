/** PrusaLink's authentication. It shares no code with the driver's, so that each checks the other. */
import { createHash } from 'node:crypto';
import type { HttpCall, HttpReply } from '../../../simulator/server.ts';

const NONCE_LIFETIME_SECONDS = 5;
const md5 = (...parts: string[]) => createHash('md5').update(parts.join(':')).digest('hex');

type Access = Readonly<{ secret: string; isPi: boolean; apiKey: boolean; uptimeMs: number }>;

/** Returns the refusal, or null if the request may proceed. Buddy's digest has no qop, and the Pi's is MD5-sess. */
export function authenticate(
  { method, url, headers }: HttpCall,
  { secret, isPi, apiKey, uptimeMs }: Access,
): HttpReply | null {
  if (secret === '') return null;
  const realm = isPi ? 'Administrator' : 'Printer API';
  const challenge = (header: string) => ({
    status: 401,
    headers: { 'www-authenticate': header },
    body: { title: '401: Unauthorized', message: '' },
  });
  if (headers['x-api-key'] !== undefined) {
    if (apiKey && headers['x-api-key'] === secret) return null;
    return isPi ? { status: 403 } : challenge(`ApiKey realm="${realm}"`);
  }

  const field = (name: string) =>
    new RegExp(`\\b${name}="?([^",]*)`).exec(headers.authorization ?? '')?.[1] ?? '';
  const nonce = field('nonce');
  const user = md5('maker', realm, secret);
  const target = md5(method, url.pathname + url.search);
  const expected = isPi
    ? md5(md5(user, nonce, field('cnonce')), nonce, field('nc'), field('cnonce'), 'auth', target)
    : md5(user, nonce, target);
  const isCorrect = field('response') === expected;
  const seconds = Math.floor(uptimeMs / 1000);
  const age = seconds - parseInt(nonce.slice(8), 16);
  if (isCorrect && age >= 0 && age < NONCE_LIFETIME_SECONDS) return null;
  const fresh = `5eed5eed${seconds.toString(16).padStart(8, '0')}`;
  const variant = isPi ? ', qop="auth", algorithm="MD5-sess"' : '';
  return challenge(`Digest realm="${realm}", nonce="${fresh}", stale=${isCorrect}${variant}`);
}
