/** Requests that may carry a password, PIN or token. Unlike commands, they are never stored or retried. */
import {
  type AccessAction,
  type AuthFailure,
  type BrowserSignIn,
  formatAuthError,
  type SessionParams,
} from '#shared/contract/access.ts';
import { formatRefusal } from '#shared/contract/refusal-messages.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { browserSession, parseSignInLink, whenSignedIn } from '../../net/browser-session.ts';
import type { OpenChannel } from '../../net/channel.ts';
import type { Transport } from '../../net/transport.ts';
import { useLanguage } from '../preferences/language-store.ts';
import { type Answer, requestFailed } from '../request-client.ts';
import { acceptSession, deferReload, endSession, useAuth } from './auth-store.ts';

/** No method rejects. Signing in or out reloads the page. */
export type AccessClient = Readonly<{
  signIn: (credential: BrowserSignIn) => Promise<Answer>;
  /** Signs the app window in. */
  unlock: (params: Extract<SessionParams, { action: 'signIn' }>) => Promise<Answer>;
  signOut: () => Promise<Answer>;
  manage: (action: AccessAction) => Promise<Answer<Readonly<{ token?: string }>>>;
}>;

const translator = (): Translator => useLanguage.getState().translator;
const failed = (message: string): Answer<never> => ({ ok: false, message });

/** @param failure null if the workstation did not answer */
function formatFailure(failure: AuthFailure | null): string {
  const { t } = translator();
  if (failure === null) return t('account.unreachable');
  const { error, retryAfterSeconds = 0 } = failure;
  return retryAfterSeconds > 0
    ? t('account.retryIn', { count: Math.ceil(retryAfterSeconds / 60) })
    : formatAuthError(translator(), error);
}

async function changeIdentity(
  request: Promise<Readonly<{ ok: true }> | AuthFailure | null>,
): Promise<Answer> {
  const reply = await request.catch(() => null);
  if (reply === null || !reply.ok) return failed(formatFailure(reply));
  endSession();
  return reply;
}

export function createAccessClient(transport: Pick<Transport, 'request'>, inApp: boolean): AccessClient {
  return {
    signIn: (credential) => changeIdentity(deferReload(browserSession.signIn(credential))),
    unlock: (params) => changeIdentity(transport.request('session', params)),
    signOut: () =>
      changeIdentity(inApp ? transport.request('session', { action: 'signOut' }) : browserSession.signOut()),
    manage: (action) =>
      transport.request('access', { action }).then((result) => {
        if (result.ok) return result;
        return failed(
          'refusal' in result ? formatRefusal(translator(), result.refusal) : formatFailure(result),
        );
      }, requestFailed),
  };
}

/** Exchanges the credential in the page's address, if any, for a session, and removes it from the address. */
async function redeemLink(): Promise<void> {
  const credential = parseSignInLink(location.hash);
  if (credential === null) return;
  history.replaceState(null, '', location.pathname);
  const reply = await browserSession.signIn(credential);
  if (reply === null || !reply.ok) useAuth.setState({ linkError: formatFailure(reply) });
}

/** Makes a browser connect only while it is signed in, and otherwise show the sign-in page. Call once. */
export function withBrowserSignIn(open: OpenChannel): OpenChannel {
  const redeemed = redeemLink();
  // Pasting a link into an open tab changes only the fragment.
  addEventListener('hashchange', () => {
    if (parseSignInLink(location.hash) !== null) endSession();
  });
  return whenSignedIn(
    open,
    () => redeemed.then(browserSession.get),
    ({ hasPeople, noAuth }) => {
      useAuth.setState({ acceptsPasswords: hasPeople });
      acceptSession({ identity: null, noAuth, people: [] });
    },
  );
}
