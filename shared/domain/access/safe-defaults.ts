/** Tightens the settings as a shop opens up to more people. An admin can loosen them again. */
import { logAccessEvent } from './actor.ts';
import type { Meta } from '../results.ts';
import type { Draft } from '../state/draft.ts';

/** Turns `/api/v1` off. Call this when sign-in is turned on, since that API would let anyone bypass it. */
export function closeOpenApi(draft: Draft, meta: Meta): void {
  if (!draft.settings.v1Enabled) return;
  draft.put('settings', { ...draft.settings, v1Enabled: false });
  logAccessEvent(draft, meta, 'v1.disable');
}

/** Makes jobs wait for approval, unless an admin has waived that. Call it when the shop gains a submitter. */
export function requireApproval(draft: Draft, meta: Meta): void {
  if (draft.settings.approvalRequired || draft.settings.approvalWaived) return;
  draft.put('settings', { ...draft.settings, approvalRequired: true });
  logAccessEvent(draft, meta, 'approval.enable');
}
