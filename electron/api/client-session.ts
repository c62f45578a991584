/** A client's access to a workstation. Implemented in `electron/auth/`. */
import type {
  AccessAction,
  AccessResult,
  SessionParams,
  SessionResult,
  SessionState,
} from '../../shared/contract/access.ts';
import type { Workstation } from './workstation-interface.ts';

/** Nobody is signed in. */
export class SignedOut extends Error {
  override readonly name = 'SignedOut';

  constructor() {
    super('Sign in to continue.');
  }
}

export type ClientSession = Readonly<{
  state: () => SessionState;
  /** Subscribes to changes of `state`. Returns an unsubscribe function. */
  watch: (listener: (state: SessionState) => void) => () => void;
  /** Returns the workstation, authorized for whoever is signed in now. Throws SignedOut. */
  workstation: () => Workstation;
  /** Manages people and tokens. Rejects with SignedOut, Forbidden, Unavailable or UnknownOutcome. */
  access: (action: AccessAction) => Promise<AccessResult>;
  /** Signs in or out. Only the app window can change its identity. */
  switchUser?: (params: Exclude<SessionParams, { action: 'get' }>) => Promise<SessionResult>;
}>;

/**
 * The app window's session, which outlives page loads. It is the owner's in a shop without people. Otherwise it
 * starts locked, and locks again if its person is removed or their password or PIN is changed elsewhere.
 */
export type WindowSession = Required<ClientSession>;
