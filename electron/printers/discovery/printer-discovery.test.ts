import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { type Answer, encode } from 'dns-packet';
import { describe, expect, it, onTestFinished } from 'vitest';
import { GROUP } from '../../cluster/discovery/dns.ts';
import { broadcastAddresses, listInterfaces } from '../../cluster/discovery/interfaces.ts';
import { readMdns, readSsdp, readUdp, SSDP_GROUP, ssdpQuery, type UdpMatcher } from './announcements.ts';
import { MAX_PER_SENDER, PrinterDiscovery } from './printer-discovery.ts';
import { discoverSimulator } from './testing/discover.ts';

const BAMBU = 'urn:bambulab-com:device:3dprinter:1';

function service(kind: string, label: string, port: number, ...texts: string[]): Answer[] {
  const name = `${label}._${kind}._tcp.local`;
  const srv: Answer = { type: 'SRV', name, ttl: 120, data: { port, target: 'pi.local' } };
  return texts.length === 0 ? [srv] : [srv, { type: 'TXT', name, data: texts }];
}
const mdns = (...records: Answer[][]) => encode({ type: 'response', answers: records.flat() });
const ssdp = (...lines: string[]) => Buffer.from(`${lines.join('\r\n')}\r\n\r\n`);
const located = (url: string) => ssdp('HTTP/1.1 200 OK', `LOCATION: ${url}`);
const bambu = (...lines: string[]) =>
  ssdp('NOTIFY * HTTP/1.1', 'Location: 10.9.9.9', `NT: ${BAMBU}`, 'USN: 01P00A1', ...lines);

describe('announcements', () => {
  it.each([
    [['10.1.0.7'], '10.1.0.7'],
    [['172.17.0.1', '10.0.0.5'], '10.0.0.5'],
    [['127.0.0.1'], '10.0.0.5'],
  ])('picks the host from %j', (addresses, host) => {
    const records = addresses.map((data): Answer => ({ type: 'A', name: 'pi.local', data }));
    const packet = mdns(service('octoprint', 'Ender', 80, 'path=@evil/../two/'), records);
    expect(readMdns(packet, '10.0.0.5')).toMatchObject([{ url: `http://${host}/two` }]);
  });

  it('cleans and shortens names', () => {
    const [printer] = readSsdp(bambu(`DevName.bambu.com: \u202e\0${'x'.repeat(500)}`), '10.0.0.5');
    expect(printer?.name).toBe('x'.repeat(78));
  });

  it('ignores other devices, queries, goodbyes and truncated packets', () => {
    const valid = mdns(service('moonraker', 'Voron', 7125));
    for (const packet of [
      mdns(service('octoprint', 'Resin', 80, 'model=SL1'), service('ipp', 'Laser', 631)),
      located('http://10.0.0.5/router.xml'),
      located('http://['),
      ssdpQuery(BAMBU, 2021),
      bambu('NTS: ssdp:byebye'),
      ...Array.from(valid.keys(), (length) => valid.subarray(0, length)),
    ])
      expect([...readMdns(packet, '10.0.0.5'), ...readSsdp(packet, '10.0.0.5')]).toEqual([]);
  });
});

/** Answers queries that contain `trigger`, and returns its port. */
async function respond(group: string, trigger: string, packets: Buffer[]): Promise<number> {
  const socket = createSocket({ type: 'udp4', reuseAddr: true }).bind(0);
  onTestFinished(() => void socket.close());
  await once(socket, 'listening');
  socket.addMembership(group, '127.0.0.1');
  socket.setMulticastInterface('127.0.0.1');
  const { port } = socket.address();
  socket.on('message', (bytes, from) => {
    if (!bytes.includes(trigger) || packets.some((packet) => packet.equals(bytes))) return;
    for (const packet of packets) socket.send(packet, from.port, from.port === port ? group : from.address);
  });
  return port;
}

async function start(mdnsPackets: Buffer[], ssdpPackets: Buffer[] = [], bambuPackets: Buffer[] = []) {
  const ports: Record<number, number> = {
    5353: await respond(GROUP, '_prusalink', mdnsPackets),
    1900: await respond(SSDP_GROUP, 'device:Moonraker', ssdpPackets),
    2021: await respond(SSDP_GROUP, BAMBU, bambuPackets),
  };
  const discovery = new PrinterDiscovery({
    loopbackOnly: true,
    waitMs: 0,
    udpMatchers: [],
    mapPort: (port) => ports[port] ?? port,
  });
  onTestFinished(() => discovery.stop());
  return discovery;
}

describe.runIf(process.platform === 'linux')('PrinterDiscovery over loopback multicast', () => {
  const patience = { timeout: 4_000 };

  it('lists each printer once, however it announces itself', async () => {
    const discovery = await start(
      [
        Buffer.from('noise'),
        mdns(service('moonraker', 'Voron', 7125)),
        mdns(
          service('octoprint', 'MK3', 80),
          service('prusalink', 'MK3', 80),
          service('octoprint', 'MK3', 80),
        ),
      ],
      [
        located('http://voron.local:7125/server/zeroconf/ssdp'),
        located('http://pi:5000/plugin/discovery/discovery.xml'),
      ],
      [bambu('DevName.bambu.com: P1S')],
    );
    await expect
      .poll(async () => new Set(await discovery.search()), patience)
      .toEqual(
        new Set([
          { kind: 'moonraker', url: 'http://127.0.0.1:7125', name: 'Voron', serial: null },
          { kind: 'prusalink', url: 'http://127.0.0.1', name: 'MK3', serial: null },
          { kind: 'octoprint', url: 'http://127.0.0.1:5000', name: '', serial: null },
          { kind: 'bambu', url: 'mqtts://127.0.0.1', name: 'P1S', serial: '01P00A1' },
        ]),
      );
  });

  it('limits one sender, and starts afresh after a stop', async () => {
    const packets = [mdns(...Array.from({ length: 100 }, (_, n) => service('moonraker', `P${n}`, 7000 + n)))];
    const discovery = await start(packets);
    await expect.poll(() => discovery.search(), patience).toHaveLength(MAX_PER_SENDER);
    await discovery.stop();
    packets[0] = mdns(service('moonraker', 'Voron', 7125));
    await expect.poll(() => discovery.search(), patience).toHaveLength(1);
  });
});

describe("a maker's own protocol", () => {
  const matcher: UdpMatcher = {
    kind: 'bambu',
    port: 3000,
    query: 'hello',
    read: (bytes, sender) => ({
      url: `mqtts://${sender}`,
      name: 'One',
      serial: 'S1',
      ...(JSON.parse(bytes.toString()) as object),
    }),
  };
  const read = (text: string) => readUdp(matcher, Buffer.from(text), '10.0.0.5');

  it('ignores answers that are malformed, huge or about another host', () => {
    for (const text of ['{', `{}${' '.repeat(3000)}`, '{"url":"mqtts://10.0.0.6"}', '{"name":7}'])
      expect(read(text)).toEqual([]);
  });

  it('keeps a printer whose serial number is odd', () => {
    expect(read('{"serial":"a b"}')).toMatchObject([{ name: 'One', serial: null }]);
  });

  it.runIf(process.platform === 'linux').each([{}, { group: '225.0.0.9' }])('asks %j', async (target) => {
    const answer = (query: Buffer) => (query.toString() === 'hello' ? '{}' : null);
    const responders = [{ port: 3000, ...target, answer }];
    expect(await discoverSimulator({ responders }, [{ ...matcher, ...target }])).toEqual([
      { kind: 'bambu', url: 'mqtts://127.0.0.1', name: 'One', serial: 'S1' },
    ]);
  });

  it('broadcasts to each subnet of an interface', () => {
    const info = { family: 'IPv4', mac: '', internal: false, cidr: null } as const;
    const eth0 = [
      { ...info, address: '192.168.5.20', netmask: '255.255.252.0' },
      { ...info, address: '10.0.0.5', netmask: '255.0.0.0' },
    ];
    expect(listInterfaces({ eth0 }, false).flatMap(broadcastAddresses)).toEqual([
      '192.168.7.255',
      '10.255.255.255',
    ]);
  });
});
