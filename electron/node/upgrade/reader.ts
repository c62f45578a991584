/** The entry point of the bundle that a release freezes (build/tools/freeze). Today's build never runs it. */
import { FORMAT } from '#shared/contract/format.ts';
import { loadSnapshot } from '../../cluster/replica/snapshots/snapshots.ts';
import { StateMachine } from '../../cluster/replica/state-machine/state-machine.ts';
import { openStorage } from '../../cluster/storage/open.ts';
import { recordsDir } from '../data-dir/access.ts';
import type { Reader } from './types.ts';

export const reader: Reader = {
  format: FORMAT,
  async readFolder(directory) {
    // With no free space reported, no reserve is written.
    const storage = await openStorage(recordsDir(directory), { freeBytes: () => Promise.resolve(0) });
    try {
      const { snapshot, entries, hardState, damaged, warnings } = storage.opened;
      const machine = (snapshot && (await loadSnapshot(storage, () => true))) ?? new StateMachine();
      for (const entry of entries) machine.apply(entry);
      const { meta, records } = machine.freeze();
      return { records: [...records], meta, hardState, damaged, warnings };
    } finally {
      await storage.close();
    }
  },
  async readBackup(records, { withoutSecrets }) {
    const machine = new StateMachine();
    for await (const record of records) machine.restore(record);
    machine.finishRestore();
    if (withoutSecrets) machine.dropSecrets();
    return [...machine.freeze().records];
  },
};
