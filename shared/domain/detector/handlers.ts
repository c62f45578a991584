/** The commands for the failure detector. They are internal, because only a workstation can encrypt its token. */
import { z } from 'zod';
import { logAccessEvent } from '../access/actor.ts';
import { accept, command } from '../handler.ts';
import { EncryptedSecret, storeSecret } from '../secrets/handlers.ts';
import type { Draft } from '../state/draft.ts';
import { DETECTOR_ID } from './schema.ts';

function removeToken(draft: Draft): void {
  const name = draft.get('detectors', DETECTOR_ID)?.secretName;
  if (name && draft.get('secrets', name) !== undefined) draft.remove('secrets', name);
}

/**
 * Replaces the address and the token together, so that a token is never sent to an address that it was not
 * entered for.
 */
export const connectDetector = command(
  { permission: 'settings.manage' },
  z.object({ url: z.string(), secret: EncryptedSecret.nullable() }),
  (draft, { url, secret }, meta) => {
    removeToken(draft);
    const refusal = secret && storeSecret(draft, secret);
    if (refusal !== null) return refusal;
    draft.put('detectors', { id: DETECTOR_ID, url, secretName: secret?.id ?? null });
    logAccessEvent(draft, meta, 'detector.connect', url);
    return accept(DETECTOR_ID);
  },
);

export const disconnectDetector = command(
  { permission: 'settings.manage' },
  z.object({}),
  (draft, _body, meta) => {
    const detector = draft.get('detectors', DETECTOR_ID);
    if (detector === undefined) return accept(DETECTOR_ID);
    removeToken(draft);
    draft.remove('detectors', DETECTOR_ID);
    logAccessEvent(draft, meta, 'detector.disconnect', detector.url);
    return accept(DETECTOR_ID);
  },
);
