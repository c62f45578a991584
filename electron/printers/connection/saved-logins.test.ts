import { expect, it } from 'vitest';
import { connect } from '#shared/domain/testing/connected.ts';
import { printer, ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import { savedLogins } from './saved-logins.ts';

const { printers } = new ShopFixture().do(printer('P'), connect('P'));
const record = printers.get('P')!;
const plug = { ...record.connection!.plug!, secretName: 'plug' };
const connection = { ...record.connection!, cameraSecretName: 'camera', plug };
const shop = () => ({ printers: new Map([['P', { ...record, connection }]]) });

it.each([
  [['camera', 'plug'], { camera: true, plug: true }],
  [['plug'], { camera: false, plug: true }],
  [[], { camera: false, plug: false }],
])('counts a login as saved only if its secret is among %j', async (stored: string[], expected) => {
  const readSecret = (name: string) => Promise.resolve(stored.includes(name) ? 'ada:secret' : null);
  expect(await savedLogins({ shop, readSecret }, 'P')).toEqual(expected);
});

it('counts none as saved without the key that opens them', async () => {
  const readSecret = () => Promise.reject(new Error('The shop key is missing.'));
  expect(await savedLogins({ shop, readSecret }, 'P')).toEqual({ camera: false, plug: false });
});
