/** Reasons why a join fails. */
import { z } from 'zod';
import {
  type JoinRefusal,
  type JoinRefusalCode,
  memberSaid,
} from '../../../shared/contract/membership-words.ts';
import type { RosterRefusal } from '../roster/types.ts';

export const REFUSALS = [
  // Invitation or key file.
  'wrong',
  'expired',
  'usedUp',
  'revoked',
  'unknownInvitation',
  'otherShop',
  // Digit comparison.
  'declined',
  'digitsDiffer',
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
  'updateNewcomer',
  'updateMember',
  'timedOut',
  'connectionLost',
  'malformed',
  'notSaved',
] as const satisfies readonly JoinRefusalCode[];

export const RefusalCode = z.enum(REFUSALS);
export type RefusalCode = z.output<typeof RefusalCode>;

export type Refusal = JoinRefusal;

/** Formats the rejection in English, for logs. */
export function refusalSentence(refusal: Refusal): string {
  return memberSaid('notLetIn', { refusal }).sentence;
}

/** Maps a roster refusal to the rejection sent to the joiner. */
export function refusalOf({ code }: RosterRefusal): Refusal {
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
