import { expect, it } from 'vitest';
import { OWNER } from '#shared/domain/access/permissions.ts';
import { token } from '#shared/domain/testing/people.ts';
import { createSolo } from '../../test/support/solo.ts';
import { authorize, Forbidden } from '../authorize.ts';
import { chooseWatchedFolder } from './folder.ts';

it("takes the app window's path only from the native dialog", async () => {
  const solo = createSolo();
  await chooseWatchedFolder(solo, '/etc', () => Promise.resolve(null));
  expect(solo.shop.watchedFolders.size).toBe(0);
  await chooseWatchedFolder(solo, '/etc', () => Promise.resolve('/plates'));
  expect([...solo.shop.watchedFolders.values()]).toMatchObject([{ path: '/plates' }]);
});

it('takes a path only from an admin at the workstation', async () => {
  const solo = createSolo();
  const created = solo.report(token('Script', 'operator'));
  const operator = authorize(solo, { kind: 'token', id: created.ok ? created.id : '' });
  await expect(chooseWatchedFolder(operator, '/plates')).rejects.toThrow(Forbidden);
  expect(await chooseWatchedFolder(authorize(solo, OWNER, undefined, true), '/plates')).toMatchObject({
    refusal: { params: { problem: 'remote' } },
  });
  expect(solo.shop.watchedFolders.size).toBe(0);
});
