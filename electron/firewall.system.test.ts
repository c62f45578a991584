/** A workstation behind a firewall, on a virtual network. */
import { expect, it } from 'vitest';
import { mayMakeNetworks } from './discovery/testing/namespaces.ts';
import { belongs, computers, founded, invitation, network } from './testing/lan-people.ts';
import { until } from './testing/until.ts';

const LINK_PORT = 7100;
/** Time to start, join and be probed on a busy machine. */
const PATIENCE_MS = 60_000;

it.runIf(mayMakeNetworks)(
  "a firewalled workstation works over outbound connections and warns until it is reachable",
  async () => {
    const lan = network();
    const first = await founded(lan);
    // Both hosts get the same Docker address, so dialling the peer there reaches the caller itself.
    first.host.installDocker();
    const text = await invitation(first, 'invitation');
    const [shut] = await computers(lan, [2]);
    if (shut === undefined) throw new Error('Expected one workstation.');
    shut.host.installDocker();
    shut.host.shut(LINK_PORT);
    shut.start('--join', text, '--name', 'Laser-PC');
    await until('it belongs to the shop', () => belongs(shut, 2), PATIENCE_MS);
    const unreachable = { code: 'unreachable', port: LINK_PORT };
    await until('it says so', async () => (await shut.findings()).length > 0, PATIENCE_MS);
    expect(await shut.findings()).toEqual([unreachable]);
    expect(await shut.adds('P-1')).toBe(true);
    expect(await first.findings()).toEqual([]);
    shut.host.reopen(LINK_PORT);
    await until('the warning to clear', async () => (await shut.findings()).length === 0, PATIENCE_MS);
  },
);
