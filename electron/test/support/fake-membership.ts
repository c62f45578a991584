/**
 * Fake membership for UI and CLI tests: `manage` updates a fake workstation's health as a real one would,
 * without any cluster.
 */
import { renderSVG } from 'uqr';
import type { Health, Member } from '#shared/contract/health.ts';
import {
  type MembershipAction,
  DONE,
  type JoinProgress,
  type UnjoinedState,
  type MembershipResult,
  type Membership,
  membershipRefusal,
} from '#shared/contract/membership.ts';
import { membershipMessage } from '#shared/contract/membership-messages.ts';
import type { Solo } from './solo.ts';

const INVITATION = 'PR2-7KQ4M-XW3TD-9HVNE-2PRAZ-J6YB8-CG5FS-UQ4MX-W3TD9-HVNE2-PRAZJ-6YB8C-G5FSU';
const EMPTY: Membership = { requests: [], invitations: [], reasons: [] };
const IDLE: JoinProgress = { phase: 'idle' };

/** Puts the workstation in a shop, with overrides for `membership`. */
export function fakeMembership(
  solo: Solo,
  overrides: Partial<Membership> = {},
  others: readonly Member[] = [],
): void {
  const change = (patch: Partial<Membership>) => {
    const membership = { ...(solo.health().membership ?? EMPTY), ...patch };
    solo.setHealth({ membership });
  };
  const members = (edit: (member: Member) => Member | null) =>
    solo.setHealth({ members: solo.health().members.flatMap((member) => edit(member) ?? []) });
  const current = () => solo.health().membership ?? EMPTY;

  solo.setHealth({
    mode: 'standalone',
    shop: 'Sample shop',
    unjoined: null,
    members: [...solo.health().members, ...others],
  });
  change(overrides);
  solo.onManage((action): MembershipResult => {
    switch (action.action) {
      case 'approve':
      case 'decline':
        if (!current().requests.some(({ id }) => id === action.id))
          return membershipRefusal('noRequest', membershipMessage('noRequest'));
        change({ requests: current().requests.filter(({ id }) => id !== action.id) });
        return DONE;
      case 'invite': {
        const id = `i-${current().invitations.length + 1}`;
        const { label, kind, uses, hours } = action;
        const opened = { id, label, kind, usesLeft: uses, leftMs: hours * 3_600_000 };
        change({ invitations: [...current().invitations, opened] });
        const qr = kind === 'invitation' ? renderSVG(INVITATION) : null;
        return { ok: true, invitation: { id, text: INVITATION, qr } };
      }
      case 'revoke':
        change({ invitations: current().invitations.filter(({ id }) => id !== action.id) });
        return DONE;
      case 'rename':
        if (solo.health().members.some(({ id, name }) => id !== action.id && name === action.name))
          return membershipRefusal('nameTaken', membershipMessage('nameTaken', { name: action.name }));
        members((member) => (member.id === action.id ? { ...member, name: action.name } : member));
        return DONE;
      case 'pin':
        members((member) => (member.id === action.id ? { ...member, pinned: action.pinned } : member));
        return DONE;
      case 'remove':
      case 'replace':
        members((member) => (member.id === action.id ? { ...member, leaving: true } : member));
        return DONE;
      case 'leave':
        if (solo.health().members.length === 1)
          return membershipRefusal('lastMember', membershipMessage('lastMember'));
        fakeUnjoined(solo, {
          former: { shop: solo.health().shop, ...membershipMessage('ended', { reason: 'removed' }) },
        });
        return DONE;
      default:
        return membershipRefusal('inShop', membershipMessage('inShop'));
    }
  });
}

/** Makes the workstation unjoined, with overrides for `unjoined`. Tests advance a join with `setJoining`. */
export function fakeUnjoined(solo: Solo, overrides: Partial<UnjoinedState> = {}): void {
  const unjoined: UnjoinedState = { name: 'Laser-PC', shops: [], joining: IDLE, former: null, ...overrides };
  solo.setHealth({ mode: 'noShop', shop: '', members: [], membership: null, unjoined });
  solo.onManage((action: MembershipAction): MembershipResult => {
    switch (action.action) {
      case 'create':
        solo.setHealth({ members: soleMember(action.name) });
        fakeMembership(solo);
        solo.setHealth({ shop: action.shop });
        return DONE;
      case 'join':
      case 'joinAt':
        setJoining(solo, {
          phase: 'connecting',
          ...membershipMessage('contacting', { addresses: '192.168.1.20:7100' }),
        });
        setJoining(solo, {
          phase: 'compare',
          shop: 'Print shop',
          member: 'Office',
          digits: '042917',
          confirmed: false,
        });
        return DONE;
      case 'joinWith':
        if (action.invitation !== INVITATION)
          setJoining(solo, { phase: 'failed', ...membershipMessage('invitationMistyped') });
        else {
          solo.setHealth({ members: soleMember(action.name) });
          fakeMembership(solo);
        }
        return DONE;
      case 'confirm': {
        const { joining } = solo.health().unjoined ?? { joining: IDLE };
        if (joining.phase === 'compare') setJoining(solo, { ...joining, confirmed: true });
        return DONE;
      }
      case 'cancel':
        setJoining(solo, IDLE);
        return DONE;
      case 'startOver':
        fakeUnjoined(solo, { shops: unjoined.shops });
        return DONE;
      default:
        return membershipRefusal('noShop', membershipMessage('noShop'));
    }
  });
}

/** Sets the state of the join attempt. */
function setJoining(solo: Solo, joining: JoinProgress): void {
  const { unjoined } = solo.health();
  if (unjoined !== null) solo.setHealth({ unjoined: { ...unjoined, joining } });
}

/** Builds a peer member with optional overrides. */
function peerMember(name: string, fields: Partial<Member> = {}): Member {
  return {
    id: `node-${name}`,
    name,
    self: false,
    voter: true,
    leader: false,
    reachable: true,
    http: null,
    peerAddress: { host: '192.168.1.20', port: 7100 },
    lag: 0,
    pinned: false,
    leaving: false,
    diskStalled: false,
    ...fields,
  };
}

function soleMember(name: string): Health['members'] {
  return [peerMember(name, { id: 'node-1', self: true, leader: true })];
}
