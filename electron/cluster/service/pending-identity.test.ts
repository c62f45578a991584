import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { createAuthority } from '../membership/identity/authority.ts';
import { MAX_CHAIN } from '../membership/identity/verify-certificate.ts';
import { createKeyStore } from '../membership/identity/key-store.ts';
import { createPendingIdentity, saveGrant } from './pending-identity.ts';

it('saveGrant keeps the newest certificates of a CA chain that exceeds the store limit', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'printraft-prospect-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  const newest = await createAuthority({ clusterId: 'cluster-1', generation: 0 });
  const chain = [...Array.from({ length: MAX_CHAIN }, (_, n) => btoa(`earlier ${n}`)), newest.certificate];
  const store = createKeyStore(directory);
  const identity = await createPendingIdentity();
  const authorityKey = { generation: MAX_CHAIN, key: newest.privateKey };
  await saveGrant(store, identity, { leaf: btoa('leaf'), chain, authorityKey });
  expect((await store.readNode())?.chain.at(-1)).toBe(newest.certificate);
});
