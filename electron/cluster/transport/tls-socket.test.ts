import { expect, it } from 'vitest';
import { spyOnRootCerts } from '../../test/support/root-certs-spy.ts';
import { createCredentials } from './tls-socket.ts';
import { TestShop } from './testing/shop.ts';

it('does not load the public CAs, which would slow down startup', async () => {
  const identity = await new TestShop().issueIdentity('a');
  const timesRead = spyOnRootCerts();
  createCredentials(identity);
  expect(timesRead()).toBe(0);
});
