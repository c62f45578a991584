import { expect, it } from 'vitest';
import { watchPublicAuthorities } from '../testing/public-authorities.ts';
import { credentialsOf } from './secure.ts';
import { TestShop } from './testing/shop.ts';

it("does not load the public CAs, which would slow down startup", async () => {
  const identity = await new TestShop().identityOf('a');
  const timesRead = watchPublicAuthorities();
  credentialsOf(identity);
  expect(timesRead()).toBe(0);
});
