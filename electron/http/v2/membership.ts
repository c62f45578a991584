/**
 * `/api/v2/membership` reads and changes the shop's membership. Like `/api/v2/devices`, it is served on
 * loopback only.
 */
import { Action, type Managed } from '../../../shared/contract/membership.ts';
import { type MembershipAnswer, membershipAnswer } from '../../../shared/contract/membership-rest.ts';
import type { Workstation } from '../../workstation-interface.ts';
import type { ZodApp } from '../plugins/validation.ts';
import { OperatorHeaders } from './schemas.ts';
import { Refused } from '../errors.ts';

const PATH = '/api/v2/membership';

/** `GET` returns the current membership; `POST` runs one action. */
export function registerMembership(app: ZodApp, workstation: Workstation): void {
  app.get(PATH, (_request, reply): MembershipAnswer => {
    reply.header('cache-control', 'no-store');
    return membershipAnswer(workstation.health());
  });

  const schema = { headers: OperatorHeaders, body: Action };
  app.post(PATH, { schema }, async (request, reply): Promise<Managed> => {
    const managed = await workstation.manage(request.body, request.headers.operator);
    if (!managed.ok) throw new Refused(409, managed.sentence, {}, managed.code);
    // The response may contain an invitation, which must not be cached.
    reply.header('cache-control', 'no-store');
    return managed;
  });
}
