import { expect, it } from 'vitest';
import { watchPublicAuthorities } from '../testing/public-authorities.ts';
import { credentialsOf } from './secure.ts';
import { TestShop } from './testing/shop.ts';

it('links read none of the public authorities, which would hold up every start', async () => {
  const identity = await new TestShop().identityOf('a');
  const timesRead = watchPublicAuthorities();
  credentialsOf(identity);
  expect(timesRead()).toBe(0);
});
