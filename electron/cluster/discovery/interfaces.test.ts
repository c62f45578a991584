import type { NetworkInterfaceInfo } from 'node:os';
import { describe, expect, it } from 'vitest';
import { isInSubnet, listInterfaces } from './interfaces.ts';

const v4 = (address: string, netmask = '255.255.255.0', internal = false): NetworkInterfaceInfo => ({
  address,
  netmask,
  family: 'IPv4',
  mac: '02:00:00:00:00:01',
  internal,
  cidr: null,
});
const v6 = (address: string, scopeid: number): NetworkInterfaceInfo => ({
  address,
  netmask: 'ffff:ffff:ffff:ffff::',
  family: 'IPv6',
  mac: '02:00:00:00:00:01',
  internal: false,
  cidr: null,
  scopeid,
});
const lo = v4('127.0.0.1', '255.0.0.0', true);

describe('listInterfaces', () => {
  it('lists interfaces with an IPv4 address, with loopback last and only on request', () => {
    const interfaces = { lo: [lo], eth0: [v4('10.0.0.1'), v4('10.0.9.1')], wlan0: [v6('fe80::1', 3)] };
    expect(listInterfaces(interfaces, false).map(({ name, address }) => [name, address])).toEqual([
      ['eth0', '10.0.0.1'],
    ]);
    expect(listInterfaces(interfaces, true).map(({ name }) => name)).toEqual(['eth0', 'lo']);
    expect(listInterfaces({ lo: [lo] }, false)).toEqual([]);
  });

  it('lists physical interfaces before virtual bridges', () => {
    const interfaces = { docker0: [v4('172.17.0.1')], eth0: [v4('10.0.0.1')] };
    expect(listInterfaces(interfaces, false).map(({ name }) => name)).toEqual(['eth0', 'docker0']);
  });

  it('changes the key when the address, netmask or adapter changes', () => {
    const key = (...infos: NetworkInterfaceInfo[]) => listInterfaces({ eth0: infos }, false)[0]?.key;
    const same = key(v4('10.0.0.1'), v6('fe80::1', 3));
    expect(key(v4('10.0.0.1'), v6('fe80::1', 3))).toBe(same);
    expect(key(v4('10.0.0.2'), v6('fe80::1', 3))).not.toBe(same);
    expect(key(v4('10.0.0.1', '255.255.0.0'), v6('fe80::1', 3))).not.toBe(same);
    expect(key(v4('10.0.0.1'), v6('fe80::1', 4))).not.toBe(same);
  });

  it('matches addresses against all subnets of an interface', () => {
    const [iface] = listInterfaces({ eth0: [v4('192.168.1.10'), v4('10.0.0.1', '255.0.0.0')] }, false);
    for (const address of ['192.168.1.200', '10.250.1.1']) expect(isInSubnet(iface!, address)).toBe(true);
    for (const address of ['192.168.2.10', '11.0.0.1', '8.8.8.8'])
      expect(isInSubnet(iface!, address)).toBe(false);
  });
});
