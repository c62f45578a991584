/** Printer and camera addresses. `URL` is not used, because browsers and Node.js would disagree about some. */
import { MAX_ADDRESS } from '../domain/printers/connection-schema.ts';

export type AddressSyntax = Readonly<{
  /** The default port of each scheme, which a normalised address omits. The first scheme is the default. */
  schemes: Readonly<Record<string, number>>;
  /** Whether a path may follow the host, as behind a reverse proxy. */
  path?: boolean;
  /** The query parameters that set the ports of further services. No others are allowed. */
  portParameters?: readonly string[];
}>;

export const HTTP_ADDRESS: AddressSyntax = { schemes: { http: 80, https: 443 }, path: true };

const CAMERA_ADDRESS: AddressSyntax = {
  schemes: { ...HTTP_ADDRESS.schemes, rtsp: 554, rtsps: 322 },
  path: true,
};

/** Matches an address. It allows no user name or password, because every viewer can read an address. */
const ADDRESS =
  /^(?:([a-z]+):\/\/)?(\w[\w.-]*|\[[\da-f:.]+\])(?::(\d{1,5}))?(\/[\w.~%+,=:/-]*)?(\?[\w.~%+,=&:/-]*)?(?:#[^@]*)?$/i;
const CREDENTIAL_PARAMETER = /(?:key|token|pass|password|pwd|secret)=/i;

function parse(text: string, { schemes }: AddressSyntax) {
  const [, given, host, digits, path = '', query = ''] = ADDRESS.exec(text.trim()) ?? [];
  const scheme = Object.keys(schemes).find((one) => given === undefined || one === given.toLowerCase());
  if (host === undefined || scheme === undefined) return null;
  const port = Number(digits ?? schemes[scheme]);
  const origin = `${scheme}://${host.toLowerCase()}${port === schemes[scheme] ? '' : `:${port}`}`;
  const isValid = port >= 1 && port <= 65_535 && (origin + path + query).length <= MAX_ADDRESS;
  return isValid ? { origin, path, query } : null;
}

/** Turns what a person typed, such as `Voron.local:80/`, into `http://voron.local`. Null if it is not valid. */
export function normaliseAddress(syntax: AddressSyntax, text: string): string | null {
  const parts = parse(text, syntax);
  if (parts === null) return null;
  const path = parts.path.replace(/\/+$/, '');
  const isPort = (parameter: string) =>
    syntax.portParameters?.includes(/^(\w+)=\d{1,5}$/.exec(parameter)?.[1] ?? '');
  const isValid = (path === '' || syntax.path) && parts.query.split(/[?&]/).slice(1).every(isPort);
  return isValid ? parts.origin + path + parts.query : null;
}

/** Like `normaliseAddress`, but keeps the path and query as they are. */
export function normaliseCameraAddress(text: string): string | null {
  const parts = parse(text, CAMERA_ADDRESS);
  return parts === null || CREDENTIAL_PARAMETER.test(parts.path + parts.query)
    ? null
    : parts.origin + parts.path + parts.query;
}

/**
 * Takes the `USER:PASSWORD` out of an RTSP address, where cameras' manuals put it. The password may be percent-encoded
 * or not.
 */
export function splitLogin(text: string): Readonly<{ address: string; login?: string }> {
  const [, scheme = '', user = '', password = '', rest] =
    /^(rtsps?:\/\/)([^:/]*?)(?::(.*))?@([^@]*)$/i.exec(text.trim()) ?? [];
  if (rest === undefined) return { address: text };
  const login = `${user}:${password}`;
  try {
    return { address: scheme + rest, login: decodeURIComponent(login) };
  } catch {
    return { address: scheme + rest, login };
  }
}

const HOST = /(?<=^\w+:\/\/)(?:\[[^\]]*\]|[^:/?]+)/;

/** The host of a normalised address, without the port. */
export const hostOf = (url: string): string => HOST.exec(url)?.[0] ?? '';

export const withHost = (url: string, host: string): string => url.replace(HOST, () => host);
