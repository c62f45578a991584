import { describe, expect, it } from 'vitest';
import { foundShop } from './found.ts';
import { belongingFor } from './intent.ts';
import { DEFAULT_HTTP, DEFAULT_LINK, placesFor } from './places.ts';

const http = { host: '127.0.0.1', port: 5200 };
const link = { host: '127.0.0.1', port: 7200 };
const { belonging: own } = await foundShop('Northside', { name: 'Office', http, link });

describe("resolveMembership", () => {
  it("resumes the existing shop even if an invitation or key file is given", () => {
    expect(belongingFor('d', own, { kind: 'goOn' })).toBe(own);
    expect(belongingFor('d', own, { kind: 'join', invitation: 'PR1-…' })).toBe(own);
    expect(belongingFor('d', own, { kind: 'key', path: 'shop.key' })).toBe(own);
  });

  it("accepts --found only with the same shop name", () => {
    const intent = { kind: 'found', shop: 'Northside', name: 'X' } as const;
    expect(belongingFor('d', own, intent)).toBe(own);
    expect(() => belongingFor('d', own, { ...intent, shop: 'Southside' })).toThrow(/already holds the shop/);
  });
});

describe("resolveListenAddresses", () => {
  it("uses the defaults, with a movable peer port, in a single-node shop", () => {
    const places = placesFor({ http: undefined, link: undefined }, own);
    expect(places).toEqual({ http: DEFAULT_HTTP, link: DEFAULT_LINK, linkMayMove: true });
  });

  it("uses the recorded addresses in a multi-node shop", () => {
    const [first] = own.founding.members;
    const members = [first!, { ...first!, id: 'other' }];
    const several = { ...own, founding: { ...own.founding, members } };
    const places = placesFor({ http: undefined, link: undefined }, several);
    expect(places).toEqual({ http, link, linkMayMove: false });
  });
});
