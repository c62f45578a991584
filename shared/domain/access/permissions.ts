/** Who may do what. Roles are looked up on every check, so a demotion or revocation applies at once. */
import { z } from 'zod';
import { type Settings, settingsOf } from '../settings/schema.ts';
import { Id, sameText } from '../text.ts';
import { isIntegration, type Role, type Scope, type Token, type User } from './schema.ts';

const EVERYONE = [
  // Connect to the shop, and read the records that `ownership.ts` allows.
  'own.view',
  // Change one's own password and PIN.
  'account.edit',
] as const;

// Read every record.
const VIEWER = [...EVERYONE, 'shop.view'] as const;

const SUBMITTER = [
  ...EVERYONE,
  // Create jobs, and edit, repeat and cancel one's own.
  'jobs.submit',
  'files.upload',
  'files.download',
] as const;

export type SubmitterPermission = (typeof SUBMITTER)[number];

const OPERATOR = [
  ...SUBMITTER,
  'shop.view',
  // Change anyone's jobs, and the order of the queue.
  'jobs.manage',
  'jobs.approve',
  'prints.control',
  'printers.manage',
  'filament.manage',
  'files.manage',
  'activity.undo',
  'data.import',
  'data.export',
] as const;

const ADMIN = [
  ...OPERATOR,
  'settings.manage',
  // People, API tokens and LAN access.
  'access.manage',
  'secrets.manage',
  'workstations.manage',
  'backups.manage',
] as const;

/**
 * Every permission. Only the owner has them all: `access.disable` removes every person, including the last
 * admin.
 */
const PERMISSIONS = [...ADMIN, 'access.disable'] as const;
export const Permission = z.enum(PERMISSIONS);
export type Permission = z.infer<typeof Permission>;

export const ROLE_PERMISSIONS: Readonly<Record<Role, readonly Permission[]>> = {
  admin: ADMIN,
  operator: OPERATOR,
  submitter: SUBMITTER,
  viewer: VIEWER,
};

/**
 * The permissions of each token scope. The authenticator also confines an integration's token to that
 * integration's API.
 */
const SCOPE_PERMISSIONS: Readonly<Record<Scope, readonly Permission[]>> = {
  ...ROLE_PERMISSIONS,
  slicer: ['own.view', 'shop.view', 'files.upload', 'jobs.submit'],
  spoolman: ['own.view', 'shop.view', 'filament.manage'],
};

const via = z.literal('v1').optional();

/**
 * Whom a request is from. The owner controls a workstation's OS account; `v1` is any anonymous client of `/api/v1`.
 */
export const Principal = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('owner'), via }),
  z.object({ id: Id, kind: z.literal('user'), via }),
  z.object({ id: Id, kind: z.literal('token'), via }),
  z.object({ kind: z.literal('v1') }),
]);
export type Principal = Readonly<z.infer<typeof Principal>>;

export const OWNER: Principal = { kind: 'owner' };
export const V1_CLIENT: Principal = { kind: 'v1' };

/**
 * Marks an authenticated request as coming through `/api/v1`. Its role still limits it, and it can also only
 * keep records, never move a machine.
 */
export const viaV1 = (principal: Principal): Principal =>
  principal.kind === 'v1' ? principal : { ...principal, via: 'v1' };
export const usesV1 = (principal: Principal): boolean => principal.kind === 'v1' || principal.via === 'v1';

/**
 * Whom a write is attributed to. A write without a principal comes from the workstation itself, and is not
 * restricted.
 */
export type Author = Readonly<{ operator?: string | undefined; principal?: Principal | undefined }>;

/** A user's or token's id, `owner` or `v1`. Generated ids have distinct prefixes, so this is unique. */
export const principalId = (principal: Principal): string =>
  'id' in principal ? principal.id : principal.kind;

/** The tables that decide access. */
export type AccessTables = Readonly<{
  users: ReadonlyMap<Id, User>;
  tokens: ReadonlyMap<Id, Token>;
  settings: ReadonlyMap<Id, Settings>;
}>;

export const canSignIn = ({ hasPassword, hasPin }: Pick<User, 'hasPassword' | 'hasPin'>): boolean =>
  hasPassword || hasPin;

/** Sign-in is on from the first password or PIN. Until then, people are only names. */
export const requiresSignIn = (shop: Pick<AccessTables, 'users'>): boolean =>
  [...shop.users.values()].some(canSignIn);

/** A principal's role, or its token's scope. Null for a removed person, a revoked token and the v1 client. */
export function scopeOf(shop: AccessTables, principal: Principal): Scope | null {
  if (principal.kind === 'user') return shop.users.get(principal.id)?.role ?? null;
  if (principal.kind === 'token') return shop.tokens.get(principal.id)?.scope ?? null;
  return principal.kind === 'owner' ? 'admin' : null;
}

/** Like `scopeOf`, but also null for an integration's token. */
export function roleOf(shop: AccessTables, principal: Principal): Role | null {
  const scope = scopeOf(shop, principal);
  return scope === null || isIntegration(scope) ? null : scope;
}

/** The id of a person or token with the submitter's role. Null for anyone else, who acts for the shop. */
export const submitterOf = (shop: AccessTables, principal: Principal = OWNER): Id | null =>
  scopeOf(shop, principal) === 'submitter' ? principalId(principal) : null;

/** The name of a person or token, and otherwise empty. */
export function nameOf(shop: AccessTables, principal: Principal): string {
  if (!('id' in principal)) return '';
  return (principal.kind === 'user' ? shop.users : shop.tokens).get(principal.id)?.name ?? '';
}

const NONE: readonly Permission[] = [];
/**
 * The v1 client's permissions cover only reading. Its writes are allowed command by command; see
 * `missingPermission`.
 */
const V1: readonly Permission[] = ['own.view', 'shop.view'];

/** Empty for a removed person, a revoked token, and the v1 client while v1 is turned off. */
export function permissionsOf(shop: AccessTables, principal: Principal): readonly Permission[] {
  if (principal.kind === 'owner') return PERMISSIONS;
  if (principal.kind === 'v1') return settingsOf(shop).v1Enabled ? V1 : NONE;
  const scope = scopeOf(shop, principal);
  return scope === null ? NONE : SCOPE_PERMISSIONS[scope];
}

export const can = (shop: AccessTables, principal: Principal, permission: Permission): boolean =>
  permissionsOf(shop, principal).includes(permission);

/** Finds a person by sign-in name. */
export const findUser = (shop: Readonly<{ users: ReadonlyMap<Id, User> }>, name: string): User | undefined =>
  [...shop.users.values()].find((user) => sameText(user.name, name));
