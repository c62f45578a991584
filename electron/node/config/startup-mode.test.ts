import { describe, expect, it } from 'vitest';
import { createSingleNodeShop } from '../data-dir/shop-file.ts';
import { resolveMembership } from './startup-mode.ts';
import { DEFAULT_HTTP, DEFAULT_PEER_ADDRESS, resolveListenAddresses } from './listen-addresses.ts';

const http = { host: '127.0.0.1', port: 5200 };
const peerAddress = { host: '127.0.0.1', port: 7200 };
const { membership } = await createSingleNodeShop('Northside', { name: 'Office', http, peerAddress });

describe('resolveMembership', () => {
  it('resumes the existing shop even if an invitation or key file is given', () => {
    expect(resolveMembership('d', membership, { kind: 'resume' })).toBe(membership);
    expect(resolveMembership('d', membership, { kind: 'join', invitation: 'PR1-…' })).toBe(membership);
    expect(resolveMembership('d', membership, { kind: 'key', path: 'shop.key' })).toBe(membership);
  });

  it('accepts --create only with the same shop name', () => {
    const startupMode = { kind: 'create', shop: 'Northside', name: 'X' } as const;
    expect(resolveMembership('d', membership, startupMode)).toBe(membership);
    expect(() => resolveMembership('d', membership, { ...startupMode, shop: 'Southside' })).toThrow(
      /already holds the shop/,
    );
  });
});

describe('resolveListenAddresses', () => {
  it('uses the defaults, with a movable peer port, in a single-node shop', () => {
    const addresses = resolveListenAddresses({ http: undefined, peerAddress: undefined }, membership);
    expect(addresses).toEqual({
      http: DEFAULT_HTTP,
      peerAddress: DEFAULT_PEER_ADDRESS,
      allowPeerPortFallback: true,
    });
  });

  it('uses the recorded addresses in a multi-node shop', () => {
    const [first] = membership.bootstrap.members;
    const members = [first!, { ...first!, id: 'other' }];
    const several = { ...membership, bootstrap: { ...membership.bootstrap, members } };
    const addresses = resolveListenAddresses({ http: undefined, peerAddress: undefined }, several);
    expect(addresses).toEqual({ http, peerAddress, allowPeerPortFallback: false });
  });
});
