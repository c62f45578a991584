/**
 * `/api/v2/membership` reads and changes the shop's membership. It is served on
 * loopback only.
 */
import { MembershipAction, type MembershipResult } from '#shared/contract/membership.ts';
import { SERVICE_ROWS } from '#shared/contract/requests.ts';
import { type MembershipResponse, toMembershipResponse } from '#shared/contract/membership-rest.ts';
import type { ZodApp } from '../plugins/validation.ts';
import { OperatorHeaders } from './schemas.ts';
import { HttpError } from '../errors.ts';

const PATH = '/api/v2/membership';

/** `GET` returns the current membership; `POST` runs one action. */
export function registerMembership(app: ZodApp): void {
  app.get(PATH, ({ workstation }, reply): MembershipResponse => {
    reply.header('cache-control', 'no-store');
    return toMembershipResponse(workstation.health());
  });

  const schema = { headers: OperatorHeaders, body: MembershipAction };
  app.post(
    PATH,
    { config: { permission: SERVICE_ROWS.manage.permission }, schema },
    async (request, reply): Promise<MembershipResult> => {
      const result = await request.workstation.manage(request.body, request.headers.operator);
      if (!result.ok) throw new HttpError(409, result.message, {}, result.code);
      // The response may contain an invitation, which must not be cached.
      reply.header('cache-control', 'no-store');
      const { activityRange: _, ...body } = result;
      return body;
    },
  );
}
