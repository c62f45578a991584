import { DNSPacket } from 'dns-js';
import { describe, expect, it } from 'vitest';
import { ServiceBrowser } from './service-browser.ts';
import { checkPacket } from './packet-check.ts';
import { encodeResponse, encodeQuery } from './packet-encoder.ts';
import { Advertiser } from './advertiser.ts';
import { instanceName, parseTxtRecord, toTxtRecord } from './txt-record.ts';
import type { Announcement } from './types.ts';

const announcement = (overrides: Partial<Announcement> = {}): Announcement => ({
  clusterId: 'c-1',
  shop: 'Halle 2.1',
  node: 'node-1',
  name: 'Laser PC',
  port: 7_100,
  ...overrides,
});

function toService(value: Announcement) {
  const texts = toTxtRecord(value);
  if (texts === null) throw new Error('not announceable');
  return { instance: instanceName(value.node), port: value.port, texts };
}

/** Encodes the advertiser's packet and decodes it as a peer would. */
function roundTrip(advertiser: Advertiser, ttl = 120) {
  const packet = advertiser.packet();
  if (packet === null) return null;
  const bytes = encodeResponse(packet, { ttl, address: '10.0.0.1' });
  expect(checkPacket(bytes)).toBe('ours');
  return new ServiceBrowser()
    .read(DNSPacket.parse(bytes) as DNSPacket, '10.0.0.1', 'eth0')
    .map((instance) => [
      instance.ttl,
      parseTxtRecord(instance.fullname, instance.port, instance.texts)?.announcement,
    ]);
}

describe('Advertiser', () => {
  it('advertises the latest value, and nothing after null', () => {
    const advertiser = new Advertiser();
    expect(roundTrip(advertiser)).toBeNull();
    const steps = [
      announcement(),
      announcement({ shop: 'New' }),
      announcement({ node: 'node-2', port: 7_101 }),
    ];
    for (const step of steps) {
      advertiser.set(toService(step));
      expect(roundTrip(advertiser)).toEqual([[120, step]]);
    }
    expect(roundTrip(advertiser, 0)).toEqual([[0, steps[2]]]);
    advertiser.set(null);
    expect(roundTrip(advertiser)).toBeNull();
    advertiser.set(toService(announcement()));
    expect(roundTrip(advertiser)).toEqual([[120, announcement()]]);
  });

  it('is independent of other advertisers in the process', () => {
    const first = new Advertiser();
    const other = new Advertiser();
    first.set(toService(announcement()));
    other.set(toService(announcement({ node: 'node-2' })));
    first.set(toService(announcement({ name: 'Renamed' })));
    expect(roundTrip(first)).toEqual([[120, announcement({ name: 'Renamed' })]]);
    expect(roundTrip(other)).toEqual([[120, announcement({ node: 'node-2' })]]);
  });

  it('does not set the cache-flush bit on shared records', () => {
    const advertiser = new Advertiser();
    advertiser.set(toService(announcement()));
    const packet = DNSPacket.parse(
      encodeResponse(advertiser.packet()!, { ttl: 120, address: '10.0.0.1' }),
    ) as DNSPacket;
    const flushing = (type: number) =>
      [...packet.answer, ...packet.additional]
        .filter((record) => record.type === type)
        .map((record) => (record.class & 0x8000) !== 0);
    expect(flushing(12)).toEqual([false, false]);
    expect([...flushing(33), ...flushing(16), ...flushing(1)]).toEqual([true, true, true]);
    expect(packet.additional).toMatchObject([{ address: '10.0.0.1' }]);
  });

  it('answers queries for its service, all services and its instance, unless the answer is known', () => {
    const advertiser = new Advertiser();
    const service = { name: '_printraft._tcp.local', type: 12 };
    expect(advertiser.matchesQuestion(service)).toBe(false);
    advertiser.set(toService(announcement()));
    const own = 'node-1._printraft._tcp.local';
    expect(advertiser.matchesQuestion(service)).toBe(true);
    expect(advertiser.matchesQuestion({ name: '_services._dns-sd._udp.local', type: 12 })).toBe(true);
    expect(advertiser.matchesQuestion({ name: own, type: 33 })).toBe(true);
    expect(advertiser.matchesQuestion({ name: 'node-2._printraft._tcp.local', type: 33 })).toBe(false);
    expect(advertiser.matchesQuestion({ name: '_ipp._tcp.local', type: 12 })).toBe(false);
    const known = { ...service, class: 1, data: own };
    expect(advertiser.isKnownAnswer({ ...known, ttl: 60 }, 120)).toBe(true);
    expect(advertiser.isKnownAnswer({ ...known, ttl: 59 }, 120)).toBe(false);
    expect(advertiser.isKnownAnswer({ ...known, data: 'node-2._printraft._tcp.local', ttl: 120 }, 120)).toBe(
      false,
    );
  });
});

describe('ServiceBrowser', () => {
  it('queries for the service without the recursion bit', () => {
    const bytes = encodeQuery(new ServiceBrowser().query()!);
    expect(checkPacket(bytes)).toBe('ours');
    expect(bytes.readUInt16BE(2)).toBe(0);
    expect((DNSPacket.parse(bytes) as DNSPacket).question).toMatchObject([
      { name: '_printraft._tcp.local', type: 12 },
    ]);
  });

  it('includes known answers in the query', () => {
    const advertiser = new Advertiser();
    advertiser.set(toService(announcement()));
    const known = [{ instance: 'node-1', ttl: 90 }];
    const bytes = encodeQuery(new ServiceBrowser().query()!, known);
    expect(checkPacket(bytes)).toBe('ours');
    const { answer } = DNSPacket.parse(bytes) as DNSPacket;
    expect(answer.map((record) => advertiser.isKnownAnswer(record, 120))).toEqual([true]);
    const many = Array.from({ length: 200 }, (_, n) => ({
      instance: `8a7e4f1c-0000-4000-8000-${n}`,
      ttl: 90,
    }));
    const full = encodeQuery(new ServiceBrowser().query()!, many);
    expect(full.length).toBeLessThanOrEqual(1_440);
    expect((DNSPacket.parse(full) as DNSPacket).answer.length).toBeGreaterThan(24);
  });

  it('separates the instances in one packet and caches nothing', () => {
    const packets = ['node-1', 'node-2'].map((node, n) => {
      const advertiser = new Advertiser();
      advertiser.set(toService(announcement({ node, port: 7_100 + n })));
      return advertiser.packet()!;
    });
    const both = new DNSPacket(0x8400);
    const parse = (packet: DNSPacket) =>
      DNSPacket.parse(encodeResponse(packet, { ttl: 9, address: null })) as DNSPacket;
    both.answer.push(...packets.flatMap((packet) => parse(packet).answer));
    const browser = new ServiceBrowser();
    const read = () => browser.read(both, '10.0.0.1', 'eth0').map(({ fullname, port }) => [fullname, port]);
    const expected = [
      ['node-1._printraft._tcp.local', 7_100],
      ['node-2._printraft._tcp.local', 7_101],
    ];
    expect(read()).toEqual(expected);
    expect(read()).toEqual(expected);
  });
});
