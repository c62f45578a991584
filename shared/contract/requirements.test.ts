import { expect, it } from 'vitest';
import { ROLES } from '../domain/access/schema.ts';
import { type Allows, allowsFor } from './requirements.ts';
import { anIdentity } from './testing/identity.ts';

const rolesFor = (...args: Parameters<Allows>) =>
  ROLES.filter((role) => allowsFor(anIdentity(role, 'U-0001'))(...args));

it('takes a permission, or the one that a command declares', () => {
  expect(rolesFor('job.start')).toEqual(['admin', 'operator']);
  expect(rolesFor('access.manage')).toEqual(['admin']);
  expect(rolesFor(undefined)).toEqual(ROLES);
  expect(allowsFor(null)(undefined)).toBe(false);
});
