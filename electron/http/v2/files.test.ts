import { readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { gcode, sha256 } from '../../files/library/testing/gcode.ts';
import { readStl } from '../../files/models/stl.ts';
import { measure } from '../../files/models/triangles.ts';
import { box, objOf } from '../../files/models/testing/models.ts';
import { samplePath, zip } from '../../files/slicer/testing/files.ts';
import { listDirectory } from '../../platform/files.ts';
import { call, rawRequest, serveSolo, type TestServer, write } from '../../test/support/http.ts';

const BOX = readFileSync(samplePath('parts-box.gcode.3mf'));
const LID = gcode('lid', 700_000);

let served: TestServer;
beforeEach(async () => {
  served = await serveSolo();
});
afterEach(async () => {
  await served.http.close();
  expect(served.logged).toEqual([]);
});

async function upload(query: string, bytes: Buffer, headers: Record<string, string> = {}) {
  const { status, text } = await rawRequest(served, 'POST', `/api/v2/files?${query}`, headers, bytes);
  return { status, ...(JSON.parse(text) as object) };
}
const stored = () => listDirectory(served.solo.filesDirectory);
const get = (bytes: Buffer, path: string) => fetch(`${served.url}/api/v2/files/${sha256(bytes)}${path}`);

describe('POST /files', () => {
  it('makes a part of a model, with its picture and its geometry', async () => {
    const model = Buffer.from(objOf(box(30, 20, 10)));
    const added = await upload('name=Clip.obj', model);
    const [part] = served.solo.shop.parts.keys();
    const mesh = { sizeMm: [30, 20, 10], triangles: 12, isOpen: false };
    expect(added).toMatchObject({ status: 201, id: sha256(model), entity: { format: 'obj', mesh, part } });
    expect((await get(model, '/thumbnail?plate=1')).headers.get('content-type')).toBe('image/png');
    const geometry = await get(model, '/geometry');
    expect(geometry.headers.get('content-disposition')).toBe('attachment; filename=Clip.stl');
    expect((await geometry.arrayBuffer()).byteLength).toBe(84 + 50 * 12);
    const placed = Buffer.from(
      await (await get(model, '/geometry?scalePercent=200&down=left')).arrayBuffer(),
    );
    expect(measure(await readStl([placed], placed, placed.length)).sizeMm).toEqual([20, 40, 60]);
    expect(await stored()).toHaveLength(2);
    await upload('name=box.3mf', BOX);
    expect(await (await get(BOX, '/geometry')).json()).toMatchObject({ status: 422, code: 'notModel' });
  });

  it('stores the raw body under its hash, whatever its type, and only once', async () => {
    const entity = { name: 'lid.gcode', tags: ['a', 'b'], sizeBytes: LID.length, holders: ['node-1'] };
    const added = { status: 201, id: sha256(LID), entity };
    expect(await upload('name=lid.gcode&tag=a&tag=b', LID, { operator: 'Ada' })).toMatchObject({
      ...added,
      created: true,
    });
    for (const type of ['application/x-www-form-urlencoded', 'application/json', 'nonsense'])
      expect(await upload('name=other.gcode', LID, { 'content-type': type })).toMatchObject({
        ...added,
        created: false,
      });
    expect(await stored()).toEqual([sha256(LID), `${sha256(LID)}.1.usage`]);
    expect((await call(served, 'GET', '/api/v2/activity')).body).toMatchObject({
      items: [{ action: 'file.add', operator: 'Ada', note: 'lid.gcode' }],
    });
  });

  it('refuses bad input and keeps nothing', async () => {
    const model = { '3D/3dmodel.model': '<model/>' };
    const cases: [string, Buffer, number, string?, Record<string, string>?][] = [
      ['name=a', Buffer.alloc(0), 422, 'emptyFile'],
      ['name=a.stl', Buffer.from('solid cube\nendsolid cube\n'), 422, 'emptyModel'],
      ['name=a.3mf', zip(model), 422, 'emptyModel'],
      ['name=a.3mf', zip({ ...model, '../../evil': 'x' }), 422, 'unsafeArchive'],
      ['name=a.3mf', BOX.subarray(0, BOX.length / 2), 422, 'damagedFile'],
      ['name=a', Buffer.from([1, 0, 2]), 422, 'unsupportedFile'],
      ['name=../../shop.json', LID, 400, 'badFileName'],
      ['name=a%0D%0Ab', LID, 400, 'badFileName'],
      [`name=${'a'.repeat(256)}`, LID, 400, 'badFileName'],
      ['', LID, 400],
      ['name=a', Buffer.alloc(0), 413, 'fileTooLarge', { 'content-length': '3000000000' }],
      ['name=a', LID, 415, undefined, { 'content-type': 'multipart/form-data; boundary=x' }],
      ['name=a', LID, 403, undefined, { origin: 'https://evil.example', 'content-type': 'text/plain' }],
    ];
    for (const [query, bytes, status, code, headers] of cases)
      expect(await upload(query, bytes, headers), query).toMatchObject({ status, ...(code && { code }) });
    served.solo.setMode('readOnly');
    expect(await upload('name=a', LID)).toMatchObject({ status: 503 });
    expect([await stored(), served.solo.shop.files.size]).toEqual([[], 0]);
  });

  it('keeps nothing of an upload that is cut off', async () => {
    const socket = connect(served.port, '127.0.0.1');
    socket.write(
      `POST /api/v2/files?name=a HTTP/1.1\r\nHost: localhost:${served.port}\r\nContent-Length: ${2 * LID.length}\r\n\r\n`,
    );
    socket.write(LID);
    await expect.poll(stored).toHaveLength(1);
    socket.destroy();
    await expect.poll(stored).toEqual([]);
    expect(served.solo.shop.files.size).toBe(0);
  });

  it('is the only way to register a file or a copy', async () => {
    const command = { type: 'file.addHolder', holder: 'x', ids: [sha256(LID)] };
    for (const body of [command, { type: 'batch', commands: [command] }])
      expect((await write(served, 'POST', '/commands', body)).status).toBe(400);
  });
});

describe('downloads', () => {
  it('send the contents as an attachment until the file is deleted', async () => {
    await upload(`name=${encodeURIComponent('C:\\Teile\\Tür "2".gcode')}`, LID);
    const response = await get(LID, '/content');
    expect(sha256(Buffer.from(await response.arrayBuffer()))).toBe(sha256(LID));
    expect(response.headers.get('content-disposition')).toBe(
      `attachment; filename="T_r _2_.gcode"; filename*=UTF-8''T%C3%BCr%20_2_.gcode`,
    );
    expect(
      (
        await write(served, 'DELETE', `/files/${sha256(LID)}`, undefined, {
          'content-type': 'application/json',
        })
      ).status,
    ).toBe(200);
    expect((await get(LID, '/content')).status).toBe(404);
    expect((await call(served, 'GET', '/api/v2/files/..%2Fshop.json/content')).status).toBe(404);
  });

  it('send the thumbnail of each plate', async () => {
    await upload('name=box.gcode.3mf', BOX);
    const [first, second] = served.solo.shop.files.get(sha256(BOX))!.thumbnails;
    for (const [query, thumbnail] of [
      ['', first],
      ['?plate=2', second],
    ] as const) {
      const response = await get(BOX, `/thumbnail${query}`);
      expect([
        response.headers.get('content-type'),
        sha256(Buffer.from(await response.arrayBuffer())),
      ]).toEqual(['image/png', thumbnail?.hash]);
    }
    expect((await get(BOX, '/thumbnail?plate=3')).status).toBe(404);
  });
});
