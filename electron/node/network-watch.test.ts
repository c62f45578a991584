import type { NetworkInterfaceInfo } from 'node:os';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { formatHealthWarning } from '#shared/contract/health-messages.ts';
import { formatPrinterProblem } from '#shared/contract/printer-messages.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { addressesOnPublicNetworks } from '../platform/operating-system.ts';
import { sourceAddressFor } from '../platform/routes.ts';
import { toProblem } from '../printers/connection/supervisor.ts';
import { DriverError } from '../printers/drivers/driver.ts';
import { NetworkWatch } from './network-watch.ts';

const VPN = '10.5.0.2';
const VIRTUAL_BOX = '192.168.56.1';
const CABLE = '192.168.7.2';
const WIFI = '192.168.1.20';
const adapter = (address: string, mac: string): NetworkInterfaceInfo[] => [
  { address, mac, family: 'IPv4', netmask: '255.255.255.0', internal: false, cidr: null },
];
const ADAPTERS = {
  NordLynx: adapter(VPN, '00:00:00:00:00:00'),
  'Ethernet 2': adapter(VIRTUAL_BOX, '0a:00:27:00:00:0c'),
  'Wi-Fi': adapter(WIFI, '3c:58:c2:11:22:33'),
  'vEthernet (Printers)': adapter(CABLE, 'd8:bb:c1:11:22:33'),
};
const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms);
const subnet = (address: string) => address.replace(/\d+$/, '');

async function watch(gateway: string | null, hosts: string[] = []) {
  const readPublic = vi.fn(() => Promise.resolve([VPN]));
  const network = new NetworkWatch({
    networkInterfaces: () => ADAPTERS,
    sourceAddressFor: (host) =>
      Promise.resolve([VIRTUAL_BOX, CABLE, WIFI].find((own) => subnet(own) === subnet(host)) ?? gateway),
    addressesOnPublicNetworks: readPublic,
  });
  network.start(() => hosts);
  onTestFinished(() => network.stop());
  await pass(0);
  const shown = () => [network.names().addresses[0], network.addressesOf({ host: '::', port: 1 })[0]?.host];
  return { network, readPublic, shown };
}

function runOn(platform: NodeJS.Platform) {
  const spy = vi.spyOn(process, 'platform', 'get').mockReturnValue(platform);
  onTestFinished(() => spy.mockRestore());
}

describe('NetworkWatch', () => {
  beforeEach(() => void vi.useFakeTimers());
  afterEach(() => void vi.useRealTimers());

  it.each([
    ['a VPN has the default route', VPN, [], WIFI],
    ['there is no gateway', null, [], WIFI],
    ['the default route is on an adapter that looks virtual', CABLE, [], CABLE],
    ['most printers are on a cable', WIFI, ['192.168.1.9', '192.168.7.8', '192.168.7.9'], CABLE],
    ['the printers are behind the VPN', VPN, ['10.9.0.4'], VPN],
    ['a printer is on this computer', WIFI, [VIRTUAL_BOX, 'voron.local'], WIFI],
  ])('shows the right address if %s', async (_, gateway, hosts, address) => {
    expect((await watch(gateway, hosts)).shown()).toEqual([address, address]);
  });

  it('follows a printer that is added', async () => {
    const hosts: string[] = [];
    const { shown } = await watch(WIFI, hosts);
    hosts.push('192.168.7.8');
    await pass(5_000);
    expect(shown()).toEqual([CABLE, CABLE]);
  });

  it("warns while the shop's network is public, and asks rarely and not at startup", async () => {
    const { network, readPublic } = await watch(WIFI);
    const changed = vi.fn();
    network.watch(changed);
    expect(readPublic).not.toHaveBeenCalled();
    readPublic.mockResolvedValueOnce([VPN, WIFI]);
    await pass(5_000);
    expect(network.warnings()).toEqual([{ code: 'publicNetwork' }]);
    await pass(600_000);
    expect([network.warnings(), changed.mock.calls.length, readPublic.mock.calls.length]).toEqual([[], 2, 2]);
  });
});

it('asks the real routing table', async () => {
  expect(await sourceAddressFor('127.0.0.1')).toBe('127.0.0.1');
  // Broadcasts are not permitted on this socket.
  if (process.platform === 'linux') expect(await sourceAddressFor('255.255.255.255')).toBeNull();
});

it('knows of no public network if PowerShell cannot be run', async () => {
  runOn('win32');
  vi.stubEnv('SystemRoot', 'missing');
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(await addressesOnPublicNetworks()).toEqual([]);
});

it.each([
  ['darwin', 'EHOSTUNREACH', /Privacy & Security > Local Network/],
  ['win32', 'EACCES', /Firewall & network protection/],
  ['darwin', 'ECONNREFUSED', /\(ECONNREFUSED\)$/],
  ['linux', 'EHOSTUNREACH', /\(EHOSTUNREACH\)$/],
] as const)('names what may block a printer on %s after %s', (platform, code, text) => {
  runOn(platform);
  expect(formatPrinterProblem(ENGLISH, toProblem(new DriverError('unreachable', code)))).toMatch(text);
});

it('advises for the system and port of the workstation that is blocked', () => {
  const warning = { code: 'unreachable', port: 7101, system: 'linux' } as const;
  const { help } = formatHealthWarning(ENGLISH, { code: 'member', id: 'b', name: 'Pi', warning });
  expect(help).toContain('sudo ufw allow 7101/tcp');
});
