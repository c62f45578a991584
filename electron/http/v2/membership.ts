/**
 * `/api/v2/membership`: who belongs to the shop, and changing it. For this machine alone, as `/api/v2/devices`: a
 * program elsewhere needs none of it.
 */
import { Action, type Managed } from '../../../shared/contract/membership.ts';
import { type MembershipAnswer, membershipAnswer } from '../../../shared/contract/membership-rest.ts';
import type { Workstation } from '../../workstation-interface.ts';
import type { ZodApp } from '../plugins/validation.ts';
import { OperatorHeaders } from './schemas.ts';
import { Refused } from '../errors.ts';

const PATH = '/api/v2/membership';

/** Puts both calls on `app`: `GET` tells what health tells now, `POST` carries out one action. */
export function registerMembership(app: ZodApp, workstation: Workstation): void {
  app.get(PATH, (_request, reply): MembershipAnswer => {
    reply.header('cache-control', 'no-store');
    return membershipAnswer(workstation.health());
  });

  const schema = { headers: OperatorHeaders, body: Action };
  app.post(PATH, { schema }, async (request, reply): Promise<Managed> => {
    const managed = await workstation.manage(request.body, request.headers.operator);
    if (!managed.ok) throw new Refused(409, managed.sentence, {}, managed.code);
    // An invitation is told once and kept nowhere.
    reply.header('cache-control', 'no-store');
    return managed;
  });
}
