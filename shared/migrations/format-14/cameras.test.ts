import { expect, it } from 'vitest';
import { migrated } from '../testing/migrated.ts';
import { TO_FORMAT_14 } from './migration.ts';

const seal = (_prefix: string, value: string) => ({ id: `sealed ${value}` });

it.each([
  ['rtsps://nvr:7441/aB3xToken', undefined, 'rtsps://nvr:7441/***', ['sealed aB3xToken']],
  ['http://cam/token/snap.cgi?***', 'query', 'http://cam/***', ['sealed token/snap.cgi?', 'query']],
  ['rtsp://cam/user=***', 'query', 'rtsp://cam/***', ['sealed user=', 'query']],
  ['http://cam?***', 'query', 'http://cam?***', ['query']],
  ['http://cam/', undefined, 'http://cam/', undefined],
  [null, undefined, null, undefined],
])('hides the path of the camera address %s', (cameraUrl, cameraQuerySecretName, shown, names) => {
  const printers = [{ id: 'P', connection: { cameraUrl, cameraQuerySecretName } }];
  const shop = migrated(TO_FORMAT_14, { printers }, {}, { seal });
  expect(shop.get('printers', 'P')?.['connection']).toEqual({
    cameraUrl: shown,
    cameraPathSecretNames: names,
  });
  expect(shop.rows('secrets').map(({ id }) => id)).toEqual(names?.filter((name) => name !== 'query') ?? []);
});
