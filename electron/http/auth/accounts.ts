/** Manages people and API tokens. Passwords, PINs and tokens are hashed here and go no further. */
import { type AccessAction, type AccessResult, type AuthFailure, Pin } from '#shared/contract/access.ts';
import { principalId } from '#shared/domain/access/permissions.ts';
import type { InternalCommand } from '#shared/domain/commands.ts';
import { authorize, type AuthorizedWorkstation, Unauthenticated } from '../../api/authorize.ts';
import type { Authenticator, Caller } from './authenticator.ts';
import { digest, randomToken } from './hashing.ts';

/** @throws Unauthenticated */
export function workstationFor(auth: Authenticator, caller: Caller): AuthorizedWorkstation {
  if (!caller.isValid()) throw new Unauthenticated('Sign in to continue.');
  return authorize(auth.workstation, caller.principal, caller.confirmAdmin, caller.channel === 'lan');
}

/** Rejects with Unauthenticated, Forbidden, Unavailable or UnknownOutcome. */
export async function runAccessAction(
  auth: Authenticator,
  caller: Caller,
  action: AccessAction,
): Promise<AccessResult> {
  const isOwn = 'id' in action && action.id === principalId(caller.principal);
  // The command is checked too, but hashing is expensive.
  workstationFor(auth, caller).require(isOwn ? 'account.edit' : 'access.manage');
  const hash = async (secret: string | null = null) => (secret === null ? null : auth.hashSecret(secret));
  const execute = async (command: InternalCommand): Promise<AccessResult> => {
    const result = await workstationFor(auth, caller).execute(command);
    return result.ok ? { ok: true, id: result.id } : result;
  };

  switch (action.type) {
    case 'createUser': {
      const { name, role, password, pin } = action;
      return execute({
        type: 'user.create',
        name,
        role,
        passwordHash: await hash(password),
        pinHash: await hash(pin),
      });
    }
    case 'editUser':
      return execute({ ...action, type: 'user.edit' });
    case 'removeUser':
      return execute({ type: 'user.remove', id: action.id });
    case 'removeAllUsers':
      return execute({ type: 'user.removeAll' });
    case 'setPassword':
    case 'setPin': {
      const failure = isOwn ? await confirmIdentity(auth, caller, action) : null;
      if (failure !== null) return failure;
      const next = await hash(action.type === 'setPin' ? action.pin : action.password);
      if (isOwn && next !== null) caller.keepSignedIn?.(next);
      const hashes = action.type === 'setPin' ? { pinHash: next } : { passwordHash: next };
      return execute({ type: 'user.setCredentials', id: action.id, ...hashes });
    }
    case 'createToken': {
      const token = randomToken();
      const result = await execute({ ...action, type: 'token.create', tokenHash: digest(token) });
      return result.ok ? { ...result, token } : result;
    }
    case 'revokeToken':
      return execute({ type: 'token.revoke', id: action.id });
  }
}

/** Keeps a passer-by from taking over an open session. A PIN counts only in the app window, and never replaces a password. */
async function confirmIdentity(
  auth: Authenticator,
  { channel }: Caller,
  { type, id, current = '' }: Extract<AccessAction, { type: 'setPassword' | 'setPin' }>,
): Promise<AuthFailure | null> {
  const check = (method: 'password' | 'pin') => auth.checkSecret(id, method, current, channel);
  const user = auth.workstation.shop.users.get(id);
  if (channel !== 'window' || user?.hasPin !== true) return check('password');
  if (!user.hasPassword) return check('pin');
  return check(type === 'setPin' && Pin.safeParse(current).success ? 'pin' : 'password');
}
