import type { Shop } from '../model.ts';
import type { Id } from '../text.ts';

/** The name of a person or a token, even after it has been removed or revoked. */
export const senderName = (
  { users, tokens, formerNames }: Pick<Shop, 'users' | 'tokens' | 'formerNames'>,
  id: Id | null,
): string | undefined =>
  id === null ? undefined : (users.get(id) ?? tokens.get(id) ?? formerNames.get(id))?.name;
