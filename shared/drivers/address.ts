/** Printer and camera addresses. `URL` is not used, because browsers and Node.js would disagree about some. */
import { MAX_ADDRESS } from '../domain/printers/connection-schema.ts';
import { HIDDEN_PATH, withPath } from '../lib/hidden-path.ts';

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
/** A password or a query may contain `@`, so a login is only what stands before the first possible host. */
const WITH_LOGIN = /^(\w+:\/\/)(?:([^:/?]*?)(?::(.*?))?@)??((?:[^:/?@=]+|\[[^\]]*\])(?::\d+)?(?:[/?].*)?)$/s;
/** Some cameras take their parameters in the path, as in `/user=ada&password=x`. */
const WITH_QUERY = /^([^?=]*[?=]?)(.*)$/s;

function parse(text: string, { schemes }: AddressSyntax) {
  const [, given, host, digits, path = '', query = ''] = ADDRESS.exec(text.trim()) ?? [];
  const scheme = Object.keys(schemes).find(
    (candidate) => given === undefined || candidate === given.toLowerCase(),
  );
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

/**
 * Splits a camera's address into the `url` that anyone may see, such as `rtsp://cam/***`, and its secrets: the
 * `USER:PASSWORD`, and the path with the query, since any part of them may be a token. A path that is already hidden is
 * left out. Null if the address is not valid.
 */
export function parseCameraAddress(text: string) {
  const address = text.trim().replace(/#[^@]*$/, '');
  const [, scheme = '', user, password = '', rest = ''] = WITH_LOGIN.exec(address) ?? [];
  const [, visible = '', query = ''] = WITH_QUERY.exec(withPath(rest, '')) ?? [];
  const parts = parse(scheme + visible, CAMERA_ADDRESS);
  if (parts === null || /\p{Cs}/u.test(query)) return null;
  const tail = parts.path + parts.query + query.replace(/[^!-~]+/g, encodeURI);
  const isHidden = rest.endsWith(HIDDEN_PATH);
  if (isHidden && tail.length !== 1) return null;
  const path = tail.slice(1) || undefined;
  return {
    url: parts.origin + tail.charAt(0) + (isHidden || path ? HIDDEN_PATH : ''),
    path,
    login: user === undefined ? undefined : decodeIfEncoded(`${user}:${password}`),
  };
}

function decodeIfEncoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

const HOST = /(?<=^\w+:\/\/)(?:\[[^\]]*\]|[^:/?]+)/;

/** The host of a normalised address, without the port. */
export const hostOf = (url: string): string => HOST.exec(url)?.[0] ?? '';

export const withHost = (url: string, host: string): string => url.replace(HOST, () => host);
