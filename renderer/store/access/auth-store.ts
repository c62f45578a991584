/**
 * Who uses this page. A page serves one identity and reloads when that changes, so no records, pending commands,
 * uploads or undo history can pass from one person to the next.
 */
import { useMemo } from 'react';
import { create } from 'zustand';
import type { SessionState } from '#shared/contract/access.ts';
import { type Allows, allowsFor } from '#shared/contract/requirements.ts';
import { findUser, requiresSignIn } from '#shared/domain/access/permissions.ts';
import { usePickedPerson } from '../preferences/person-store.ts';
import { useReplica, useTable } from '../replica/replica-store.ts';

type Auth = Readonly<{
  /** The session, or null until the workstation has answered. */
  session: SessionState | null;
  /** The identity has changed, and the page shows nothing until it has reloaded. */
  ended: boolean;
  /** Whether a signed-out browser can sign in with a name and password. */
  acceptsPasswords: boolean;
  /** Why the link that opened this page did not sign it in. */
  linkError: string | null;
}>;

export const useAuth = create<Auth>()(() => ({
  session: null,
  ended: false,
  acceptsPasswords: false,
  linkError: null,
}));

let signingIn: Promise<unknown> = Promise.resolve();

/**
 * Holds back reloading until a browser's sign-in has been answered. The workstation ends the old session first, and a
 * reload would abort the answer that carries the new cookie.
 * @param request must not reject
 */
export function deferReload<T>(request: Promise<T>): Promise<T> {
  signingIn = request;
  return request;
}

/** Clears and reloads the page after a change of identity. */
export function endSession(): void {
  if (useAuth.getState().ended) return;
  useAuth.setState({ ended: true });
  void signingIn.then(() => location.reload());
}

/** Stores the session. Returns false, and reloads, if it is no longer the one that this page started with. */
export function acceptSession(next: SessionState): boolean {
  const { session, ended } = useAuth.getState();
  // The id is null for the owner and undefined for nobody.
  const isSame = !ended && (session === null || session.identity?.id === next.identity?.id);
  if (isSame) useAuth.setState({ session: next });
  else endSession();
  return isSame;
}

export const useIdentity = () => useAuth(({ session }) => session?.identity ?? null);

export const useRequiresSignIn = (): boolean => useReplica(({ tables }) => requiresSignIn(tables));

/** The shop's people, by name. */
export const usePeople = () => [...useTable('users').values()].sort((a, b) => a.name.localeCompare(b.name));

/** Returns the check for what the current role may do. */
export function useAllows(): Allows {
  const identity = useIdentity();
  return useMemo(() => allowsFor(identity), [identity]);
}

/** The name that the activity log will show for this page's changes. May be empty. */
export function getOperator(): string {
  const name = useAuth.getState().session?.identity?.name ?? '';
  const { tables } = useReplica.getState();
  return requiresSignIn(tables) ? name : (findUser(tables, usePickedPerson.getState().picked)?.name ?? name);
}
