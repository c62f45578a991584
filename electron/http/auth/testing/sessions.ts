/** Authentication for tests: in memory, with cheap hashes. */
import type { AccessAction } from '#shared/contract/access.ts';
import type { Role, Scope } from '#shared/domain/access/schema.ts';
import type { WindowSession } from '../../../api/client-session.ts';
import type { Workstation } from '../../../api/workstation-interface.ts';
import { runAccessAction } from '../accounts.ts';
import { Authenticator, type AuthenticatorOptions, ownerCaller } from '../authenticator.ts';
import { createWindowSession } from '../client-sessions.ts';
import { SessionStore } from '../session-store.ts';

export const OWNER_TOKEN = `prt_${'owner'.repeat(8)}`;
export const PASSWORD = 'correct horse';
export const PIN = '2468';
export const CHEAP = { N: 16, r: 1, p: 1 };

export const testAuthenticator = (workstation: Workstation, options: Partial<AuthenticatorOptions> = {}) =>
  new Authenticator({
    workstation,
    ownerToken: OWNER_TOKEN,
    sessions: new SessionStore([], () => Promise.resolve()),
    cost: CHEAP,
    ...options,
  });

/** The window of a shop without people. It does not watch the workstation. */
export function ownerSession(workstation: Workstation): WindowSession {
  const auth = testAuthenticator(workstation);
  void auth.close();
  return createWindowSession(auth, false);
}

/** Runs an action that must succeed. */
export async function asOwner(auth: Authenticator, action: AccessAction) {
  const result = await runAccessAction(auth, ownerCaller('loopback'), action);
  if (!result.ok) throw new Error(JSON.stringify(result));
  return result;
}

/** Adds a person with `PASSWORD` and `PIN`, and returns their id. */
export const addPerson = async (auth: Authenticator, name: string, role: Role): Promise<string> =>
  (await asOwner(auth, { type: 'createUser', name, role, password: PASSWORD, pin: PIN })).id;

export async function addToken(auth: Authenticator, scope: Scope, name = 'Tablet', printer?: string) {
  const { id, token = '' } = await asOwner(auth, { type: 'createToken', name, scope, printer });
  const revoke = () => asOwner(auth, { type: 'revokeToken', id });
  return { id, token, bearer: { authorization: `Bearer ${token}` }, revoke };
}
