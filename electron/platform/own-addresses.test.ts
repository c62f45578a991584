import type { NetworkInterfaceInfo } from 'node:os';
import { describe, expect, it } from 'vitest';
import { LostAddressTracker, isLoopback, ownAddresses } from './own-addresses.ts';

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

describe('ownAddresses', () => {
  it('lists all addresses except loopback and IPv6 link-local', () => {
    const hosts = ownAddresses({ host: '::', port: 7100 }, INTERFACES).map(({ host }) => host);
    expect(hosts).toEqual(['192.168.1.5', '10.0.0.7', '2001:db8::5']);
  });

  it('puts LAN addresses before container bridges', () => {
    const bridges = ['docker0', 'br-1f2e', 'virbr0', 'vEthernet (WSL)'].map(
      (name, n) => [name, [info(`172.${17 + n}.0.1`)]] as const,
    );
    const own = ownAddresses({ host: '0.0.0.0', port: 1 }, { ...Object.fromEntries(bridges), ...INTERFACES });
    expect(own.map(({ host }) => host).slice(0, 3)).toEqual(['192.168.1.5', '10.0.0.7', '172.17.0.1']);
  });

  it('ranks self-assigned addresses after assigned ones and before bridges', () => {
    const interfaces = {
      docker0: [info('172.17.0.1')],
      eth0: [info('169.254.9.9')],
      wlan0: [info('10.0.0.7')],
    };
    const own = ownAddresses({ host: '0.0.0.0', port: 1 }, interfaces);
    expect(own.map(({ host }) => host)).toEqual(['10.0.0.7', '169.254.9.9', '172.17.0.1']);
  });

  it('omits IPv6 when bound to IPv4 only', () => {
    expect(ownAddresses({ host: '0.0.0.0', port: 7101 }, INTERFACES)).toEqual([
      { host: '192.168.1.5', port: 7101 },
      { host: '10.0.0.7', port: 7101 },
    ]);
  });

  it('returns only the bound address if it is not a wildcard', () => {
    const bound = { host: '127.0.0.1', port: 7100 };
    expect(ownAddresses(bound, INTERFACES)).toEqual([bound]);
  });

  it('is empty with no interface up, and capped at the roster limit', () => {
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
  ])('isLoopback(%s) is %s', (host, expected) => expect(isLoopback(host)).toBe(expected));
});

describe('LostAddressTracker', () => {
  const CABLE = '192.168.1.7';
  const WIFI = '192.168.1.57';
  /** Returns the hosts lost at each poll. */
  const lostWith = (...polls: readonly (readonly string[])[]) => {
    const tracker = new LostAddressTracker();
    return polls.map((hosts) => tracker.update(hosts.map((host) => ({ host, port: 7100 }))));
  };

  it('reports a lost address once if another remains', () => {
    expect(lostWith([CABLE], [CABLE, WIFI], [WIFI], [WIFI])).toEqual([[], [], [CABLE], []]);
  });

  it('reports the last address only when a different one appears', () => {
    expect(lostWith([CABLE], [], [WIFI])).toEqual([[], [], [CABLE]]);
  });

  it('does not report the last address if it comes back', () => {
    expect(lostWith([WIFI], [], [WIFI]).flat()).toEqual([]);
  });
});
