import { expect, it } from 'vitest';
import { pageOfLink } from '../../electron/desktop/links/join-link.ts';
import { formatInvitation } from '../../electron/membership/joining/invitation.ts';
import { invitationFrom } from './invitation-from.ts';
import { invitationLink } from './invitation-link.ts';

it("builds a link that both the page and the desktop app can parse", () => {
  const made = formatInvitation({
    authority: Buffer.alloc(16, 0xa5).toString('base64url'),
    secret: new Uint8Array(16).fill(0x3c),
    addresses: [{ host: '192.168.1.7', port: 7100 }],
    shop: 'Northside Prints',
  });
  expect(invitationFrom(invitationLink(made))).toBe(made);
  expect(pageOfLink(invitationLink(made))).toBe(`#/join/${made}`);
});
