import { expect, it } from 'vitest';
import { connectDetector } from '../testing/detector.ts';
import { OrderShop } from '../testing/orders.ts';
import { detectorOf } from './schema.ts';

const url = 'http://printguard.local:8000';
const withToken = (id: string) =>
  ({
    type: 'detector.connect',
    url,
    secret: { id, keyId: '0'.repeat(64), ciphertext: 'A'.repeat(64) },
  }) as const;

it('keeps only the latest token', () => {
  const shop = new OrderShop().do(withToken('first'), withToken('second'));
  expect(detectorOf(shop)).toMatchObject({ url, secretName: 'second' });
  expect([...shop.secrets.keys()]).toEqual(['second']);
});

it('does not carry the token over to a new address', () => {
  const shop = new OrderShop().do(withToken('first'), connectDetector('http://other.local'));
  expect(detectorOf(shop)).toMatchObject({ url: 'http://other.local', secretName: null });
  expect(shop.secrets.size).toBe(0);
});

it('deletes the token with the detector, and lets a retry succeed', () => {
  const disconnect = { type: 'detector.disconnect' } as const;
  const shop = new OrderShop().do(withToken('first'), disconnect, disconnect);
  expect([detectorOf(shop), shop.secrets.size]).toEqual([null, 0]);
});
