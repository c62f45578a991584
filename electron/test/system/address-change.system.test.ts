/** All workstations change address at once and multicast is blocked, so discovery cannot help. */
import { describe, expect, it } from 'vitest';
import { canCreateNetworks } from '../../cluster/discovery/testing/namespaces.ts';
import { createComputers, bootstrapShop, createInvitation, createNetwork } from '../support/lan-setup.ts';
import type { LanWorkstation } from '../support/lan-workstation.ts';
import { until } from '../support/until.ts';

const TIMEOUT_MS = 60_000;

const selfOf = (node: LanWorkstation) =>
  until('a response', async () => (await node.membership())?.members.find(({ self }) => self));

/** Returns the ID and address that the workstation reports for itself. */
async function reportedAddress(node: LanWorkstation) {
  const { id, peerAddress } = await selfOf(node);
  if (peerAddress === null) throw new Error(`${id} shows no address`);
  return { id, address: peerAddress };
}

describe.runIf(canCreateNetworks)('a shop with a new router', () => {
  it('recovers once any workstation, even a learner, is given the new addresses', async () => {
    const lan = createNetwork();
    const first = await bootstrapShop(lan);
    const text = await createInvitation(first, 'invitation');
    const joining = await createComputers(lan, [2, 3, 4]);
    for (const node of joining) node.start('--join', text);
    const all = [first, ...joining];
    const allHealthy = async () =>
      (await Promise.all(all.map((node) => node.membership()))).every(
        (now) => now?.mode === 'healthy' && now.members.filter(({ reachable }) => reachable).length === 4,
      );
    await until('four members', allHealthy, TIMEOUT_MS);
    const rows = await Promise.all(all.map(selfOf));
    const voters = all.filter((_, n) => rows[n]?.voter);
    const [learner = first] = all.filter((node) => !voters.includes(node));
    expect(voters).toHaveLength(3);

    await Promise.all(all.map((node) => node.stop('SIGKILL')));
    for (const [n, { host }] of all.entries()) {
      host.withoutMulticast();
      host.changeAddress(`10.88.0.${n + 1}/24`);
    }
    for (const node of all) node.start();
    await until('read-only mode', async () => (await learner.membership())?.mode === 'readOnly', TIMEOUT_MS);
    const shown = await Promise.all(voters.map(reportedAddress));
    for (const { address } of shown) expect(address.host).toMatch(/^10\.88\./);

    const { id } = await reportedAddress(voters[0] ?? first);
    const { address } = await reportedAddress(voters[1] ?? first);
    expect(await learner.manage({ action: 'find', id, address })).toMatchObject({ code: 'notResponding' });
    for (const node of shown)
      expect(await learner.manage({ action: 'find', ...node })).toMatchObject({ ok: true });
    await until('full connectivity', allHealthy, TIMEOUT_MS);
    expect(await learner.addPrinter('P-found')).toBe(true);
  });
});
