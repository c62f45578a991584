/** Parts over `/api/v2`. Their rules are tested in the domain. */
import { readFileSync } from 'node:fs';
import { beforeEach, expect, it, onTestFinished } from 'vitest';
import { gcode, sha256 } from '../../files/library/testing/gcode.ts';
import { samplePath } from '../../files/slicer/testing/files.ts';
import { call, rawRequest, serveSolo, type TestServer, write } from '../../test/support/http.ts';
import { addToken, OWNER_TOKEN } from '../auth/testing/sessions.ts';

const OWNER = { authorization: `Bearer ${OWNER_TOKEN}` };
const BOX = readFileSync(samplePath('parts-box.gcode.3mf'));
const LID = gcode('lid', 1_000);
const lid = {
  id: 'lid',
  name: 'Lid',
  plates: [
    { fileId: sha256(BOX), plate: 2, quantity: 1 },
    { fileId: sha256(LID), quantity: 4 },
  ],
};

let served: TestServer;
beforeEach(async () => {
  served = await serveSolo(null, undefined, false);
  onTestFinished(() => served.http.close());
  await upload('box.gcode.3mf', BOX);
  await upload('lid.gcode', LID);
});

const upload = async (name: string, bytes: Buffer): Promise<unknown> =>
  JSON.parse((await rawRequest(served, 'POST', `/api/v2/files?name=${name}`, OWNER, bytes)).text);
const post = (path: string, body: object, headers: Record<string, string> = OWNER) =>
  write(served, 'POST', path, body, headers);
const get = async (path: string) => (await call(served, 'GET', `/api/v2${path}`, undefined, OWNER)).body;

it("gives each plate's part in a file's record and in the answer to its upload", async () => {
  expect(await upload('again.3mf', BOX)).toMatchObject({
    entity: { plates: [{ part: 'PT-0001' }, { part: 'PT-0002' }] },
  });
  await post('/parts', lid);
  expect(await get(`/files/${sha256(BOX)}`)).toMatchObject({
    plates: [{ part: 'PT-0001' }, { part: 'lid' }],
  });
});

it('does not list a merged part, whose id still works', async () => {
  await post('/jobs', { id: 'J', part: 'PT-0002' });
  await post('/jobs', { part: 'PT-0001' });
  expect(await post('/parts', lid)).toMatchObject({ status: 201, body: { id: 'lid' } });

  expect(await get('/parts')).toMatchObject({ items: [{ id: 'PT-0001' }, { id: 'lid' }] });
  expect(await get(`/parts?fileId=${sha256(LID)}`)).toMatchObject({ items: [{ id: 'lid' }] });
  expect(await get('/parts/PT-0002')).toMatchObject({ id: 'lid' });
  for (const part of ['lid', 'PT-0002'])
    expect(await get(`/jobs?part=${part}`)).toMatchObject({ items: [{ id: 'J', name: 'Lid' }] });
});

it("answers 403 if a submitter takes a plate from a product's part", async () => {
  const product = { sku: 'LID', name: 'Lid', parts: [{ part: 'PT-0002', quantity: 1, colour: 'Red' }] };
  expect((await post('/products', product)).status).toBe(201);
  const { bearer } = await addToken(served.auth, 'submitter');
  expect(await post('/parts', { ...lid, id: undefined }, bearer)).toMatchObject({
    status: 403,
    body: { code: 'notYours' },
  });
});
