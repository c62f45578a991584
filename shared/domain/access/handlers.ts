/** The commands for people and API tokens. They are internal, because only a workstation may supply a hash. */
import { z } from 'zod';
import { createSchema, editSchema, newRecord, omitUndefined } from '../fields.ts';
import { accept, ById, command, forbidden, NO_PARAMS, notFound, refuse } from '../handler.ts';
import type { CommandResult, Meta } from '../results.ts';
import { closeOpenApi, requireApproval } from './safe-defaults.ts';
import type { Draft } from '../state/draft.ts';
import { Id, inIdOrder, sameText } from '../text.ts';
import { logAccessEvent } from './actor.ts';
import { can, canSignIn, OWNER, permissionsOf, principalId, ROLE_PERMISSIONS } from './permissions.ts';
import { credentialFields, Hash, type Token, tokenFields, type User, userFields } from './schema.ts';

const UserHashes = z.object({ passwordHash: Hash.nullable(), pinHash: Hash.nullable() });

const noUser = (id: Id) => refuse({ code: 'notFound', params: { kind: 'user', id } });
const duplicateName = (name: string) => refuse({ code: 'duplicateName', params: { name } });
const lastAdmin = ({ name }: User) => refuse({ code: 'lastAdmin', params: { name } });

const userNamed = (draft: Draft, name: string) =>
  [...draft.all('users')].find((user) => sameText(user.name, name));

/** Whether any admin, apart from `except`, can sign in. The shop requires sign-in exactly when one can. */
const hasAdmin = (draft: Draft, except?: Id) =>
  [...draft.all('users')].some((user) => user.id !== except && user.role === 'admin' && canSignIn(user));

const isLastAdmin = (draft: Draft, id: Id) => hasAdmin(draft) && !hasAdmin(draft, id);

/**
 * Stores a person along with the given hashes. Once sign-in is on, this refuses to leave a person with
 * neither a password nor a PIN.
 */
function putUser(
  draft: Draft,
  user: User,
  hashes: Partial<z.output<typeof UserHashes>>,
  meta: Meta,
): CommandResult {
  const { id } = user;
  const credential = newRecord(credentialFields, {
    ...draft.get('credentials', id),
    ...omitUndefined(hashes),
    id,
  });
  const hasPassword = credential.passwordHash !== null;
  const hasPin = credential.pinHash !== null;
  const signsIn = canSignIn({ hasPassword, hasPin });
  if (!signsIn && hasAdmin(draft)) return refuse({ code: 'noCredential', params: { name: user.name } });
  if (signsIn && user.role !== 'admin' && !hasAdmin(draft))
    return refuse({ code: 'firstAdmin', params: NO_PARAMS });
  const passwordVersion = user.passwordVersion + (hashes.passwordHash === undefined ? 0 : 1);
  if (signsIn && !hasAdmin(draft)) closeOpenApi(draft, meta);
  if (signsIn && user.role === 'submitter') requireApproval(draft, meta);
  draft.put('credentials', credential);
  draft.put('users', { ...user, hasPassword, hasPin, passwordVersion });
  return accept(id);
}

function removeWithCredential(draft: Draft, table: 'users' | 'tokens', { id, name }: User | Token): void {
  draft.put('formerNames', { id, name });
  draft.remove(table, id);
  draft.remove('credentials', id);
}

function revoke(draft: Draft, token: Token, meta: Meta): void {
  removeWithCredential(draft, 'tokens', token);
  logAccessEvent(draft, meta, 'token.revoke', token.name);
}

/** Revokes those of a person's tokens that can do what the person no longer can. */
function revokeExcessTokens(draft: Draft, id: Id, meta: Meta): void {
  const role = draft.get('users', id)?.role;
  const exceeds = (token: Token) =>
    role === undefined ||
    permissionsOf(draft.access, { kind: 'token', id: token.id }).some(
      (permission) => !ROLE_PERMISSIONS[role].includes(permission),
    );
  const personsTokens = [...draft.all('tokens')].filter(({ person }) => person === id);
  for (const token of personsTokens.filter(exceeds).sort(inIdOrder)) revoke(draft, token, meta);
}

/** The person who sent a command, or whose token did. */
function personBehind(draft: Draft, { actor: { principal } }: Meta): Id | null {
  if (principal?.kind === 'token') return draft.get('tokens', principal.id)?.person ?? null;
  return principal?.kind === 'user' ? principal.id : null;
}

/**
 * Adds a person. If a person of that name exists but cannot sign in, a password or PIN is added to that record instead.
 */
export const createUser = command(
  { permission: 'access.manage' },
  createSchema(userFields).omit({ id: true }).extend(UserHashes.shape),
  (draft, { passwordHash, pinHash, ...inputs }, meta) => {
    const { name, role } = inputs;
    const known = userNamed(draft, name);
    if (known && (canSignIn(known) || (passwordHash ?? pinHash) === null)) return duplicateName(name);
    logAccessEvent(draft, meta, 'user.create', name, role);
    const user = known ?? newRecord(userFields, { ...inputs, id: draft.newId('users'), createdAt: meta.at });
    return putUser(draft, { ...user, ...inputs }, { passwordHash, pinHash }, meta);
  },
);

export const editUser = command(
  { permission: 'access.manage' },
  editSchema(userFields),
  (draft, { id, ...fields }, meta) => {
    const user = draft.get('users', id);
    if (user === undefined) return noUser(id);
    const { name = user.name, role = user.role } = fields;
    if ((userNamed(draft, name)?.id ?? id) !== id) return duplicateName(name);
    if (role !== 'admin' && isLastAdmin(draft, id)) return lastAdmin(user);
    if (name !== user.name) logAccessEvent(draft, meta, 'user.rename', `${user.name} → ${name}`);
    if (role !== user.role) logAccessEvent(draft, meta, 'user.setRole', name, role);
    draft.put('users', { ...user, ...omitUndefined(fields) });
    if (role === 'submitter' && canSignIn(user)) requireApproval(draft, meta);
    revokeExcessTokens(draft, id, meta);
    return accept(id);
  },
);

/**
 * Sets a person's password or PIN. An omitted hash is kept, and null removes it. Changing another person's
 * needs `access.manage`.
 */
export const setCredentials = command(
  { permission: 'account.edit' },
  ById.extend(UserHashes.partial().shape),
  (draft, { id, ...hashes }, meta) => {
    const { principal = OWNER } = meta.actor;
    if (principalId(principal) !== id && !can(draft.access, principal, 'access.manage'))
      return forbidden('access.manage');
    const user = draft.get('users', id);
    if (user === undefined) return noUser(id);
    if (hashes.passwordHash !== undefined) logAccessEvent(draft, meta, 'user.setPassword', user.name);
    if (hashes.pinHash !== undefined) logAccessEvent(draft, meta, 'user.setPin', user.name);
    return putUser(draft, user, hashes, meta);
  },
);

export const removeUser = command({ permission: 'access.manage' }, ById, (draft, { id }, meta) => {
  const user = draft.get('users', id);
  if (user === undefined) return noUser(id);
  if (isLastAdmin(draft, id)) return lastAdmin(user);
  removeWithCredential(draft, 'users', user);
  logAccessEvent(draft, meta, 'user.remove', user.name);
  revokeExcessTokens(draft, id, meta);
  return accept(id);
});

/** Removes every person, so that the app opens without sign-in again. API tokens stay valid. */
export const removeAllUsers = command(
  { permission: 'access.disable' },
  z.object({}),
  (draft, _body, meta) => {
    const users = [...draft.all('users')].sort(inIdOrder);
    for (const user of users) removeWithCredential(draft, 'users', user);
    const ids = users.map(({ id }) => id);
    if (ids.length > 0) logAccessEvent(draft, meta, 'user.removeAll');
    return { ok: true, id: ids[0] ?? '', ids };
  },
);

export const createToken = command(
  { permission: 'access.manage' },
  createSchema(tokenFields).omit({ id: true }).extend({ tokenHash: Hash, printer: Id.optional() }),
  (draft, { tokenHash, printer = null, ...inputs }, meta) => {
    if (printer !== null && !draft.get('printers', printer)) return notFound('printers', printer);
    const id = draft.newId('tokens');
    const person = personBehind(draft, meta);
    draft.put('tokens', {
      ...inputs,
      id,
      printer,
      person,
      createdAt: meta.at,
      createdBy: meta.actor.operator,
    });
    draft.put('credentials', newRecord(credentialFields, { id, tokenHash }));
    logAccessEvent(draft, meta, 'token.create', inputs.name, inputs.scope);
    if (inputs.scope === 'submitter') requireApproval(draft, meta);
    return accept(id);
  },
);

export const revokeToken = command({ permission: 'access.manage' }, ById, (draft, { id }, meta) => {
  const token = draft.get('tokens', id);
  if (token === undefined) return refuse({ code: 'notFound', params: { kind: 'token', id } });
  revoke(draft, token, meta);
  return accept(id);
});
