/** A client's access to a workstation. Implemented in `electron/http/auth/`. */
import type {
  AccessAction,
  AccessResult,
  SessionParams,
  SessionResult,
  SessionState,
} from '#shared/contract/access.ts';
import type { AuthorizedWorkstation } from './authorize.ts';

export type ClientSession = Readonly<{
  state: () => SessionState;
  /** Subscribes to changes of `state`. Returns an unsubscribe function. */
  watch: (listener: (state: SessionState) => void) => () => void;
  /** Returns the workstation, authorized for whoever is signed in now. Throws Unauthenticated. */
  workstation: () => AuthorizedWorkstation;
  /** Manages people and tokens. Rejects with Unauthenticated, Forbidden, Unavailable or UnknownOutcome. */
  access: (action: AccessAction) => Promise<AccessResult>;
  /** Signs in or out. Only the app window can change its identity. */
  switchUser?: (params: Exclude<SessionParams, { action: 'get' }>) => Promise<SessionResult>;
}>;

/**
 * The app window's session, which outlives page loads. It is the owner's in a shop without people. Otherwise it
 * starts locked, and locks again if its person is removed or their password or PIN is changed elsewhere.
 */
export type WindowSession = Required<ClientSession>;
