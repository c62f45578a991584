/** Authenticates slicers and Spoolman clients. They use neither cookies nor `Authorization`. */
import type { FastifyReply } from 'fastify';
import { type Permission, scopeOf } from '#shared/domain/access/permissions.ts';
import type { Integration } from '#shared/domain/access/schema.ts';
import { workstationFor } from '../auth/accounts.ts';
import { type Authenticator, type Caller, ownerCaller } from '../auth/authenticator.ts';
import type { Listener } from '../auth/session-store.ts';
import type { Logger } from '../../platform/logging/logger.ts';
import { HttpError } from '../errors.ts';
import { abortWhenRevoked } from '../plugins/authentication.ts';

export type IntegrationOptions = Readonly<{
  auth: Authenticator;
  listener: Listener;
  noAuth: boolean;
  log: Logger;
}>;

const INVALID: Readonly<Record<Integration, string>> = {
  slicer: 'This API key is not valid. Get one in PrintRaft under Settings > Connections.',
  spoolman: 'This address is not valid. Get one in PrintRaft under Settings > Connections.',
};

/**
 * Loopback also accepts tokens that have a role. The network does not, so that nobody gets used to sending one
 * unencrypted. Rejects with HttpError.
 */
export async function identify(
  { auth, listener, noAuth }: IntegrationOptions,
  integration: Integration,
  token: string,
): Promise<Caller> {
  const caller = await auth.fromToken(token, listener, integration);
  if (caller !== null && scopeOf(auth.workstation.shop, caller.principal) === integration) return caller;
  if (noAuth) return ownerCaller(listener);
  if (caller !== null && listener === 'loopback') return caller;
  throw new HttpError(401, INVALID[integration]);
}

/** Gives the request its `workstation`, and checks the route's permission. */
export function admit(
  auth: Authenticator,
  caller: Caller,
  { request, raw }: FastifyReply,
  byDefault: Permission = 'shop.view',
): void {
  request.workstation = workstationFor(auth, caller);
  request.workstation.require(request.routeOptions.config.permission ?? byDefault);
  abortWhenRevoked(auth, caller, raw);
}
