/** Join request and onboarding scenes, driven by faked health pushes. */
import { renderSVG } from 'uqr';
import type { UnjoinedState, Membership, NewInvitation } from '#shared/contract/membership.ts';
import { membershipMessage } from '#shared/contract/membership-messages.ts';
import { HOUR_MS } from '#shared/lib/time.ts';
import { overrideHealth } from './intercept.ts';
import { fakeDesktop } from './in-app.ts';
import type { Scene } from './scene.ts';

const TEXT = 'PR1-7KQ4M-XW3TD-9HVNE-2PRAZ-J6YB8-CG5FS-UQ4MX-W3TD9-HVNE2-PRAZJ-6YB8C-G5FSU';
export const INVITATION: NewInvitation = { id: 'i-1', text: TEXT, qr: renderSVG(TEXT) };

const SHOP = 'Northside Prints';

const withOnboarding = (overrides: Partial<UnjoinedState>) =>
  overrideHealth((health) => ({
    ...health,
    unjoined: health.unjoined && { ...health.unjoined, ...overrides },
  }));
const withMembership = (overrides: Partial<Membership>) =>
  overrideHealth((health) => ({
    ...health,
    membership: health.membership && { ...health.membership, ...overrides },
  }));

/** Peers cannot reach this workstation. */
const unreachable = overrideHealth((health) => ({
  ...health,
  warnings: [{ code: 'unreachable', port: 7100, system: 'windows' }],
}));

/** Marks this workstation as always on. */
const pinned = overrideHealth((health) => ({
  ...health,
  members: health.members.map((member) => ({ ...member, pinned: member.self })),
}));

const removed = withOnboarding({
  former: { shop: SHOP, ...membershipMessage('ended', { reason: 'removed' }) },
});

export const MEMBERSHIP: readonly Scene[] = [
  {
    name: 'shop-requests',
    stage: 'busy',
    screen: 'settings/computers',
    before: withMembership({
      requests: [{ id: 'r-1', name: 'CNC-PC', host: '192.168.1.23', digits: '418302' }],
      invitations: [
        { id: 'i-1', label: 'Ben', kind: 'invitation', usesLeft: 1, leftMs: 23 * HOUR_MS },
        { id: 'i-2', label: '', kind: 'keyFile', usesLeft: null, leftMs: 29 * 24 * HOUR_MS },
      ],
    }),
    act: ({ see }) => see('.join-request'),
    fullPage: true,
  },
  {
    name: 'shop-always-on',
    stage: 'busy',
    screen: 'settings/computers',
    before: pinned,
    act: ({ see }) => see('.workstation .tag'),
  },
  {
    name: 'dialog-withdraw-invitation',
    stage: 'busy',
    screen: 'settings/computers',
    before: withMembership({
      invitations: [{ id: 'i-1', label: 'Ben', kind: 'invitation', usesLeft: 1, leftMs: 23 * HOUR_MS }],
    }),
    act: ({ press }) => press('Revoke Ben'),
  },
  {
    name: 'onboarding-shops',
    stage: 'shopless',
    screen: 'printers',
    before: withOnboarding({
      shops: [
        {
          clusterId: 'a',
          shop: SHOP,
          workstations: ['Office', 'Workshop', 'Laser-PC'].map((name, n) => ({
            name,
            address: { host: `192.168.1.${20 + n}`, port: 7100 },
          })),
        },
      ],
    }),
    act: ({ see }) => see('.onboarding-shop'),
  },
  {
    name: 'onboarding-digits',
    stage: 'shopless',
    screen: 'printers',
    before: withOnboarding({
      joining: { phase: 'compare', shop: SHOP, member: 'Office', digits: '418302', confirmed: false },
    }),
    act: ({ see }) => see('.onboarding-digits'),
  },
  {
    name: 'unjoined-declined',
    stage: 'shopless',
    screen: 'printers',
    before: withOnboarding({
      joining: { phase: 'failed', ...membershipMessage('joinRefused', { refusal: { code: 'declined' } }) },
    }),
    act: ({ see }) => see('.onboarding-attempt'),
  },
  {
    name: 'unjoined-error',
    stage: 'shopless',
    screen: 'printers',
    before: unreachable,
    act: ({ see }) => see('.onboarding-warning'),
  },
  {
    name: 'onboarding-about',
    stage: 'shopless',
    screen: 'printers',
    before: fakeDesktop,
    act: ({ press }) => press('About PrintRaft'),
  },
  {
    name: 'unjoined-former',
    stage: 'shopless',
    screen: 'printers',
    before: removed,
    act: ({ see }) => see('.onboarding-attempt'),
  },
  {
    name: 'unjoined-start-over',
    stage: 'shopless',
    screen: 'printers',
    before: removed,
    act: ({ press }) => press('Start over…'),
  },
];
