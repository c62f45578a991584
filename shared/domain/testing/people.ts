import type { Role, Scope } from '../access/schema.ts';
import type { Tables } from '../state/tables.ts';

export const user = (name: string, role: Role) =>
  ({ type: 'user.create', name, role, passwordHash: 'password-hash', pinHash: null }) as const;

export const token = (name: string, scope: Scope) =>
  ({ type: 'token.create', name, scope, tokenHash: 'token-hash' }) as const;

/** Creates the four people below, in a shop that has had none. */
export const PEOPLE = [
  user('Ada', 'admin'),
  user('Olga', 'operator'),
  user('Sam', 'submitter'),
  user('Vic', 'viewer'),
];

export const ADMIN = { kind: 'user', id: 'U-0001' } as const;
export const OPERATOR = { kind: 'user', id: 'U-0002' } as const;
export const SUBMITTER = { kind: 'user', id: 'U-0003' } as const;
export const VIEWER = { kind: 'user', id: 'U-0004' } as const;

/** Makes every part a submitter's, as if they had sent the fixture's files. */
export function sentBy<S extends Tables>({ id: submittedBy }: Readonly<{ id: string }>, shop: S): S {
  const parts = [...shop.parts.values()];
  shop.commit(parts.map((part) => ({ table: 'parts', id: part.id, entity: { ...part, submittedBy } })));
  return shop;
}
