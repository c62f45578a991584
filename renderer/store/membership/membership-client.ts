/** Sends membership changes to the workstation. */
import type { MembershipAction, MembershipResult } from '#shared/contract/membership.ts';
import { membershipMessage, type MembershipMessage } from '#shared/contract/membership-messages.ts';
import { RequestFailure, type Transport } from '../../net/transport.ts';
import { formatRefusal } from '#shared/contract/refusal-messages.ts';
import { useLanguage } from '../preferences/language-store.ts';

export type MembershipClient = Readonly<{
  /**
   * Never rejects. Failures resolve with a code and message, in the same shape as the workstation's refusals.
   */
  manage: (action: MembershipAction) => Promise<MembershipResult>;
}>;

/** @param operator returns the current operator, or an empty string */
export function createMembershipClient(
  transport: Pick<Transport, 'request'>,
  operator: () => string = () => '',
): MembershipClient {
  return {
    manage: (action) =>
      transport
        .request('manage', { action, ...(operator() !== '' && { operator: operator() }) })
        .catch((error: unknown): MembershipResult => ({ ok: false, ...describeFailure(error) })),
  };
}

function describeFailure(error: unknown): MembershipMessage & Readonly<{ code: string }> {
  if (!(error instanceof RequestFailure)) return { code: 'internal', message: String(error) };
  const { code, message, permission } = error;
  if (permission !== undefined) {
    const { translator } = useLanguage.getState();
    return { code, message: formatRefusal(translator, { code: 'forbidden', params: { permission } }) };
  }
  if (code === 'unavailable') return { code, ...membershipMessage('unavailable') };
  if (code === 'internal') return { code, ...membershipMessage('internal') };
  if (code === 'unknownOutcome') return { code, ...membershipMessage('outcomeUnknown') };
  return { code, message };
}
