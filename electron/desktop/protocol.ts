/** The `app://` scheme, which serves only the UI files, thumbnails and the error page. */
import { readFile } from 'node:fs/promises';
import type { Asset } from './assets.ts';
import { UI_HOST, ERROR_PAGE_HOST } from './origin.ts';
import type { Library } from '../api/library-interface.ts';

/** Inline styles are allowed because dialogs set them at run time. IPC needs no `connect-src`. */
const CSP = [
  "default-src 'none'",
  "script-src 'self'",
  "style-src 'self' 'unsafe-inline'",
  "img-src 'self' data:",
  "font-src 'self'",
  "connect-src 'none'",
  "frame-src 'none'",
  "object-src 'none'",
  "base-uri 'none'",
  "form-action 'none'",
  "frame-ancestors 'none'",
].join('; ');

const HEADERS = {
  'content-security-policy': CSP,
  'x-content-type-options': 'nosniff',
  'referrer-policy': 'no-referrer',
  'cross-origin-opener-policy': 'same-origin',
  'cross-origin-resource-policy': 'same-origin',
  // The files are local, so caching gains nothing.
  'cache-control': 'no-store',
};

/** Matches `thumbnailPath`. */
const THUMBNAIL_PATH = /^\/api\/v2\/files\/([0-9a-f]{64})\/thumbnail$/;
type Thumbnails = Pick<Library, 'openThumbnail'>;

/**
 * Handles `app://` requests.
 * @param assets returns the UI files
 * @param errorPage returns the complete HTML of the error page
 * @param library returns the running workstation's library, if any
 */
export function createProtocolHandler(
  assets: () => ReadonlyMap<string, Asset>,
  errorPage: () => string,
  library: () => Thumbnails | undefined,
): (request: Request) => Promise<Response> {
  return async ({ method, url }) => {
    if (method !== 'GET') return errorResponse(405);
    const { host, pathname, searchParams } = new URL(url);
    if (host === ERROR_PAGE_HOST && pathname === '/')
      return okResponse(errorPage(), 'text/html; charset=utf-8');
    const fileId = host === UI_HOST ? THUMBNAIL_PATH.exec(pathname)?.[1] : undefined;
    if (fileId !== undefined) return thumbnailResponse(library(), fileId, Number(searchParams.get('plate')));
    const asset = host === UI_HOST ? assets().get(pathname) : undefined;
    if (asset === undefined) return errorResponse(404);
    return okResponse(await readFile(asset.file), asset.type);
  };
}

async function thumbnailResponse(
  library: Thumbnails | undefined,
  id: string,
  plate: number,
): Promise<Response> {
  const image = await library?.openThumbnail(id, plate).catch(() => undefined);
  return image === undefined ? errorResponse(404) : okResponse(new Uint8Array(image.bytes), image.type);
}

function okResponse(body: string | Uint8Array<ArrayBuffer>, type: string): Response {
  return new Response(body, { headers: { ...HEADERS, 'content-type': type } });
}

function errorResponse(status: number): Response {
  return new Response(null, { status, headers: HEADERS });
}
