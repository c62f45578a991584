import { expect, it } from 'vitest';
import { routeForLink } from '#electron/desktop/deep-links/join-link.ts';
import { formatInvitation } from '#electron/cluster/membership/joining/invitation.ts';
import { extractInvitation } from './extract-invitation.ts';
import { invitationLink } from './invitation-link.ts';

it('builds a link that both the page and the desktop app can parse', () => {
  const invitation = formatInvitation({
    authority: Buffer.alloc(16, 0xa5).toString('base64url'),
    secret: new Uint8Array(16).fill(0x3c),
    addresses: [{ host: '192.168.1.7', port: 7100 }],
    shop: 'Northside Prints',
  });
  expect(extractInvitation(invitationLink(invitation))).toBe(invitation);
  expect(routeForLink(invitationLink(invitation))).toBe(`#/join/${invitation}`);
});
