import { ROLE_PERMISSIONS } from '../../domain/access/permissions.ts';
import type { Role } from '../../domain/access/schema.ts';
import type { Identity, SessionState } from '../access.ts';

export const anIdentity = (role: Role, id = 'U-0001'): Identity => ({
  kind: 'user',
  id,
  name: 'Ada',
  role,
  permissions: ROLE_PERMISSIONS[role],
});

export const aSession = (identity: Identity | null): SessionState => ({
  identity,
  noAuth: false,
  people: [],
});
