/** The shop stays writable when computers shut down for the night, or cannot all reach each other. */
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { runCli } from '../../cli/testing/run-cli.ts';
import { canCreateNetworks } from '../../cluster/discovery/testing/namespaces.ts';
import { bootstrapShop, createComputers, createInvitation, createNetwork } from '../support/lan-setup.ts';
import { fetchMetrics } from '../support/metrics.ts';
import { fetchAsOwner } from '../support/owner.ts';
import { startShop } from '../support/shop-processes.ts';
import { until } from '../support/until.ts';

const TIMEOUT_MS = 60_000;

describe('an always-on workstation', () => {
  it('works alone after the others quit, and can fail once they are back', async () => {
    const shop = await startShop();
    onTestFinished(() => shop.stopAll());
    const cli = (number: number, ...args: string[]) => runCli(new URL(shop.url(number)).host, args);
    const write = (number: number, ...args: string[]) =>
      until(`a write on ${number}`, async () => (await cli(number, ...args)).code === 0, TIMEOUT_MS);
    const voters = async () => {
      const members = JSON.parse((await cli(2, 'members', '--json')).stdout) as { voter: boolean }[];
      return members.filter(({ voter }) => voter).length;
    };
    await write(3, 'members', 'pin', shop.id(2));

    await shop.kill(3, 'SIGTERM');
    await shop.kill(1, 'SIGTERM');
    await write(2, 'members', 'rename', shop.id(2), 'Renamed at night');
    expect(await voters()).toBe(1);

    await shop.startAll();
    await until('three voters', async () => (await voters()) === 3, TIMEOUT_MS);
    // Each write follows one of the change's two log entries.
    for (const number of [1, 3]) await write(number, 'members', 'unpin', shop.id(number));
    await shop.kill(2);
    await write(1, 'members', 'unpin', shop.id(2));
    expect((await cli(1, 'members')).stdout).toContain('Renamed at night');
  });
});

describe('a shop of two', () => {
  it('says which workstation has the only copy of a change, and when the other last synced', async () => {
    const shop = await startShop({ workstations: 2 });
    onTestFinished(() => shop.stopAll());
    const cli = (...args: string[]) => runCli(new URL(shop.url(1)).host, args);
    const health = async () => (await fetchAsOwner(`${shop.url(1)}/api/v2/health`)).text();
    await until('the pin', async () => (await cli('members', 'pin', shop.id(1))).code === 0);
    await until('a sync', () => existsSync(join(shop.directory(2), 'records', 'sync.json')));
    await shop.kill(2, 'SIGTERM');
    const stoppedAt = Date.now();

    await until('a write', async () => (await cli('members', 'rename', shop.id(1), 'Office')).code === 0);
    await until('the warning', async () => (await health()).includes('only on this computer'));
    expect((await cli('status')).stdout).toContain('only on this computer');
    await shop.kill(1);
    await shop.start(2);

    const offForMs = Date.now() - stoppedAt;
    const metric = await fetchMetrics(shop.url(2));
    expect(metric('printraft_stale_seconds') * 1_000).toBeGreaterThanOrEqual(offForMs);
  });
});

describe.runIf(canCreateNetworks)('a workstation that reaches a peer but not the leader', () => {
  it('can write and read again', async () => {
    const lan = createNetwork();
    const leader = await bootstrapShop(lan);
    const invitation = await createInvitation(leader, 'invitation');
    const others = await createComputers(lan, [2, 3]);
    for (const node of others) node.start('--join', invitation);
    const cutOff = others[1]!;
    await until('three voters', async () => (await cutOff.membership())?.mode === 'healthy', TIMEOUT_MS);

    execFileSync('ip', ['-n', leader.host.namespace, 'rule', 'add', 'to', '10.77.0.3', 'blackhole']);

    await until('a write', () => cutOff.addPrinter('P-1'), TIMEOUT_MS);
    expect(await leader.addPrinter('P-2')).toBe(true);
    expect(await cutOff.request('GET', '/api/v2/printers')).toContain('P-2');
  });
});
