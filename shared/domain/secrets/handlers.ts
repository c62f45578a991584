/** The commands for secrets. They are internal, because only a workstation can encrypt a value. */
import { z } from 'zod';
import { logAccessEvent } from '../access/actor.ts';
import { accept, ById, command, NO_PARAMS, refuse } from '../handler.ts';
import { byId } from '../text.ts';
import { Ciphertext, KeyId, type Secret, SecretName } from './schema.ts';
import type { CommandResult } from '../results.ts';
import type { Draft } from '../state/draft.ts';

export const SHOP_KEY_MISSING = refuse({ code: 'shopKeyMissing', params: NO_PARAMS });

export const EncryptedSecret = z.object({ id: SecretName, keyId: KeyId, ciphertext: Ciphertext });

/**
 * Stores a secret, unless it is encrypted with another key than the shop's. The first secret decides the shop
 * key, so if two workstations each made a key, the first to store a secret wins.
 */
export function storeSecret(draft: Draft, secret: Secret): CommandResult | null {
  const current = shopKeyId(draft.all('secrets'));
  if (current !== undefined && current !== secret.keyId) return SHOP_KEY_MISSING;
  draft.put('secrets', secret);
  return null;
}

export const setSecret = command({ permission: 'secrets.manage' }, EncryptedSecret, (draft, secret, meta) => {
  logAccessEvent(draft, meta, 'secret.set', secret.id);
  return storeSecret(draft, secret) ?? accept(secret.id);
});

export const deleteSecret = command({ permission: 'secrets.manage' }, ById, (draft, { id }, meta) => {
  if (draft.get('secrets', id) === undefined)
    return refuse({ code: 'notFound', params: { kind: 'secret', id } });
  draft.remove('secrets', id);
  logAccessEvent(draft, meta, 'secret.delete', id);
  return accept(id);
});

/**
 * Deletes all secrets. This is how a lost or exposed shop key is replaced, since the next secret gets a new
 * key.
 */
export const deleteAllSecrets = command(
  { permission: 'secrets.manage' },
  z.object({}),
  (draft, _body, meta) => {
    const ids = Array.from(draft.all('secrets'), ({ id }) => id).sort(byId);
    for (const id of ids) draft.remove('secrets', id);
    if (ids.length > 0) logAccessEvent(draft, meta, 'secret.deleteAll');
    return { ok: true, id: ids[0] ?? '', ids };
  },
);

/** The id of the key that all secrets share. A shop without secrets has no key. */
export function shopKeyId(secrets: Iterable<Secret>): string | undefined {
  const [first] = secrets;
  return first?.keyId;
}
