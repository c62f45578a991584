/**
 * Protects the server from other web pages. Any page can reach 127.0.0.1, so binding to loopback is not
 * enough: the Host check stops DNS rebinding, and Origin and Fetch Metadata
 * (https://www.w3.org/TR/fetch-metadata/) stop cross-site requests. CORS headers are deliberately never sent.
 */
import type { IncomingHttpHeaders, IncomingMessage } from 'node:http';
import type { FastifyInstance } from 'fastify';

const LOOPBACK_NAMES = ['127.0.0.1', 'localhost', '[::1]'] as const;

export type RequestHead = Readonly<{
  method: string;
  /** Path without query. */
  path: string;
  headers: IncomingHttpHeaders;
}>;

/** Treats duplicate Host headers as missing. Node keeps the first, but RFC 9112 §3.2 requires rejection. */
export function requestHeadOf({
  method = '',
  url = '/',
  headers,
  headersDistinct,
}: IncomingMessage): RequestHead {
  const hasDuplicateHost = (headersDistinct.host?.length ?? 0) > 1;
  return { method, path: pathOf(url), headers: hasDuplicateHost ? { ...headers, host: undefined } : headers };
}

/** The origins under which a server may be reached. */
export type Site = Readonly<{
  scheme: 'http' | 'https';
  /** The accepted values of the Host header, with the port and in lower case. */
  hosts: readonly string[];
  /** Paths that other sites may link to. */
  documents: ReadonlySet<string>;
}>;

export const UI_PATHS = ['/', '/index.html'] as const;

export function loopbackSite(port: number): Site {
  return {
    scheme: 'http',
    hosts: LOOPBACK_NAMES.map((name) => `${name}:${port}`),
    documents: new Set(UI_PATHS),
  };
}

/** Returns the reason for a 403, or null if the request is allowed. */
export function checkRequestOrigin(head: RequestHead, { scheme, hosts, documents }: Site): string | null {
  const { host, origin } = head.headers;
  if (host === undefined || !hosts.includes(host.toLowerCase())) {
    return `Host must be one of ${hosts.join(', ')}.`;
  }
  if (origin !== undefined && !hosts.some((allowed) => origin.toLowerCase() === `${scheme}://${allowed}`)) {
    return 'Origin must match this workstation. Cross-origin requests are not allowed.';
  }
  const site = head.headers['sec-fetch-site'];
  if (site === undefined || site === 'same-origin' || site === 'none') return null;
  if (isTopLevelNavigation(head) && documents.has(head.path)) return null;
  return 'Sec-Fetch-Site must be same-origin or none. Cross-site requests are not allowed.';
}

function isTopLevelNavigation({ method, headers }: RequestHead): boolean {
  return (
    (method === 'GET' || method === 'HEAD') &&
    headers['sec-fetch-mode'] === 'navigate' &&
    headers['sec-fetch-dest'] === 'document'
  );
}

/** Path without query and fragment. */
export function pathOf(url: string): string {
  return url.split(/[?#]/, 1)[0] ?? '/';
}

/** Marks every response in `scope` as not cacheable. */
export function disableCaching(scope: FastifyInstance): void {
  scope.addHook('onRequest', (_request, reply, done) => {
    reply.header('cache-control', 'no-store');
    done();
  });
}

/**
 * Returns the response headers for a validated `host`. `'self'` covers WebSockets in current browsers; the
 * explicit origin is for older ones (CSP cannot express [::1]). Inline styles are allowed because dialogs set
 * them at run time.
 */
export function securityHeaders(
  host: string | undefined,
  scheme: 'http' | 'https' = 'http',
): Record<string, string> {
  const socket =
    host === undefined || host.startsWith('[') ? '' : ` ${scheme === 'https' ? 'wss' : 'ws'}://${host}`;
  const policy = [
    "default-src 'self'",
    "script-src 'self'",
    "style-src 'self' 'unsafe-inline'",
    "img-src 'self' data:",
    `connect-src 'self'${socket}`,
    "object-src 'none'",
    "base-uri 'none'",
    "form-action 'self'",
    "frame-ancestors 'none'",
  ];
  return {
    'content-security-policy': policy.join('; '),
    'x-content-type-options': 'nosniff',
    'referrer-policy': 'no-referrer',
    'x-frame-options': 'DENY',
    'cross-origin-resource-policy': 'same-origin',
    'cross-origin-opener-policy': 'same-origin',
  };
}
