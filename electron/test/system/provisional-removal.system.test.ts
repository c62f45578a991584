import { rm } from 'node:fs/promises';
import { expect, it, onTestFinished } from 'vitest';
import { toProvisional } from '../../cluster/raft/provisional.ts';
import { createKeyStore } from '../../cluster/membership/identity/key-store.ts';
import { recordsDir } from '../../node/data-dir/access.ts';
import { readStoredState } from '../../node/data-dir/export-records.ts';
import { writeState } from '../../node/data-dir/write-state.ts';
import { createTempDir } from '../support/fixtures.ts';
import { startInProcess } from '../support/in-process.ts';
import { until } from '../support/until.ts';

it('keeps a workstation in the shop while its removal is only in a provisional state', async () => {
  const directory = await createTempDir();
  const first = await startInProcess(directory, { kind: 'create', shop: 'Northside', name: 'Office' });
  await until('a leader', () => first.workstation.health().mode === 'standalone');
  await first.stop();

  const machine = await readStoredState(directory);
  const { bootstrap, roster } = machine;
  const { id, name, key } = roster.members[0]!;
  const other = { ...roster.members[0]!, id: 'n-other', name: 'Workshop', addresses: [] };
  machine.startEpoch(
    { ...bootstrap!, members: [{ ...bootstrap!.members[0]!, id: other.id }, ...bootstrap!.members] },
    { ...roster, members: [other], tombstones: [{ id, name, key, reason: 'removed', at: 0 }] },
  );
  const { meta, records } = machine.freeze();
  const stored = { meta, hardState: { term: meta.term, vote: null, commit: 1 }, damaged: false };
  const converted = toProvisional(stored, 'conversion');
  await rm(recordsDir(directory), { recursive: true });
  await writeState(recordsDir(directory), converted.hardState, { meta: converted.meta, records });

  const node = await startInProcess(directory);
  onTestFinished(() => node.stop());
  await until('the wait', () => node.workstation.health().mode === 'readOnly');
  expect(await createKeyStore(directory).readRemovals()).toBeNull();
});
