/** Sends membership changes to the workstation. */
import type { Action, Managed } from '../../shared/contract/membership.ts';
import { memberSaid } from '../../shared/contract/membership-words.ts';
import type { MembershipSaid } from '../../shared/contract/membership-words.ts';
import { RequestFailure } from '../net/transport.ts';
import type { Transport } from '../net/transport.ts';

export type Manager = Readonly<{
  /**
   * Never rejects. Failures resolve with a code and message, in the same shape as the workstation's refusals.
   */
  manage: (action: Action) => Promise<Managed>;
}>;

/** @param operator returns the current operator, or an empty string */
export function createManager(
  transport: Pick<Transport, 'request'>,
  operator: () => string = () => '',
): Manager {
  return {
    manage: (action) =>
      transport
        .request('manage', { action, ...(operator() !== '' && { operator: operator() }) })
        .catch((error: unknown): Managed => ({ ok: false, ...failureWords(error) })),
  };
}

function failureWords(error: unknown): MembershipSaid & Readonly<{ code: string }> {
  if (!(error instanceof RequestFailure)) return { code: 'internal', sentence: String(error) };
  const { code, message } = error;
  if (code === 'unavailable') return { code, ...memberSaid('notDone') };
  if (code === 'internal') return { code, ...memberSaid('internal') };
  if (code === 'unknownOutcome') return { code, ...memberSaid('perhapsDone') };
  return { code, sentence: message };
}
