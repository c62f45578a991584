import { readFileSync } from 'node:fs';
import { request } from 'node:http';
import { describe, expect, it } from 'vitest';
import { SESSION_PATH } from '#shared/contract/access.ts';
import { connect } from '#shared/domain/testing/connected.ts';
import { Unavailable } from '../../api/workstation-interface.ts';
import { addToken, OWNER_TOKEN } from '../auth/testing/sessions.ts';
import { gcode } from '../../files/library/testing/gcode.ts';
import { jobViews } from '#shared/domain/testing/records.ts';
import { box, textStlOf } from '../../files/models/testing/models.ts';
import { samplePath } from '../../files/slicer/testing/files.ts';
import { forkGcode } from '../../files/slicer/testing/forks.ts';
import { listDirectory } from '../../platform/files.ts';
import { call } from '../../test/support/http.ts';
import { readRecording, serveIntegrations } from './testing/serve.ts';

const sample = (name: string) => readFileSync(samplePath(name));
const BRACKET = sample('corner-bracket.gcode');
const PRINT = { print: 'true' };

async function serve() {
  const served = await serveIntegrations();
  const { token } = await addToken(served.auth, 'slicer', 'Laptop');
  const headers = { 'x-api-key': token };
  const uploadUrl = `${served.lanUrl}/octoprint/api/files/local`;
  const upload = (name: string, bytes: Buffer<ArrayBuffer>, fields: Record<string, string> = {}) => {
    const body = new FormData();
    body.set('file', new Blob([bytes]), name);
    for (const [field, value] of Object.entries(fields)) body.set(field, value);
    return fetch(uploadUrl, { method: 'POST', headers, body });
  };
  return { ...served, headers, uploadUrl, upload, jobs: () => jobViews(served.solo.shop) };
}

describe('sending from a slicer', () => {
  it('queues a job for the recorded requests of PrusaSlicer', async () => {
    const { lanUrl, headers, jobs } = await serve();
    for (const { request, status, body } of readRecording('prusaslicer-2.5-upload')) {
      if (request === undefined) continue;
      const response = await fetch(lanUrl + request.path.replace('/shop', '/octoprint'), {
        method: request.method,
        headers: { ...headers, 'content-type': request.headers['content-type'] ?? '' },
        body: request.raw?.replace('<G-code>', () => BRACKET.toString()),
      });
      expect([response.status, await response.json()]).toMatchObject([status, body]);
    }
    expect(jobs()).toMatchObject([
      { file: 'Wurfel 1.gcode', status: 'Queued', approval: null, recordOnly: false },
    ]);
  });

  it("fills the personalised line whose order's number is in the name, and asks which if several fit", async () => {
    const { solo, upload, jobs } = await serve();
    const named = (value: string) => ({
      sku: 'TAG',
      quantity: 1,
      values: [{ option: 'Personalization', value }],
    });
    const lines = [named('Emma'), named('Ida')];
    await solo.execute({ type: 'order.create', id: 'O', customer: 'Ada', externalId: 'etsy:1042', lines });
    const unclear = await upload('1042.gcode', BRACKET, PRINT);
    expect([unclear.status, await unclear.text(), jobs()]).toEqual([
      422,
      expect.stringContaining('Several lines'),
      [],
    ]);
    expect((await upload('1042_Ida_0.2mm.gcode', BRACKET, PRINT)).status).toBe(201);
    expect([jobs(), solo.shop.orders.get('O')?.items]).toMatchObject([[{ order: 'O' }], [{ line: 2 }]]);
  });

  it("queues a maker's file for its own model only, with what the changer flushes", async () => {
    const { solo, upload, jobs } = await serve();
    const gcode = forkGcode({
      slicer: 'Orca-Flashforge 1.4.2',
      maker: 'Flashforge',
      model: 'AD5X',
      time: '9m',
      bed: [0, 0, 220, 220],
      heightMm: 220,
      objects: [[9, 9, 9, 9]],
      layers: [[0, 1]],
      outlineMm: 1000,
      filaments: ['PLA', 'SILK'].map((type) => ({ type, name: `Flashforge ${type}`, colour: '#FF0000' })),
    });
    const statusWith = async (id: string, model: string) => {
      await solo.execute({ type: 'printer.create', id, maker: 'FlashForge', model, slots: 4 });
      return (await upload('sign.gcode', Buffer.from(gcode), PRINT)).status;
    };
    expect([await statusWith('A', 'Adventurer 5M'), await statusWith('B', 'AD5X')]).toEqual([422, 201]);
    expect(jobs()[1]?.materials.map(({ weightMg }) => weightMg)).toEqual([2980, 2980 + 388]);
  });

  it('makes a part of a model, and says why that cannot be printed yet', async () => {
    const { solo, upload, jobs } = await serve();
    const model = Buffer.from(textStlOf(box(30, 20, 10)));
    expect((await upload('clip.stl', model)).status).toBe(201);
    expect(await (await upload('clip.stl', model, PRINT)).text()).toMatch(
      /^Saved .* clip has not been sliced/,
    );
    expect([solo.shop.parts.size, jobs()]).toEqual([1, []]);
  });

  it('is refused by a shop that was recovered elsewhere', async () => {
    const { solo, lanUrl, headers, upload, jobs } = await serve();
    solo.setHealth({ warnings: [{ code: 'recoveredElsewhere', name: 'Office', at: 0 }] });
    expect((await fetch(`${lanUrl}/octoprint/api/version`, { headers })).status).toBe(503);
    const response = await upload('lid.gcode', BRACKET, PRINT);
    expect([response.status, await response.text()]).toEqual([503, expect.stringContaining('recovered')]);
    expect([jobs(), solo.shop.files.size]).toEqual([[], 0]);
  });

  it('only stores an upload, and queues a job for each print, subject to approval', async () => {
    const { solo, upload, jobs } = await serve();
    await upload('Würfel.gcode', BRACKET, { print: 'false' });
    expect([[...solo.shop.files.values()], jobs()]).toMatchObject([[{ name: 'Würfel.gcode' }], []]);
    await upload('Würfel.gcode', BRACKET, PRINT);
    await solo.execute({ type: 'settings.edit', approvalRequired: true });
    await upload('Würfel.gcode', BRACKET, PRINT);
    expect(jobs()).toMatchObject([{ approval: null }, { approval: 'pending' }]);
  });

  it('says when no printer can take the file as it is, but not when it only has to wait', async () => {
    const { solo, upload, jobs } = await serve();
    const send = async (fields = PRINT) => {
      const response = await upload('bracket.gcode', BRACKET, fields);
      return [response.status, (await response.text()).slice(0, 100)];
    };
    await solo.execute({ type: 'printer.create', id: 'A', maker: 'Bambu Lab', model: 'P1S' });
    expect(await send({ print: 'false' })).toEqual([
      422,
      expect.stringMatching(/^Saved, but sliced for .* Slice it/),
    ]);
    await solo.execute({ type: 'printer.edit', id: 'A', slicerModels: ['MK4S'] });
    await solo.execute(connect('A', { kind: 'bambu', url: '10.0.0.2' }));
    expect(await send()).toEqual([
      422,
      expect.stringMatching(/^Queued, but needs a sliced plate \(.gcode.3mf\).* Export/),
    ]);
    expect(jobs()).toHaveLength(1);
    await solo.execute({ type: 'printer.create', id: 'B', maker: 'Prusa', model: 'MK4S', nozzlesUm: [800] });
    await solo.execute({ type: 'printer.maintain', id: 'B', on: true });
    expect((await send())[0]).toBe(201);
  });

  it('queues the plate that OrcaSlicer names', async () => {
    const { upload, jobs } = await serve();
    const send = (plateindex: string) =>
      upload('box.gcode.3mf', sample('parts-box.gcode.3mf'), { ...PRINT, plateindex });
    await send('2');
    expect(await (await send('9')).text()).toContain('has no such plate');
    expect((await send('x')).status).toBe(422);
    expect(jobs()).toMatchObject([{ plateIndex: 2 }]);
  });

  it.each(['true', 'false'])(
    'queues one job when Cura uploads with print=%s and then selects',
    async (print) => {
      const { upload, headers, jobs } = await serve();
      const uploaded = await upload('pen cup.ufp', sample('pen-cup.ufp'), { print });
      const selected = await fetch(uploaded.headers.get('location')!.replace(/ufp$/, 'gcode'), {
        method: 'POST',
        headers: { ...headers, 'content-type': 'application/json' },
        body: '{"command":"select","print":true}',
      });
      expect([selected.status, jobs().length]).toEqual([204, 1]);
    },
  );

  it('takes a missing material from the file name', async () => {
    const { upload, jobs } = await serve();
    const bytes = Buffer.concat([
      Buffer.from(';FLAVOR:Marlin\n;TIME:60\n;Filament used: 1m\n;Generated with Cura_SteamEngine 5.7.0\n'),
      gcode('a'),
      Buffer.from(';End of Gcode\n'),
    ]);
    expect(await (await upload('PC plate.gcode', bytes, PRINT)).text()).toMatch(
      /^(?=.*Add the material).{1,100}$/,
    );
    await upload('plate_petg.gcode', bytes, PRINT);
    await upload('bracket_HIPS.gcode', BRACKET, PRINT);
    expect(jobs().map(({ material }) => material)).toEqual(['PETG', expect.not.stringContaining('HIPS')]);
  });

  it("requires the file's colour, unless its name asks for any", async () => {
    const { upload, jobs } = await serve();
    for (const name of ['many colours.gcode', 'bracket_AnyColor.gcode']) await upload(name, BRACKET, PRINT);
    expect(jobs().map(({ materials }) => materials[0]?.colourRequired)).toEqual([true, false]);
  });

  it('refuses with a sentence in plain text', async () => {
    const { solo, upload, uploadUrl, headers } = await serve();
    const post = (type: string, body: string) =>
      fetch(uploadUrl, { method: 'POST', headers: { ...headers, 'content-type': type }, body });
    const form = 'multipart/form-data; boundary=b';
    const responses = [
      await upload('a.gcode', Buffer.alloc(0)),
      await upload('a'.repeat(300), gcode('large', 3_000_000)),
      await post('application/json', '{}'),
      await post(form, ''),
      await post(form, '--b--\r\n'),
      await post(
        form,
        `--b\r\nContent-Disposition: form-data; name="file"; filename="a.gcode"\r\n\r\n${gcode('cut').toString()}`,
      ),
    ];
    solo.failNext(new Unavailable('no leader found yet'));
    responses.push(await upload('a.gcode', BRACKET, PRINT));
    solo.setMode('readOnly');
    responses.push(await upload('a.gcode', BRACKET, PRINT));
    expect(responses.map(({ status }) => status)).toEqual([422, 400, 400, 400, 400, 400, 503, 503]);
    for (const response of responses)
      expect([response.headers.get('content-type'), await response.text()]).toEqual([
        'text/plain',
        expect.stringMatching(/^[A-Z].+\.$/),
      ]);
    expect(solo.shop.files.size).toBe(0);
  });

  it('keeps nothing of a cancelled upload', async () => {
    const { solo, uploadUrl, headers } = await serve();
    const sending = request(uploadUrl, {
      method: 'POST',
      headers: { ...headers, 'content-type': 'multipart/form-data; boundary=b' },
    });
    sending.on('error', () => undefined);
    sending.write(
      `--b\r\nContent-Disposition: form-data; name="file"; filename="a.gcode"\r\n\r\n${BRACKET.toString()}`,
    );
    const stored = () => expect.poll(() => listDirectory(solo.filesDirectory));
    await stored().toHaveLength(1);
    sending.destroy();
    await stored().toEqual([]);
  });
});

describe('access', () => {
  const version = async (origin: string, key: string) =>
    (await fetch(`${origin}/octoprint/api/version`, { headers: { 'x-api-key': key } })).status;

  it.each(['slicer', 'spoolman'] as const)('lets a %s token open nothing else', async (scope) => {
    const served = await serveIntegrations();
    const { token, bearer } = await addToken(served.auth, scope);
    for (const path of ['/api/v2/jobs', '/api/v1/printers'])
      expect((await call(served, 'GET', path, undefined, bearer)).status).toBe(401);
    expect((await call(served, 'POST', SESSION_PATH, { method: 'token', token })).status).toBe(401);
    expect(await version(served.url, token)).toBe(scope === 'slicer' ? 200 : 401);
  });

  it('serves the network only these APIs and their own tokens, even with --no-auth', async () => {
    const { url, lanUrl, auth } = await serveIntegrations(true);
    const admin = await addToken(auth, 'admin');
    const slicer = await addToken(auth, 'slicer');
    expect([await version(url, 'any'), await version(lanUrl, slicer.token)]).toEqual([200, 200]);
    await slicer.revoke();
    for (const key of ['any', OWNER_TOKEN, admin.token, slicer.token])
      expect(await version(lanUrl, key)).toBe(401);
    for (const path of ['/', '/api/v2/jobs', '/api/v1/printers', '/metrics']) {
      const { status, headers } = await fetch(lanUrl + path, { headers: admin.bearer });
      expect([status, headers.get('connection')]).toEqual([404, 'close']);
    }
  });
});
