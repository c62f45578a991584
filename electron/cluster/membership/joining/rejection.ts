/** Reasons why a join fails. */
import { z } from 'zod';
import {
  type JoinRefusal,
  type JoinRefusalCode,
  membershipMessage,
} from '#shared/contract/membership-messages.ts';
import type { RosterRefusal } from '../roster/types.ts';

export const JOIN_REJECTION_CODES = [
  // Invitation or key file.
  'invalidInvitation',
  'expired',
  'usedUp',
  'revoked',
  'unknownInvitation',
  'otherShop',
  // Digit comparison.
  'declined',
  'interference',
  'cancelled',
  // Admission by the cluster.
  'noMajority',
  'removedId',
  'idTaken',
  'keyTaken',
  'shopFull',
  'failed',
  // Connection and protocol.
  'tooManyAttempts',
  'busy',
  'updateJoiner',
  'updateMember',
  'timedOut',
  'connectionLost',
  'malformed',
  'notSaved',
] as const satisfies readonly JoinRefusalCode[];

export const RejectionReason = z.enum(JOIN_REJECTION_CODES);
export type RejectionReason = z.output<typeof RejectionReason>;

export type Rejection = JoinRefusal;

/** Formats the rejection in English, for logs. */
export function formatJoinRejection(refusal: Rejection): string {
  return membershipMessage('joinRefused', { refusal }).message;
}

/** Maps a roster refusal to the rejection sent to the joiner. */
export function toJoinRejection({ code }: RosterRefusal): Rejection {
  switch (code) {
    case 'invitationExpired':
      return { code: 'expired' };
    case 'invitationUsedUp':
      return { code: 'usedUp' };
    case 'removedId':
    case 'idTaken':
    case 'keyTaken':
    case 'shopFull':
    case 'unknownInvitation':
      return { code };
    default:
      return { code: 'failed' };
  }
}
