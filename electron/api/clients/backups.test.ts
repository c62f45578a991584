import { expect, it, vi } from 'vitest';
import type { Backups } from '../backups-interface.ts';
import { runBackupAction } from './backups.ts';

it('lets the app window set only a folder that the user chose in a dialog', async () => {
  const configure = vi.fn(() => Promise.resolve());
  const backups = { configure, status: vi.fn() } as unknown as Backups;
  const choose = () => Promise.resolve('/chosen');
  const named = await runBackupAction(backups, { action: 'configure', change: { folder: '/named' } }, choose);
  expect(named).toMatchObject({ ok: false });
  await runBackupAction(backups, { action: 'chooseFolder' }, () => Promise.resolve(null));
  await runBackupAction(backups, { action: 'chooseFolder' }, choose);
  expect(configure.mock.calls).toEqual([[{ folder: '/chosen' }]]);
});
