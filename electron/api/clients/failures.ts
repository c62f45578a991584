/** Maps a workstation error to the failure sent to the client. */
import type { Failure } from '#shared/contract/protocol.ts';
import { KeyReused, Unavailable, UnknownOutcome } from '../workstation-interface.ts';
import { Forbidden, Unauthenticated } from '../authorize.ts';

export function toFailure(error: unknown): Failure {
  if (error instanceof Unauthenticated) return { code: 'unauthorized', message: error.message };
  if (error instanceof Forbidden)
    return { code: 'forbidden', message: error.message, permission: error.permission };
  if (error instanceof Unavailable) return { code: 'unavailable', message: error.message };
  if (error instanceof UnknownOutcome) return { code: 'unknownOutcome', message: error.message };
  if (error instanceof KeyReused) return { code: 'badRequest', message: `params.key: ${error.message}` };
  return { code: 'internal', message: 'An internal error occurred on the workstation.' };
}
