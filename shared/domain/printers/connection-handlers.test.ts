import { beforeEach, describe, expect, it } from 'vitest';
import { CommandSchema } from '../commands.ts';
import { clearPlate, connect, CONNECTED_SETUP, fileJob, reportsOf } from '../testing/connected.ts';
import { printer, ShopFixture } from '../testing/shop-fixture.ts';

let shop: ShopFixture;
beforeEach(() => void (shop = new ShopFixture().do(...CONNECTED_SETUP)));

const secret = { id: 'printer.1', keyId: '0'.repeat(64), ciphertext: 'AAAA' };
const connection = () => shop.printer('P1').connection;
const identify = (info: object, id = 'P1') => reportsOf(shop, id).identify(info);

it('keeps the key, the pins and a clear plate only while the address stays the same', () => {
  shop.do(identify({ identity: 'A' }), connect('P1', { secret }), connect('P1', { url: 'http://p1.local/' }));
  expect(shop.printer('P1')).toMatchObject({
    state: 'ready',
    connection: { secretName: secret.id, identity: 'A' },
  });
  shop.do(connect('P1', { url: 'elsewhere' }));
  expect(shop.printer('P1')).toMatchObject({
    state: 'plate',
    connection: { secretName: null, identity: null },
  });
  expect(shop.secrets.size).toBe(0);
});

const camera = { cameraUrl: 'rtsp://cam/main', cameraSecret: { ...secret, id: 'printer.2' } };

it.each([
  [{}, ['printer.2']],
  [{ cameraUrl: 'rtsp://cam/sub', url: 'elsewhere' }, ['printer.2']],
  [{ cameraUrl: 'rtsp://impostor/main' }, []],
  [{ ...camera, cameraUrl: null }, []],
  [{ cameraSecret: null }, []],
])("keeps a camera's login only for the same camera: %j", (change, names) => {
  shop.do(connect('P1', camera), connect('P1', change));
  expect([connection()?.cameraSecretName, [...shop.secrets.keys()]]).toEqual([names[0] ?? null, names]);
});

const withPath = { cameraUrl: 'http://cam/***', cameraPathSecret: { ...secret, id: 'printer.3' } };

it.each([
  [{}, 'http://cam/***', ['printer.3']],
  [{ cameraUrl: 'http://cam/***', cameraSecret: null }, 'http://cam/***', ['printer.3']],
  [{ ...withPath, cameraPathSecret: { ...secret, id: 'printer.4' } }, 'http://cam/***', ['printer.4']],
  [{ cameraUrl: 'http://cam/' }, 'http://cam/', []],
  [{ cameraUrl: null }, null, []],
])("keeps a camera's path only while its address hides one: %j", (change, url, names) => {
  shop.do(connect('P1', withPath), connect('P1', change));
  expect([connection()?.cameraUrl, connection()?.cameraPathSecretNames ?? []]).toEqual([url, names]);
  expect([...shop.secrets.keys()]).toEqual(names);
  expect(JSON.stringify(shop.archive.activity.at(shop.archive.activity.length - 1))).not.toContain('//cam');
});

it.each(['http://impostor/***', 'http://cam:81/***'])(
  'asks for the whole address in place of %s',
  (cameraUrl) => {
    expect(shop.do(connect('P1', withPath)).refusal(connect('P1', { cameraUrl }))).toEqual({
      code: 'badAddress',
      params: { field: 'cameraUrl' },
    });
  },
);

it.each(['printer.disconnect', 'printer.retire'] as const)('%s deletes the keys', (type) => {
  shop.do(connect('P1', { secret, ...camera, ...withPath }), { type, id: 'P1' });
  expect([connection(), shop.secrets.size]).toEqual([null, 0]);
});

it('keeps the attempt and the identity when the address is corrected in mid-print', () => {
  shop.do(identify({ identity: 'A' }), fileJob('J'), { type: 'job.start', id: 'J', printer: 'P1' });
  shop.do(reportsOf(shop, 'P1').advance('starting'), connect('P1', { url: 'elsewhere' }));
  expect(connection()?.identity).toBe('A');
  expect(shop.do(reportsOf(shop, 'P1').end('done')).job('J').status).toBe('Done');
});

it('does not carry a clear plate over to a new address during an upload', () => {
  shop.do(fileJob('J'), { type: 'job.start', id: 'J', printer: 'P1' }, connect('P1', { url: 'elsewhere' }));
  expect(shop.refusal(reportsOf(shop, 'P1').advance('starting'))).toMatchObject({ code: 'doesNotFit' });
});

it('replaces a pin only after a person trusts the printer again', () => {
  shop.do(identify({ fingerprint: 'A' }), identify({ fingerprint: 'B' }));
  expect(connection()?.fingerprint).toBe('A');
  shop.do(connect('P1', { retrust: true })).do(identify({ fingerprint: 'B' }));
  expect(connection()?.fingerprint).toBe('B');
});

it('refuses a second record with the same address or serial number', () => {
  const duplicate = { code: 'duplicatePrinter', params: { printer: 'P1' } };
  expect(shop.refusal(connect('P2', { url: 'https://P1.local' }))).toEqual(duplicate);
  shop.do(connect('P1', { kind: 'bambu', serial: 'A' }), connect('P2', { kind: 'bambu' }));
  expect(shop.refusal(identify({ identity: 'A' }, 'P2'))).toEqual(duplicate);
});

it('lets two identified printers exchange addresses, and keeps telling them apart', () => {
  shop.do(identify({ identity: 'A' }), identify({ identity: 'B' }, 'P2'));
  expect(shop.refusal(connect('P1', { url: 'p2.local', retrust: true }))).toMatchObject({
    code: 'duplicatePrinter',
  });
  shop.do(connect('P1', { url: 'p2.local' }), connect('P2', { url: 'p1.local' }));
  expect(connection()).toMatchObject({ url: 'http://p2.local', identity: 'A' });
});

it('judges files by the traits alone, for a kind that this build does not know', () => {
  const traits = { formats: ['3mf'], uniqueIdentity: false };
  const start = { type: 'job.start', id: 'J', printer: 'P1' } as const;
  shop.do(
    Object.assign(connect('P1', { traits }), { kind: 'newer' }),
    { type: 'printer.clear', id: 'P1' },
    fileJob('J'),
  );
  expect(shop.refusal(start)).toMatchObject({ params: { reasons: [{ code: 'format' }] } });
  expect(shop.do(identify({ traits: { ...traits, formats: ['gcode'] } })).try(start).ok).toBe(true);
});

it('lets no client command set the traits', () => {
  const before = connection();
  const traits = { ...before?.traits, formats: ['3mf'] };
  for (const command of [connect('P1', { traits }), identify({ traits })])
    for (const input of [command, { type: 'batch', commands: [command] }])
      expect(CommandSchema.safeParse(input).success).toBe(false);
  const edit = { type: 'printer.edit', id: 'P1', name: 'New', connection: { ...before, traits } };
  expect(CommandSchema.safeParse(edit).data ?? {}).not.toHaveProperty('connection');
  shop.do(connect('P1', { kind: 'bambu' }));
  shop.try({ type: 'activity.undo', id: String(shop.archive.activity.length) });
  expect(connection()?.kind).toBe('bambu');
});

it('fills in only the details that are missing', () => {
  const info = { maker: 'Bambu Lab', model: 'P1S', nozzleUm: 400, slots: 5 };
  shop.do(printer('P3', { model: 'Unknown' }), connect('P3')).do(identify(info), identify(info, 'P3'));
  expect(shop.printer('P3')).toMatchObject({ model: 'P1S', nozzlesUm: [400], slots: 5 });
  expect(shop.printer('P1').model).toBe('MK4S');
});

it('adds slots that are reported later, and removes none', () => {
  shop
    .do(identify({ slots: null }))
    .do(identify({ slots: 8 }))
    .do(identify({ slots: 4 }));
  expect(shop.printer('P1').slots).toBe(8);
});

it('assigns owners without an activity, and skips assignments from before a reconnection', () => {
  const stale = reportsOf(shop, 'P1').assign('node-1');
  const { length } = shop.do({ type: 'printer.disconnect', id: 'P1' }, connect('P1')).archive.activity;
  expect(shop.try(stale)).toMatchObject({ ids: [] });
  shop.do(reportsOf(shop, 'P1').assign('node-2'));
  expect([connection()?.owner, shop.archive.activity.length]).toEqual(['node-2', length]);
});

describe('start options', () => {
  const choose = (startOptions: object | null, more: object = {}) => connect('P1', { startOptions, ...more });

  it('stores only what was chosen, until it is reset or the kind changes', () => {
    shop.do(
      choose({ a: 'on', b: 'off', c: 'on' }),
      choose({ a: null, b: 'on' }),
      connect('P1', { url: 'moved' }),
    );
    expect(connection()?.startOptions).toEqual({ b: 'on', c: 'on' });
    for (const reset of [choose(null), choose({ b: null, c: null }), connect('P1', { kind: 'octoprint' })]) {
      shop.do(choose({ b: 'on' }), reset);
      expect(connection()).not.toHaveProperty('startOptions');
    }
  });

  it('changes nothing else, so that the session, the key and a confirmation stay', () => {
    shop.do(connect('P1', { secret }), { type: 'printer.edit', id: 'P1', autoDispatch: true });
    const before = shop.do(clearPlate(shop, 'P1')).printer('P1');
    expect(before.connection?.confirmation).toBeTruthy();
    expect(shop.do(choose({ a: 'on' }, { cameraUrl: null })).printer('P1')).toEqual({
      ...before,
      connection: { ...before.connection, startOptions: { a: 'on' } },
    });
    expect(shop.archive.activity.get(String(shop.archive.activity.length))?.action).toBe(
      'printer.startOptions',
    );
  });

  it.each([{ secret }, { url: 'moved' }, { cameraUrl: 'http://camera' }, { retrust: true }])(
    'reconnects if %j is saved too',
    (more) => {
      const before = connection()!.revision;
      shop.do(choose({ a: 'on' }, more));
      expect(connection()?.revision).toBeGreaterThan(before);
    },
  );
});
