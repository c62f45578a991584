import { expect, it } from 'vitest';
import { ShopFixture } from '../testing/shop-fixture.ts';

const set = (id: string, key: string) =>
  ({ type: 'secret.set', id, keyId: key.repeat(64), ciphertext: 'A'.repeat(64) }) as const;

it('accepts another shop key only once the last secret is deleted', () => {
  const shop = new ShopFixture().do(set('first', 'a'), set('second', 'a'), {
    type: 'secret.delete',
    id: 'first',
  });
  expect(shop.refusal(set('third', 'b'))).toMatchObject({ code: 'shopKeyMissing' });
  shop.do({ type: 'secret.delete', id: 'second' }, set('third', 'b'));
  expect([...shop.secrets.keys()]).toEqual(['third']);
});
