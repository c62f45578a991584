/** Shared by the generator of the golden data directory and their tests. */
import { fileURLToPath } from 'node:url';
import { recordsDir } from '../../node/data-dir/access.ts';
import { loadSnapshot } from '../../cluster/replica/snapshots/snapshots.ts';
import { StateMachine } from '../../cluster/replica/state-machine/state-machine.ts';
import { openStorage } from '../../cluster/storage/open.ts';
import type { Storage } from '../../cluster/storage/types.ts';

/** Contains `data/`, `digest.txt` and the command logs. */
export const GOLDEN_DIR = fileURLToPath(new URL('recorded', import.meta.url));

/** Values that the golden directory contains. */
export const GOLDEN = {
  secret: 'golden printer key',
  password: 'golden password',
  token: `prt_${'golden'.padEnd(43, '0')}`,
  gcode: '; golden\nG28\nG1 X100 E10\nM84\n',
};

/** Loads a stopped workstation's snapshot, if it has one, and applies the rest of its log. */
export async function withState<T>(
  directory: string,
  work: (machine: StateMachine, storage: Storage) => T | Promise<T>,
): Promise<T> {
  const storage = await openStorage(recordsDir(directory));
  try {
    const { snapshot, entries } = storage.opened;
    const machine = (snapshot && (await loadSnapshot(storage, () => true))) ?? new StateMachine();
    for (const entry of entries) machine.apply(entry);
    return await work(machine, storage);
  } finally {
    await storage.close();
  }
}
