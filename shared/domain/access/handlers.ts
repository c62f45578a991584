/** The commands for people and API tokens. They are internal, because only a workstation may supply a hash. */
import { z } from 'zod';
import { createSchema, editSchema, newRecord, omitUndefined } from '../fields.ts';
import { accept, ById, command, forbidden, NO_PARAMS, notFound, refuse } from '../handler.ts';
import type { CommandResult } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { byId, Id, sameText } from '../text.ts';
import { logAccessEvent } from './actor.ts';
import { can, canSignIn, OWNER, principalId } from './permissions.ts';
import { credentialFields, Hash, tokenFields, type User, userFields } from './schema.ts';

const UserHashes = z.object({ passwordHash: Hash.nullable(), pinHash: Hash.nullable() });

const noUser = (id: Id) => refuse({ code: 'notFound', params: { kind: 'user', id } });
const duplicateName = (name: string) => refuse({ code: 'duplicateName', params: { name } });
const lastAdmin = ({ name }: User) => refuse({ code: 'lastAdmin', params: { name } });

const named = (draft: Draft, name: string) =>
  [...draft.all('users')].find((user) => sameText(user.name, name));

/** Sign-in is on exactly while an admin can sign in. */
const hasAdmin = (draft: Draft, except?: Id) =>
  [...draft.all('users')].some((user) => user.id !== except && user.role === 'admin' && canSignIn(user));

const isLastAdmin = (draft: Draft, id: Id) => hasAdmin(draft) && !hasAdmin(draft, id);

/** Writes a person along with the given hashes. Once sign-in is on, refuses to leave them without a way in. */
function putUser(draft: Draft, user: User, hashes: Partial<z.output<typeof UserHashes>>): CommandResult {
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
  draft.put('credentials', credential);
  draft.put('users', { ...user, hasPassword, hasPin, passwordVersion });
  return accept(id);
}

function removeWithCredential(draft: Draft, table: 'users' | 'tokens', id: Id): void {
  draft.remove(table, id);
  draft.remove('credentials', id);
}

/** Given a password or PIN, someone who was only a name keeps their record. */
export const createUser = command(
  { permission: 'access.manage' },
  createSchema(userFields).omit({ id: true }).extend(UserHashes.shape),
  (draft, { passwordHash, pinHash, ...inputs }, meta) => {
    const { name, role } = inputs;
    const known = named(draft, name);
    if (known && (canSignIn(known) || (passwordHash ?? pinHash) === null)) return duplicateName(name);
    logAccessEvent(draft, meta, 'user.create', name, role);
    const user = known ?? newRecord(userFields, { ...inputs, id: draft.newId('users'), createdAt: meta.at });
    return putUser(draft, { ...user, ...inputs }, { passwordHash, pinHash });
  },
);

export const editUser = command(
  { permission: 'access.manage' },
  editSchema(userFields),
  (draft, { id, ...fields }, meta) => {
    const user = draft.get('users', id);
    if (user === undefined) return noUser(id);
    const { name = user.name, role = user.role } = fields;
    if ((named(draft, name)?.id ?? id) !== id) return duplicateName(name);
    if (role !== 'admin' && isLastAdmin(draft, id)) return lastAdmin(user);
    if (name !== user.name) logAccessEvent(draft, meta, 'user.rename', `${user.name} → ${name}`);
    if (role !== user.role) logAccessEvent(draft, meta, 'user.setRole', name, role);
    draft.put('users', { ...user, ...omitUndefined(fields) });
    return accept(id);
  },
);

/** An omitted hash is kept, and null removes it. Changing someone else's needs `access.manage`. */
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
    return putUser(draft, user, hashes);
  },
);

export const removeUser = command({ permission: 'access.manage' }, ById, (draft, { id }, meta) => {
  const user = draft.get('users', id);
  if (user === undefined) return noUser(id);
  if (isLastAdmin(draft, id)) return lastAdmin(user);
  removeWithCredential(draft, 'users', id);
  logAccessEvent(draft, meta, 'user.remove', user.name);
  return accept(id);
});

/** Turns people off, so that the app opens without signing in again. API tokens stay valid. */
export const removeAllUsers = command(
  { permission: 'access.disable' },
  z.object({}),
  (draft, _body, meta) => {
    const ids = Array.from(draft.all('users'), ({ id }) => id).sort(byId);
    for (const id of ids) removeWithCredential(draft, 'users', id);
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
    draft.put('tokens', { ...inputs, id, printer, createdAt: meta.at, createdBy: meta.actor.operator });
    draft.put('credentials', newRecord(credentialFields, { id, tokenHash }));
    logAccessEvent(draft, meta, 'token.create', inputs.name, inputs.scope);
    return accept(id);
  },
);

export const revokeToken = command({ permission: 'access.manage' }, ById, (draft, { id }, meta) => {
  const token = draft.get('tokens', id);
  if (token === undefined) return refuse({ code: 'notFound', params: { kind: 'token', id } });
  removeWithCredential(draft, 'tokens', id);
  logAccessEvent(draft, meta, 'token.revoke', token.name);
  return accept(id);
});
