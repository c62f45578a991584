/** A workstation behind a firewall, on a virtual network. */
import { expect, it } from 'vitest';
import { canCreateNetworks } from '../../cluster/discovery/testing/namespaces.ts';
import {
  isActiveMember,
  createComputers,
  bootstrapShop,
  createInvitation,
  createNetwork,
} from '../support/lan-setup.ts';
import { until } from '../support/until.ts';

const PEER_PORT = 7100;
/** Time to start, join and be probed on a busy machine. */
const TIMEOUT_MS = 60_000;

it.runIf(canCreateNetworks)(
  'a firewalled workstation works over outbound connections and warns until it is reachable',
  async () => {
    const lan = createNetwork();
    const first = await bootstrapShop(lan);
    // Both hosts get the same Docker address, so dialling the peer there reaches the caller itself.
    first.host.installDocker();
    const text = await createInvitation(first, 'invitation');
    const [firewalled] = await createComputers(lan, [2]);
    if (firewalled === undefined) throw new Error('Expected one workstation.');
    firewalled.host.installDocker();
    firewalled.host.blockPort(PEER_PORT);
    firewalled.start('--join', text, '--name', 'Laser-PC');
    await until('the node to join', () => isActiveMember(firewalled, 2), TIMEOUT_MS);
    const unreachable = { code: 'unreachable', port: PEER_PORT, system: 'linux' };
    await until('a health warning', async () => (await firewalled.healthWarnings()).length > 0, TIMEOUT_MS);
    expect(await firewalled.healthWarnings()).toEqual([unreachable]);
    expect(await firewalled.addPrinter('P-1')).toBe(true);
    await expect
      .poll(() => first.healthWarnings(), { timeout: TIMEOUT_MS })
      .toMatchObject([{ code: 'member', warning: unreachable }]);
    firewalled.host.unblockPort(PEER_PORT);
    await until(
      'the warning to clear',
      async () => (await firewalled.healthWarnings()).length === 0,
      TIMEOUT_MS,
    );
  },
);
