/**
 * Signing in, and managing people and API tokens.
 *
 * A browser signs in and out at `SESSION_PATH` and gets a cookie; the app window uses the `session` request. Both
 * manage people and tokens with the `access` request, and scripts with `/api/v2/users` and `/api/v2/tokens`. These
 * are not commands because they carry passwords and PINs, which a client must never store.
 */
import { z } from 'zod';
import { Permission } from '../domain/access/permissions.ts';
import { Role, Scope } from '../domain/access/schema.ts';
import type { Refusal } from '../domain/results.ts';
import { Id, requiredLine } from '../domain/text.ts';
import { authErrors } from '../i18n/en/auth-errors.ts';
import type { Translator } from '../i18n/translator.ts';

/** `GET` returns the `Session`, `POST` takes a `BrowserSignIn` and returns the `Session`, `DELETE` signs out. */
export const SESSION_PATH = '/api/v2/session';

/** The file in the data directory that holds the owner's token, followed by a newline. */
export const OWNER_TOKEN_FILE = 'api-token';

/** The minimum length from NIST SP 800-63B (2017) §5.1.1.2, which also advises against composition rules. */
export const MIN_PASSWORD_LENGTH = 8;
export const MAX_PASSWORD_LENGTH = 256;
export const Password = z.string().min(MIN_PASSWORD_LENGTH).max(MAX_PASSWORD_LENGTH);
export const Pin = z.string().regex(/^\d{4,8}$/, 'must be 4 to 8 digits');

/** A credential to check. It has no format rules, because a malformed one is simply wrong. */
const Attempt = z.string().max(MAX_PASSWORD_LENGTH);
const Name = requiredLine(80);

export const Identity = z.object({
  kind: z.enum(['owner', 'user', 'token']),
  id: z.string().nullable().meta({ description: 'The ID of the person or token. Null for the owner.' }),
  name: z.string().meta({ description: 'Empty for the owner.' }),
  role: Role,
  permissions: z.array(Permission).readonly(),
});
export type Identity = z.infer<typeof Identity>;

export const Session = z.object({
  identity: Identity.nullable().meta({ description: 'Null if the browser is not signed in.' }),
  hasPeople: z.boolean().meta({ description: 'Whether anyone has a password or PIN.' }),
  noAuth: z.boolean().meta({ description: 'Whether this listener lets everyone in (--no-auth).' }),
});
export type Session = z.infer<typeof Session>;

/** Links carry their credential in the fragment, which reaches no server or log: `/#code=…` or `/#token=…`. */
export const BrowserSignIn = z.discriminatedUnion('method', [
  z.strictObject({ method: z.literal('password'), name: Attempt, password: Attempt }),
  z.strictObject({ method: z.literal('link'), code: Attempt }),
  z.strictObject({ method: z.literal('token'), token: Attempt }),
]);
export type BrowserSignIn = z.infer<typeof BrowserSignIn>;

/** A link that signs one browser on this computer in as the owner. */
export const SignInLink = z.object({
  url: z.string(),
  expiresAt: z.number().meta({ description: 'Epoch milliseconds.' }),
});
export type SignInLink = z.infer<typeof SignInLink>;

/** Everything except `get` works only in the app window. */
export const SessionParams = z.discriminatedUnion('action', [
  z.object({ action: z.literal('get') }),
  z.object({ action: z.literal('signIn'), id: Id, method: z.enum(['pin', 'password']), secret: Attempt }),
  z.object({ action: z.literal('signOut') }),
]);
export type SessionParams = z.infer<typeof SessionParams>;

export type SessionState = Readonly<{
  /** Who is signed in. Null while the app window is locked. */
  identity: Identity | null;
  noAuth: boolean;
  /** Who can sign in to the app window. Empty in a browser. */
  people: readonly Readonly<{ id: string; name: string; hasPin: boolean; hasPassword: boolean }>[];
}>;

export const NewUser = z.strictObject({
  name: Name,
  role: Role,
  password: Password.optional(),
  pin: Pin.optional(),
});
export const UserEdit = z.strictObject({ name: Name.optional(), role: Role.optional() });

const Current = Attempt.optional().meta({
  description: 'Your current password. Required only when you change your own password or PIN.',
});
export const PasswordChange = z.strictObject({ password: Password, current: Current });
/** A null PIN removes it. In the app window, `current` may also be the current PIN. */
export const PinChange = z.strictObject({ pin: Pin.nullable(), current: Current });
export const NewToken = z
  .strictObject({
    name: Name,
    scope: Scope,
    printer: Id.optional().meta({ description: 'The printer whose filament use a Spoolman token reports.' }),
  })
  .refine(({ scope, printer }) => printer === undefined || scope === 'spoolman', {
    path: ['printer'],
    error: 'must go with the scope spoolman',
  });

export const AccessAction = z.discriminatedUnion('type', [
  NewUser.extend({ type: z.literal('createUser') }),
  UserEdit.extend({ type: z.literal('editUser'), id: Id }),
  z.strictObject({ type: z.literal('removeUser'), id: Id }),
  z.strictObject({ type: z.literal('removeAllUsers') }),
  PasswordChange.extend({ type: z.literal('setPassword'), id: Id }),
  PinChange.extend({ type: z.literal('setPin'), id: Id }),
  NewToken.safeExtend({ type: z.literal('createToken') }),
  z.strictObject({ type: z.literal('revokeToken'), id: Id }),
]);
export type AccessAction = z.infer<typeof AccessAction>;

/** Why a credential was not accepted. Over HTTP, this is the `code` of the problem details. */
export type AuthErrorCode = keyof typeof authErrors;

export const isAuthErrorCode = (code: unknown): code is AuthErrorCode =>
  typeof code === 'string' && Object.hasOwn(authErrors, code);

export const formatAuthError = ({ t }: Translator, code: AuthErrorCode): string => t(`authErrors.${code}`);

/** `retryAfterSeconds` comes with `tooManyAttempts`. Over HTTP, it is the Retry-After header. */
export type AuthFailure = Readonly<{ ok: false; error: AuthErrorCode; retryAfterSeconds?: number }>;

export type SessionResult = Readonly<{ ok: true; session: SessionState }> | AuthFailure;

/** `token` answers `createToken`. It cannot be read again. */
export type AccessResult =
  | Readonly<{ ok: true; id: string; token?: string }>
  | Readonly<{ ok: false; refusal: Refusal }>
  | AuthFailure;
