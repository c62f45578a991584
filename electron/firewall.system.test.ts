/** A workstation that nobody can reach, as behind a firewall, on a network of the test's own. */
import { expect, it } from 'vitest';
import { mayMakeNetworks } from './discovery/testing/namespaces.ts';
import { belongs, computers, founded, invitation, network } from './testing/lan-people.ts';
import { until } from './testing/until.ts';

const LINK_PORT = 7100;
/** For a program that starts, joins and is tried by another one, on a busy machine. */
const PATIENCE_MS = 60_000;

it.runIf(mayMakeNetworks)(
  'a workstation that nobody can reach says so until that ends, and works through the connections that it opens itself',
  async () => {
    const lan = network();
    const first = await founded(lan);
    // Whoever tries this address of the other one reaches itself.
    first.host.installDocker();
    const text = await invitation(first, 'invitation');
    const [shut] = await computers(lan, [2]);
    if (shut === undefined) throw new Error('There is one.');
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
    await until('it says so no more', async () => (await shut.findings()).length === 0, PATIENCE_MS);
  },
);
