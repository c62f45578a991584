import { expect, it } from 'vitest';
import { bootstrapCluster } from '../../cluster/service/bootstrap.ts';
import { toTrustStore } from '../../cluster/membership/identity/trust.ts';
import { initialRoster } from '../../cluster/replica/state-machine/initial-roster.ts';
import { classifyNotice } from './notice.ts';

async function createSender(epoch: number) {
  const member = { id: 'a', name: 'Office', http: null, peerAddress: { host: '127.0.0.1', port: 7100 } };
  const { bootstrap, identities } = await bootstrapCluster('Northside', [member], 'c0ffee00', epoch);
  const { leaf = '', chain = [] } = identities[0] ?? {};
  return {
    key: bootstrap.members[0]?.key ?? '',
    trust: toTrustStore(initialRoster(bootstrap), bootstrap),
    notice: { origin: { epoch: 7, name: 'Office', at: 0 }, leaf, chain: [...chain], grant: null },
  };
}

it('believes a member, but not a forger, a replayer or a removed member', async () => {
  const { notice, key, trust } = await createSender(0);
  const stranger = await createSender(0);
  expect(classifyNotice(notice, key, trust, [])).toBe('recoveredElsewhere');
  expect(classifyNotice(stranger.notice, stranger.key, trust, [{ key, epoch: 0 }])).toBeNull();
  expect(classifyNotice(notice, stranger.key, trust, [])).toBeNull();
  expect(classifyNotice(notice, key, { ...trust, tombstones: new Set(['a']) }, [])).toBeNull();
});

it('tells a second recovery from one that this workstation took part in', async () => {
  const { notice, key } = await createSender(0);
  const { trust } = await createSender(9);
  expect(classifyNotice(notice, key, trust, [{ key, epoch: 0 }])).toBe('recoveredTwice');
  expect(classifyNotice(notice, key, trust, [{ key, epoch: 7 }])).toBeNull();
  expect(classifyNotice(notice, key, { ...trust, epoch: 7 }, [{ key, epoch: 0 }])).toBeNull();
});
