import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { instanceName, parseTxtRecord, toTxtRecord } from './txt-record.ts';
import type { Announcement } from './types.ts';

const own: Announcement = {
  clusterId: 'c-1',
  shop: 'Müller & Söhne, Halle 2.1',
  node: 'node-1',
  name: 'Laser PC',
  port: 7_100,
};

const toPairs = (announcement: Announcement) =>
  Object.entries(toTxtRecord(announcement) ?? {}).map(([key, value]) => `${key}=${value}`);
const fullname = (node: string) => `${instanceName(node)}._printraft._tcp.local`;
const read = (texts: readonly string[], port = 7_100) => parseTxtRecord(fullname('node-1'), port, texts);

describe('toTxtRecord', () => {
  it('round-trips dots, umlauts and equals signs', () => {
    for (const announcement of [own, { ...own, clusterId: null, shop: '' }, { ...own, name: 'a=b.c' }]) {
      expect(read(toPairs(announcement))).toEqual({ announcement, wasCleaned: false });
    }
  });

  it('returns either null or a record that peers accept, for any strings', async () => {
    const text = fc.string({ unit: 'grapheme', maxLength: 300 });
    await fc.assert(
      fc.property(text, text, text, (shop, name, node) => {
        const texts = toTxtRecord({ ...own, shop, name, node });
        if (texts === null) return;
        const pairs = Object.entries(texts).map(([key, value]) => `${key}=${value}`);
        for (const pair of pairs) expect(Buffer.byteLength(pair)).toBeLessThanOrEqual(0xbf);
        const parsed = parseTxtRecord(fullname(node), own.port, pairs);
        expect(parsed).toMatchObject({ wasCleaned: false, announcement: { node } });
      }),
    );
  });

  it('returns null for an invalid ID or port', () => {
    for (const node of ['', 'a\nb', 'x'.repeat(65), '漢'.repeat(60)]) {
      expect(toTxtRecord({ ...own, node })).toBeNull();
    }
    for (const port of [0, -1, 65_536, 1.5]) expect(toTxtRecord({ ...own, port })).toBeNull();
  });
});

describe('parseTxtRecord', () => {
  it('rejects missing keys, another version or a mismatched instance name', () => {
    const texts = toPairs(own);
    for (const key of ['v', 'node', 'cluster', 'name']) {
      expect(read(texts.filter((text) => !text.startsWith(`${key}=`)))).toBeNull();
    }
    expect(read(texts.map((text) => (text === 'v=1' ? 'v=2' : text)))).toBeNull();
    expect(parseTxtRecord(fullname('node-2'), 7_100, texts)).toBeNull();
    expect(read(texts, 0)).toBeNull();
  });

  it('rejects control characters in an ID', () => {
    expect(
      read(toPairs(own).map((text) => (text.startsWith('cluster=') ? 'cluster=a\u0007' : text))),
    ).toBeNull();
  });

  it('strips control characters from names and truncates them', () => {
    const readWithShop = (shop: string) =>
      read([...toPairs({ ...own, shop: '' }).filter((t) => t !== 'shop='), `shop=${shop}`]);
    expect(readWithShop('A\u0000\u001b[31mB\u202eC')).toMatchObject({
      announcement: { shop: 'A[31mBC' },
      wasCleaned: true,
    });
    const long = readWithShop('ä'.repeat(10_000));
    expect(long).toMatchObject({ announcement: { shop: 'ä'.repeat(64) }, wasCleaned: true });
    expect(readWithShop('<b>&amp;</b>')).toMatchObject({
      announcement: { shop: '<b>&amp;</b>' },
      wasCleaned: false,
    });
  });

  it('uses the first value of a key, ignores unknown keys and limits how many it reads', () => {
    expect(read([...toPairs(own), 'name=Another', 'colour=red', '__proto__=x'])?.announcement).toEqual(own);
    const many = Array.from({ length: 1_000 }, (_, n) => `k${n}=v`);
    expect(read([...many, ...toPairs(own)])).toBeNull();
  });
});

describe('instanceName', () => {
  it('uses the node ID if it is a valid DNS label, and its hash otherwise', () => {
    expect(instanceName('8a7e-41')).toBe('8a7e-41');
    for (const node of ['a.b', 'ä', 'x'.repeat(64), 'a b'])
      expect(instanceName(node)).toMatch(/^[0-9a-f]{32}$/);
    expect(instanceName('a.b')).not.toBe(instanceName('a.c'));
  });
});
