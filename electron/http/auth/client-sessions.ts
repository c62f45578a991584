/** The sessions behind the client protocol: one per WebSocket, and one for the app window. */
import type { Identity, SessionState } from '#shared/contract/access.ts';
import {
  canSignIn,
  nameOf,
  permissionsOf,
  type Principal,
  requiresSignIn,
  roleOf,
} from '#shared/domain/access/permissions.ts';
import type { Shop } from '#shared/domain/model.ts';
import { Unauthenticated } from '../../api/authorize.ts';
import type { ClientSession, WindowSession } from '../../api/client-session.ts';
import { runAccessAction, workstationFor } from './accounts.ts';
import { type Authenticator, type Caller, HELD, ownerCaller } from './authenticator.ts';
import { settingsOf } from '#shared/domain/settings/schema.ts';

export function identityOf(shop: Shop, principal: Principal): Identity | null {
  const role = roleOf(shop, principal);
  if (role === null || principal.kind === 'v1') return null;
  const id = 'id' in principal ? principal.id : null;
  return {
    kind: principal.kind,
    id,
    name: nameOf(shop, principal),
    role,
    permissions: permissionsOf(shop, principal),
  };
}

/** Returns a function that calls `listener` if the state differs from the last time. */
function onChange(state: () => SessionState, listener: (state: SessionState) => void): () => void {
  let last = JSON.stringify(state());
  return () => {
    const next = state();
    const previous = last;
    last = JSON.stringify(next);
    if (last !== previous) listener(next);
  };
}

/** The identity becomes null when the caller's credential is revoked. */
export function createSocketSession(auth: Authenticator, caller: Caller, noAuth: boolean): ClientSession {
  const state = (): SessionState => ({
    identity: caller.isValid() ? identityOf(auth.workstation.shop, caller.principal) : null,
    noAuth,
    people: [],
  });
  return {
    state,
    watch: (listener) => auth.watch(onChange(state, listener)),
    workstation: () => workstationFor(auth, caller),
    access: (action) => runAccessAction(auth, caller, action),
  };
}

/** @param noAuth only reported, for the notice; the window asks for a PIN regardless */
export function createWindowSession(auth: Authenticator, noAuth: boolean): WindowSession {
  const { workstation } = auth;
  const needsSignIn = trackPeople(auth);
  const listeners = new Set<() => void>();
  let person: Caller | null = null;
  /** Keeps the window from locking between adding the first admin and signing them in. */
  let isAddingFirstAdmin = false;

  const owner: Caller = {
    ...ownerCaller('window'),
    // A workstation that has just joined, lost its log or been switched off may not have received the people yet.
    async confirmAdmin() {
      if (workstation.health().mode !== 'noShop') await workstation.barrier();
      if (needsSignIn()) throw new Unauthenticated('Sign in to continue.');
    },
  };
  const current = (): Caller | null => {
    if (isAddingFirstAdmin || !needsSignIn()) return owner;
    return person?.isValid() === true ? person : null;
  };
  const requireCaller = (): Caller => {
    const caller = current();
    if (caller === null) throw new Unauthenticated('Sign in to continue.');
    return caller;
  };
  const state = (): SessionState => {
    const { shop } = workstation;
    const caller = current();
    return {
      identity: caller && identityOf(shop, caller.principal),
      noAuth,
      people: [...shop.users.values()].filter(canSignIn).map(({ id, name, hasPin, hasPassword }) => ({
        id,
        name,
        hasPin,
        hasPassword,
      })),
    };
  };
  const switchTo = (next: Caller | null) => {
    person = next;
    for (const listener of [...listeners]) listener();
  };

  return {
    state,
    watch(listener) {
      const check = onChange(state, listener);
      const unwatch = auth.watch(check);
      listeners.add(check);
      return () => {
        unwatch();
        listeners.delete(check);
      };
    },
    workstation: () => workstationFor(auth, requireCaller()),
    async access(action) {
      const caller = requireCaller();
      const givesAccess = action.type === 'createUser' && (action.password ?? action.pin) !== undefined;
      if (!givesAccess || requiresSignIn(workstation.shop) || isAddingFirstAdmin)
        return runAccessAction(auth, caller, action);
      isAddingFirstAdmin = true;
      let admin: Caller | null = null;
      try {
        const result = await runAccessAction(auth, caller, action);
        if (result.ok) admin = personAtWindow(auth, result.id);
        return result;
      } finally {
        isAddingFirstAdmin = false;
        switchTo(admin);
      }
    },
    async switchUser(params) {
      if (params.action === 'signOut') switchTo(null);
      else {
        const next = personAtWindow(auth, params.id);
        const failure = await auth.checkSecret(params.id, params.method, params.secret, 'window');
        if (failure !== null) return failure;
        // An admin who sits at the computer does the review after a restore.
        const { shop } = workstation;
        if (settingsOf(shop).accessHeld && roleOf(shop, next.principal) !== 'admin') return HELD;
        switchTo(next);
      }
      return { ok: true, session: state() };
    },
  };
}

/** Returns a function that tells whether sign-in is on, even while a resync has emptied the local tables. */
function trackPeople(auth: Authenticator): () => boolean {
  const { workstation } = auth;
  let seen: Readonly<{ clusterId: string; index: number }> | null = null;
  const update = () => {
    const { clusterId } = workstation.health().details;
    const index = workstation.appliedIndex;
    if (seen?.clusterId === clusterId && index < seen.index) return;
    seen = requiresSignIn(workstation.shop) ? { clusterId, index } : null;
  };
  update();
  auth.watch(update);
  return () => seen !== null || requiresSignIn(workstation.shop);
}

/** Valid until the person is removed, or gets a password or PIN that was not set in this session. */
function personAtWindow({ workstation }: Authenticator, id: string): Caller {
  const hashes = () => {
    const credential = workstation.shop.credentials.get(id);
    return credential && [credential.passwordHash, credential.pinHash];
  };
  const known = new Set(hashes()).add(null);
  return {
    principal: { kind: 'user', id },
    channel: 'window',
    isValid: () => hashes()?.every((hash) => known.has(hash)) === true,
    keepSignedIn: (hash) => known.add(hash),
  };
}
