/** The `app://` scheme, which serves only the UI files, pictures, models and the error page. */
import { readFile } from 'node:fs/promises';
import { Readable } from 'node:stream';
import type { Asset } from './assets.ts';
import { SCHEME, UI_HOST, ERROR_PAGE_HOST } from './origin.ts';
import type { Library } from '../api/library-interface.ts';
import { PhotoOf, type Picture } from '#shared/contract/print-files.ts';

/** Inline styles are allowed because dialogs set them at run time. Only the 3D view fetches anything. */
const CSP = [
  "default-src 'none'",
  "script-src 'self'",
  "style-src 'self' 'unsafe-inline'",
  "img-src 'self' data:",
  "font-src 'self'",
  `connect-src ${SCHEME}://${UI_HOST}/api/v2/files/`,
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

/** Matches `thumbnailPath` and `geometryPath`. */
const FILE_PATH = /^\/api\/v2\/files\/([0-9a-f]{64})\/(thumbnail|geometry)$/;
/** Matches `printThumbnailPath` and `printPhotoPath`. */
const PRINT_PICTURE_PATH = /^\/api\/v2\/prints\/([\w-]+)\/(thumbnail|photo)$/;
type Thumbnails = Readonly<{
  library: Pick<Library, 'openThumbnail' | 'openGeometry'>;
  request: (
    name: 'printThumbnail' | 'printPhoto',
    params: { print: string; of?: PhotoOf },
  ) => Promise<Picture | null>;
}>;

/**
 * Handles `app://` requests.
 * @param assets returns the UI files
 * @param errorPage returns the complete HTML of the error page
 * @param workstation returns the running workstation, if any
 */
export function createProtocolHandler(
  assets: () => ReadonlyMap<string, Asset>,
  errorPage: () => string,
  workstation: () => Thumbnails | undefined,
): (request: Request) => Promise<Response> {
  return async ({ method, url }) => {
    if (method !== 'GET') return errorResponse(405);
    const { host, pathname, searchParams } = new URL(url);
    if (host === ERROR_PAGE_HOST && pathname === '/')
      return okResponse(errorPage(), 'text/html; charset=utf-8');
    const [, fileId, wanted] = (host === UI_HOST ? FILE_PATH.exec(pathname) : null) ?? [];
    if (fileId !== undefined && wanted === 'geometry')
      return geometryResponse(workstation()?.library.openGeometry(fileId));
    const plate = Number(searchParams.get('plate'));
    if (fileId !== undefined) return pictureResponse(workstation()?.library.openThumbnail(fileId, plate));
    const [, print, kind] = (host === UI_HOST ? PRINT_PICTURE_PATH.exec(pathname) : null) ?? [];
    const read = kind === 'photo' ? 'printPhoto' : 'printThumbnail';
    const of = PhotoOf.safeParse(searchParams.get('of')).data;
    if (print !== undefined)
      return pictureResponse(workstation()?.request(read, { print, ...(of && { of }) }));
    const asset = host === UI_HOST ? assets().get(pathname) : undefined;
    if (asset === undefined) return errorResponse(404);
    return okResponse(await readFile(asset.file), asset.type);
  };
}

async function pictureResponse(opening: Promise<Picture | null> | undefined): Promise<Response> {
  const picture = await opening?.catch(() => null);
  return picture ? okResponse(new Uint8Array(picture.bytes), picture.type) : errorResponse(404);
}

async function geometryResponse(opening: ReturnType<Library['openGeometry']> | undefined): Promise<Response> {
  const geometry = await opening?.catch(() => null);
  return geometry
    ? okResponse(Readable.toWeb(geometry.stream), 'application/octet-stream')
    : errorResponse(404);
}

function okResponse(body: ConstructorParameters<typeof Response>[0], type: string): Response {
  return new Response(body, { headers: { ...HEADERS, 'content-type': type } });
}

function errorResponse(status: number): Response {
  return new Response(null, { status, headers: HEADERS });
}
