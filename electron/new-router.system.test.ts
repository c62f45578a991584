/** All workstations change address at once and multicast is blocked, so discovery cannot help. */
import { describe, expect, it } from 'vitest';
import { mayMakeNetworks } from './discovery/testing/namespaces.ts';
import { computers, founded, invitation, network } from './testing/lan-people.ts';
import type { LanWorkstation } from './testing/lan-workstation.ts';
import { until } from './testing/until.ts';

const PATIENCE_MS = 60_000;

const selfOf = (one: LanWorkstation) =>
  until('its answer', async () => (await one.membership())?.members.find(({ self }) => self));

/** Returns the ID and address that the workstation reports for itself. */
async function shownAt(one: LanWorkstation) {
  const { id, link } = await selfOf(one);
  if (link === null) throw new Error(`${id} shows no address`);
  return { id, address: link };
}

describe.runIf(mayMakeNetworks)('a shop with a new router', () => {
  it("recovers once any workstation, even a learner, is given the new addresses", async () => {
    const lan = network();
    const first = await founded(lan);
    const text = await invitation(first, 'invitation');
    const joining = await computers(lan, [2, 3, 4]);
    for (const one of joining) one.start('--join', text);
    const all = [first, ...joining];
    const areWell = async () =>
      (await Promise.all(all.map((one) => one.membership()))).every(
        (now) => now?.mode === 'well' && now.members.filter(({ reachable }) => reachable).length === 4,
      );
    await until('four members', areWell, PATIENCE_MS);
    const rows = await Promise.all(all.map(selfOf));
    const voters = all.filter((_, n) => rows[n]?.voter);
    const [told = first] = all.filter((one) => !voters.includes(one));
    expect(voters).toHaveLength(3);

    await Promise.all(all.map((one) => one.stop('SIGKILL')));
    for (const [n, { host }] of all.entries()) {
      host.withoutMulticast();
      host.readdress(`10.88.0.${n + 1}/24`);
    }
    for (const one of all) one.start();
    await until('reading only', async () => (await told.membership())?.mode === 'readingOnly', PATIENCE_MS);
    const shown = await Promise.all(voters.map(shownAt));
    for (const { address } of shown) expect(address.host).toMatch(/^10\.88\./);

    const { id } = await shownAt(voters[0] ?? first);
    const { address } = await shownAt(voters[1] ?? first);
    expect(await told.manage({ action: 'find', id, address })).toMatchObject({ code: 'notThere' });
    for (const one of shown)
      expect(await told.manage({ action: 'find', ...one })).toMatchObject({ ok: true });
    await until('all reach all', areWell, PATIENCE_MS);
    expect(await told.adds('P-found')).toBe(true);
  });
});
