import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { beforeEach, describe, expect, it } from 'vitest';
import { createTempDir } from '../test/support/fixtures.ts';
import { listAssets } from './assets.ts';
import { createProtocolHandler } from './protocol.ts';
import { UI_HOST } from './origin.ts';
import { printPhotoPath, printThumbnailPath } from '#shared/contract/print-files.ts';
import { geometryPath, thumbnailPath } from '#shared/contract/uploads.ts';
import type { LibraryFile } from '#shared/domain/model.ts';
import { LibraryError } from '../api/library-interface.ts';

const FILE_ID = 'a'.repeat(64);
const PICTURE = { type: 'image/png', bytes: Buffer.from('picture') } as const;

let handle: ReturnType<typeof createProtocolHandler>;

beforeEach(async () => {
  const dir = await createTempDir();
  await mkdir(join(dir, 'console', 'assets'), { recursive: true });
  await writeFile(join(dir, 'secret.txt'), 'of this computer');
  await writeFile(join(dir, 'console', 'index.html'), '<!doctype html>');
  await writeFile(join(dir, 'console', 'assets', 'index-1.js'), 'run()');
  const assets = await listAssets(join(dir, 'console'));
  handle = createProtocolHandler(
    () => assets,
    () => '<h1>No disk</h1>',
    () => ({
      library: {
        openGeometry: (id) =>
          id === FILE_ID
            ? Promise.resolve({
                file: {} as LibraryFile,
                sizeBytes: 5,
                stream: Readable.from([Buffer.from('shape')]),
              })
            : Promise.reject(new Error('Forbidden')),
        openThumbnail: (id, plate) =>
          id === FILE_ID && plate === 2
            ? Promise.resolve(PICTURE)
            : Promise.reject(new LibraryError('noThumbnail')),
      },
      request: (name, { print }) =>
        Promise.resolve(print === (name === 'printPhoto' ? 'P-0002' : 'P-0001') ? PICTURE : null),
    }),
  );
});

const get = (url: string) => handle(new Request(url));

describe('app://', () => {
  it.each([
    ['app://printraft/index.html', 'text/html; charset=utf-8', '<!doctype html>'],
    ['app://printraft/assets/index-1.js', 'text/javascript; charset=utf-8', 'run()'],
    ['app://error/', 'text/html; charset=utf-8', '<h1>No disk</h1>'],
    [`app://printraft${thumbnailPath(FILE_ID, 2)}`, 'image/png', 'picture'],
    [`app://printraft${geometryPath(FILE_ID)}`, 'application/octet-stream', 'shape'],
  ])('serves %s', async (url, type, text) => {
    const response = await get(url);
    expect(response.status).toBe(200);
    expect(response.headers.get('content-type')).toBe(type);
    expect(await response.text()).toBe(text);
  });

  it.each([
    'app://printraft/',
    'app://printraft/assets',
    'app://printraft/assets/',
    'app://printraft/no.js',
    'app://printraft/../secret.txt',
    'app://printraft/..%2fsecret.txt',
    'app://printraft/assets/..%2f..%2f..%2fsecret.txt',
    'app://printraft/%2e%2e/secret.txt',
    'app://printraft//etc/passwd',
    'app://printraft/index.html%00.js',
    'app://printraft/__proto__',
    'app://error/index.html',
    'app://elsewhere/index.html',
    `app://printraft${thumbnailPath(FILE_ID, 1)}`,
    `app://printraft${geometryPath('0'.repeat(64))}`,
    `app://error${thumbnailPath(FILE_ID, 2)}`,
    `app://printraft/api/v2/files/${FILE_ID}/content`,
  ])('returns 404 for %s', async (url) => {
    const response = await get(url);
    expect(response.status).toBe(404);
    expect(await response.text()).toBe('');
  });

  it.each(['POST', 'PUT', 'DELETE', 'HEAD', 'OPTIONS'])('returns 405 for %s', async (method) => {
    const response = await handle(new Request('app://printraft/index.html', { method }));
    expect(response.status).toBe(405);
  });

  it.each(['app://printraft/index.html', 'app://error/', 'app://elsewhere/'])(
    'forbids connections and framing in the CSP of %s',
    async (url) => {
      const { headers } = await get(url);
      const policy = headers.get('content-security-policy')?.split('; ');
      expect(policy).toEqual(
        expect.arrayContaining([
          "default-src 'none'",
          "script-src 'self'",
          'connect-src app://printraft/api/v2/files/',
          "frame-ancestors 'none'",
          "base-uri 'none'",
          "form-action 'none'",
        ]),
      );
      expect(policy?.join()).not.toMatch(/script-src[^;,]*(unsafe|\*|http)/);
      expect(headers.get('x-content-type-options')).toBe('nosniff');
    },
  );
});

it("serves a print's picture and photo if it has them", async () => {
  const picture = (id: string) => get(`app://${UI_HOST}${printThumbnailPath(id)}`);
  expect(await (await picture('P-0001')).text()).toBe('picture');
  expect((await picture('P-0002')).status).toBe(404);
  expect((await get(`app://${UI_HOST}${printPhotoPath('P-0002')}`)).status).toBe(200);
});
