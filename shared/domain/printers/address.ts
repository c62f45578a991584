/** Printer and camera addresses. `URL` is not used, because its results differ between runtimes. */
import { lowerCase } from '../letter-case.ts';
import type { ConnectionKind } from './connection.ts';

export const MAX_ADDRESS = 500;

/** Has no place for a user name or password: every viewer can read an address. */
const ADDRESS =
  /^(?:([a-z]+):\/\/)?(\w[\w.-]*|\[[\da-f:.]+\])(?::(\d{1,5}))?(\/[\w.~%+,=:/-]*)?(\?[\w.~%+,=&:/-]*)?(?:#[^@]*)?$/i;
const DEFAULT_PORTS = { http: 80, https: 443, mqtts: 8883 };
const BAMBU_QUERY = /^(?:[?&](?:ftp|camera)=\d{1,5})*$/;
const CREDENTIAL_PARAMETER = /[?&][\w-]*(?:key|token|pass|password|pwd|secret)=/i;

/** @param schemes the first is the default */
function parse(text: string, schemes: readonly (keyof typeof DEFAULT_PORTS)[]) {
  const [, given, host, digits, path = '', query = ''] = ADDRESS.exec(text.trim()) ?? [];
  const scheme = schemes.find((one) => given === undefined || one === lowerCase(given));
  if (host === undefined || scheme === undefined) return null;
  const port = Number(digits ?? DEFAULT_PORTS[scheme]);
  const origin = `${scheme}://${lowerCase(host)}${port === DEFAULT_PORTS[scheme] ? '' : `:${port}`}`;
  const isValid = port >= 1 && port <= 65_535 && (origin + path + query).length <= MAX_ADDRESS;
  return isValid ? { origin, path, query } : null;
}

/** Turns what a person typed, such as `Voron.local:80/`, into `http://voron.local`. Null if it is not valid. */
export function normaliseAddress(kind: ConnectionKind, text: string): string | null {
  const parts = parse(text, kind === 'bambu' ? ['mqtts'] : ['http', 'https']);
  if (parts === null) return null;
  const path = parts.path.replace(/\/+$/, '');
  const isValid = kind === 'bambu' ? path === '' && BAMBU_QUERY.test(parts.query) : parts.query === '';
  return isValid ? parts.origin + path + parts.query : null;
}

/** Like `normaliseAddress`, but keeps the path and query as they are. */
export function normaliseCameraAddress(text: string): string | null {
  const parts = parse(text, ['http', 'https']);
  return parts === null || CREDENTIAL_PARAMETER.test(parts.query)
    ? null
    : parts.origin + parts.path + parts.query;
}

/** Whether two normalised addresses lead to the same printer, without resolving host names. */
export function isSameEndpoint(url: string, other: string): boolean {
  const endpoint = (text: string) => text.replace(/^https:/, 'http:').replace(/\?.*/, '');
  return endpoint(url) === endpoint(other);
}
