/** Signing a browser in and out. */
import rateLimit from '@fastify/rate-limit';
import { BrowserSignIn, Session, SESSION_PATH, SignInLink } from '#shared/contract/access.ts';
import { requiresSignIn, type Principal } from '#shared/domain/access/permissions.ts';
import { identityOf } from '../auth/client-sessions.ts';
import { type HttpAuth } from '../plugins/authentication.ts';
import type { ZodApp } from '../plugins/validation.ts';
import { problems } from './schemas.ts';
import { authError } from '../errors.ts';

/**
 * The most password attempts from one address, on top of the limit per account. It stops one password from being tried
 * on many names.
 */
export const PASSWORDS_PER_MINUTE = 30;
/** Fits the longest name and password, even if every character is escaped. */
const MAX_SIGN_IN_BYTES = 4096;

export async function registerSession(app: ZodApp, http: HttpAuth): Promise<void> {
  const { auth, listener, noAuth } = http;
  await app.register(rateLimit, { global: false });
  const countPassword = app.createRateLimit({ max: PASSWORDS_PER_MINUTE, timeWindow: 60_000 });
  const sessionOf = (principal?: Principal): Session => {
    const { shop } = auth.workstation;
    return {
      identity: principal ? identityOf(shop, principal) : null,
      hasPeople: requiresSignIn(shop),
      noAuth,
    };
  };

  app.get(SESSION_PATH, {
    config: { access: 'public' },
    schema: {
      summary: 'Get the identity and permissions of the caller.',
      security: [{}, { token: [] }],
      response: { 200: Session, ...problems() },
    },
    handler: async ({ raw }) => sessionOf((await http.identify(raw))?.principal),
  });

  app.post(SESSION_PATH, {
    bodyLimit: MAX_SIGN_IN_BYTES,
    config: { access: 'public' },
    schema: {
      summary: 'Sign a browser in.',
      description: 'Sets a session cookie for this workstation. Works while the shop is read-only.',
      security: [],
      body: BrowserSignIn,
      response: { 200: Session, ...problems(429) },
    },
    handler: async (request, reply) => {
      // All OS users share the loopback address, so limiting links and tokens would let one lock the owner out.
      if (request.body.method === 'password') {
        const limit = await countPassword(request);
        if (!limit.isAllowed && limit.isExceeded)
          throw authError({ ok: false, error: 'tooManyAttempts', retryAfterSeconds: limit.ttlInSeconds });
      }
      const session = await auth.signIn(request.body, listener);
      if (!session.ok) throw authError(session);
      await http.replaceSession(reply, session);
      return sessionOf(session.principal);
    },
  });

  app.delete(SESSION_PATH, {
    config: { access: 'public' },
    schema: { summary: 'Sign a browser out.', security: [], response: { 200: Session, ...problems() } },
    handler: async (_request, reply) => {
      await http.replaceSession(reply, null);
      return sessionOf();
    },
  });

  app.post('/api/v2/sign-in-links', {
    // Only the owner has this permission, and whoever opens the link gains it.
    config: { permission: 'access.disable' },
    schema: {
      summary: 'Create a link that signs a browser on this computer in as the owner.',
      description: "Needs the owner's token. The link works once, within 15 minutes.",
      response: { 201: SignInLink, ...problems() },
    },
    handler: async ({ host }, reply) => reply.code(201).send(auth.createSignInLink(`http://${host}`)),
  });
}
