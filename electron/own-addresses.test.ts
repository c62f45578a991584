import type { NetworkInterfaceInfo } from 'node:os';
import { describe, expect, it } from 'vitest';
import { AddressLosses, isLoopback, ownAddresses } from './own-addresses.ts';

const info = (address: string, internal = false): NetworkInterfaceInfo => {
  const rest = { netmask: '', mac: '', internal, cidr: null };
  return address.includes(':')
    ? { ...rest, address, family: 'IPv6', scopeid: 0 }
    : { ...rest, address, family: 'IPv4' };
};
const INTERFACES = {
  lo: [info('127.0.0.1', true), info('::1', true)],
  eth0: [info('fe80::1'), info('2001:db8::5'), info('192.168.1.5')],
  wlan0: [info('10.0.0.7')],
  gone: undefined,
};

describe('where others can dial this computer', () => {
  it('is each address of each link, without its own loopback and what is link-local', () => {
    const hosts = ownAddresses({ host: '::', port: 7100 }, INTERFACES).map(({ host }) => host);
    expect(hosts).toEqual(['192.168.1.5', '10.0.0.7', '2001:db8::5']);
  });

  it('begins with the LAN, however many bridges containers have made before it', () => {
    const bridges = ['docker0', 'br-1f2e', 'virbr0', 'vEthernet (WSL)'].map(
      (name, n) => [name, [info(`172.${17 + n}.0.1`)]] as const,
    );
    const own = ownAddresses({ host: '0.0.0.0', port: 1 }, { ...Object.fromEntries(bridges), ...INTERFACES });
    expect(own.map(({ host }) => host).slice(0, 3)).toEqual(['192.168.1.5', '10.0.0.7', '172.17.0.1']);
  });

  it('has an address that a card gave itself behind those from a router, and before a bridge', () => {
    const cards = { docker0: [info('172.17.0.1')], eth0: [info('169.254.9.9')], wlan0: [info('10.0.0.7')] };
    const own = ownAddresses({ host: '0.0.0.0', port: 1 }, cards);
    expect(own.map(({ host }) => host)).toEqual(['10.0.0.7', '169.254.9.9', '172.17.0.1']);
  });

  it('has no IPv6 where links listen on IPv4 alone', () => {
    expect(ownAddresses({ host: '0.0.0.0', port: 7101 }, INTERFACES)).toEqual([
      { host: '192.168.1.5', port: 7101 },
      { host: '10.0.0.7', port: 7101 },
    ]);
  });

  it('is the one address that links are bound to', () => {
    const bound = { host: '127.0.0.1', port: 7100 };
    expect(ownAddresses(bound, INTERFACES)).toEqual([bound]);
  });

  it('is nowhere while no link is up, and never more than a roster keeps', () => {
    expect(ownAddresses({ host: '0.0.0.0', port: 1 }, { lo: INTERFACES.lo })).toEqual([]);
    const many = Array.from({ length: 20 }, (_, n) => info(`10.0.0.${n}`));
    expect(ownAddresses({ host: '0.0.0.0', port: 1 }, { eth0: many })).toHaveLength(8);
  });

  it.each([
    ['127.0.0.1', true],
    ['127.1.2.3', true],
    ['::1', true],
    ['0.0.0.0', false],
    ['12.7.0.1', false],
  ])('knows whether only itself can reach %s: %s', (host, is) => expect(isLoopback(host)).toBe(is));
});

describe('an address is lost', () => {
  const [CABLE, WIFI] = ['192.168.1.7', '192.168.1.57'];
  /** What is lost at each look. */
  const lostWith = (...looks: readonly (readonly string[])[]) => {
    const losses = new AddressLosses();
    return looks.map((hosts) => losses.given(hosts.map((host) => ({ host, port: 7100 }))));
  };

  it('once, when it goes and another one stays', () => {
    expect(lostWith([CABLE], [CABLE, WIFI], [WIFI], [WIFI])).toEqual([[], [], [CABLE], []]);
  });

  it('when another one comes, where it was the last', () => {
    expect(lostWith([CABLE], [], [WIFI])).toEqual([[], [], [CABLE]]);
  });

  it('not where it was the last, and comes back', () => {
    expect(lostWith([WIFI], [], [WIFI]).flat()).toEqual([]);
  });
});
