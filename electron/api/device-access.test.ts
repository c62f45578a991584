import { expect, it } from 'vitest';
import { restrictForDevices } from './device-access.ts';
import { createSolo } from '../test/support/solo.ts';

it('lets a device edit records but not membership', async () => {
  const solo = createSolo();
  const restricted = restrictForDevices(solo);
  await restricted.execute({ type: 'printer.create', id: 'MK4', maker: 'Prusa', model: 'MK4', note: '' });
  expect([restricted.shop.printers.size, restricted.appliedIndex]).toEqual([1, solo.appliedIndex]);
  const invite = { action: 'invite', label: '', kind: 'invitation', uses: 1, hours: 1 } as const;
  expect(await solo.manage(invite)).toMatchObject({ ok: true });
  expect(await restricted.manage(invite)).toMatchObject({ ok: false, code: 'notFromDevices' });
});
