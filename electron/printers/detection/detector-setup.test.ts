import { expect, it } from 'vitest';
import type { CameraView } from '#shared/contract/camera.ts';
import { DetectorAction, DetectorConnection, formatDetectorTest } from '#shared/contract/detector.ts';
import { printer, ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { DetectorSetup } from './detector-setup.ts';
import { startPrintGuard } from './testing/printguard.ts';

const jpegOf = (name: string) => Buffer.concat([Buffer.from([0xff, 0xd8, 0xff]), Buffer.from(name)]);
const viewOf = (name: string, ageMs = 0): CameraView => ({
  frame: { id: '1', type: 'image/jpeg', bytes: jpegOf(name), ageMs },
  problem: null,
});

/** `Idle` and `Busy` have cameras, and `Blind` has none. Secrets are only encoded. */
function setUp(viewCamera: (printer: string) => CameraView = viewOf) {
  const shop = new ShopFixture().do(printer('Blind'), printer('Idle'), printer('Busy'));
  const statuses = new Map([
    ['Blind', { camera: false, state: 'printing' }],
    ['Idle', { camera: true, state: 'idle' }],
    ['Busy', { camera: true, state: 'printing' }],
  ] as const);
  const setup = new DetectorSetup({
    shop: () => shop,
    submit: (command) => Promise.resolve(shop.try(command)),
    readSecret: (name) => Promise.resolve(atob(shop.secrets.get(name)?.ciphertext ?? '') || null),
    commitSecret: (id, value, submit) => submit({ id, keyId: '0'.repeat(64), ciphertext: btoa(value) }),
    loopbackOnly: true,
    statuses: () => statuses,
    viewCamera: (id) => viewCamera(id),
  });
  const send = (action: object) => setup.handlers.detector(DetectorAction.parse(action), {}, undefined);
  const connect = (url: string, token?: string) => send({ action: 'connect', connection: { url, token } });
  async function test(input: object = {}) {
    const result = await send({ action: 'test', ...input });
    if (!result.ok || !result.test) throw new Error(JSON.stringify(result));
    return { ...result.test, text: formatDetectorTest(ENGLISH, result.test).replace(/[\u2066-\u2069]/g, '') };
  }
  return { shop, statuses, send, connect, test };
}

it("shows a printing camera's picture with its score, and never the token", async () => {
  const server = await startPrintGuard('pg_secret');
  const { connect, test } = setUp();
  expect(await connect(server.url, 'pg_secret')).toEqual({
    ok: true,
    detector: { url: server.url, hasToken: true },
  });
  server.next = [0.849, 0.85];
  expect(await test()).toMatchObject({
    picture: `data:image/jpeg;base64,${jpegOf('Busy').toString('base64')}`,
    text: 'Busy scores 84 of 100, which looks fine. A picture is suspicious from 85.',
  });
  expect((await test({ printer: 'Idle' })).text).toMatch(
    /^Idle scores 85 of 100, which looks like a failed print/,
  );
  expect(server.requests.map(({ picture }) => picture)).toEqual([jpegOf('Busy'), jpegOf('Idle')]);
});

it('sends the token to no other address, whether that is tested or saved', async () => {
  const server = await startPrintGuard('pg_secret');
  const other = await startPrintGuard();
  const { connect, test } = setUp();
  await connect(server.url, 'pg_secret');
  await test({ connection: { url: other.url } });
  await connect(other.url);
  await test();
  expect(other.requests.map(({ authorization }) => authorization)).toEqual([undefined, undefined]);
});

it('names a refused token, and a deleted one', async () => {
  const server = await startPrintGuard('pg_secret');
  const { shop, connect, test } = setUp();
  await connect(server.url, 'pg_revoked');
  expect(await test()).toMatchObject({ problem: 'unauthorized', score: null });
  shop.do({ type: 'secret.deleteAll' });
  expect(await test()).toMatchObject({ problem: 'secretMissing', score: null });
});

it.each<[string, CameraView, string]>([
  ['has failed', { ...viewOf('old'), problem: { code: 'login', detail: '' } }, 'login'],
  ['has only an old picture', viewOf('old', 60_000), 'silent'],
])('tests only the connection if the camera %s', async (_, view, code) => {
  const { url } = await startPrintGuard();
  const tested = await setUp(() => view).test({ connection: { url } });
  expect(tested).toMatchObject({ problem: null, cameraProblem: { code }, picture: null, score: null });
});

it('tests the connection without a camera', async () => {
  const { url } = await startPrintGuard('pg_secret');
  const { statuses, test } = setUp();
  statuses.clear();
  expect(await test({ connection: { url } })).toMatchObject({ problem: 'unauthorized' });
  const tested = await test({ connection: { url, token: 'pg_secret' } });
  expect(tested).toMatchObject({ problem: null, printer: null, score: null });
});

it('says that no detector is connected, and refuses an unknown printer', async () => {
  const { url } = await startPrintGuard();
  const { send, connect, test } = setUp();
  expect(await test()).toMatchObject({ problem: 'notConnected' });
  await connect(url);
  expect(await send({ action: 'test', printer: 'X' })).toMatchObject({ refusal: { params: { id: 'X' } } });
});

it.each([
  ['PrintGuard.local', 'http://printguard.local:8000'],
  [' nas:9000/ ', 'http://nas:9000'],
  ['https://nas/guard/api/v1/classify', 'https://nas/guard'],
  ['http://ada:password@nas', undefined],
  [' 192.168.1.20/ ', 'http://192.168.1.20:8000'],
  ['nas/api/v1/classify', 'http://nas:8000'],
  ['[fd00::20]', 'http://[fd00::20]:8000'],
  ['http://nas:8000/#/settings', 'http://nas:8000'],
  ['http://nas/?token=pg_secret', undefined],
  ['ftp://nas', undefined],
])('reads the address "%s" as %s', (url, expected) => {
  expect(DetectorConnection.safeParse({ url }).data?.url).toBe(expected);
});

it.each([
  [' pg_secret\r\n', 'pg_secret'],
  ['Bearer pg_secret', 'pg_secret'],
  ['Authorization: bearer  pg_secret', 'pg_secret'],
  ['pg_sec\nret', undefined],
])('reads the token %j as %s', (token, expected) => {
  expect(DetectorConnection.safeParse({ url: 'nas', token }).data?.token).toBe(expected);
});
