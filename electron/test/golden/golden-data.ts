/** Shared by the generator of the golden data directories and their tests. */
import { fileURLToPath } from 'node:url';
import { RULES_VERSION } from '#shared/domain/versions.ts';
import { recordsDir } from '../../node/data-dir/access.ts';
import { loadSnapshot } from '../../cluster/replica/snapshots/snapshots.ts';
import { encodeEnvelope } from '../../cluster/replica/state-machine/envelope.ts';
import { StateMachine } from '../../cluster/replica/state-machine/state-machine.ts';
import { openStorage } from '../../cluster/storage/open.ts';
import type { Storage } from '../../cluster/storage/types.ts';

/**
 * The newest rules version that has been released, or 0 if none has. Its golden data can no longer be recorded. Whoever
 * tags a release sets this to `RULES_VERSION` first (docs/development/packaging.md).
 */
export const FROZEN_VERSION: number = 0;

/** Contains `data/`, `digest.txt` and the command logs. */
export const goldenDir = (version: number): string =>
  fileURLToPath(new URL(`rules-${version}`, import.meta.url));

/** Values that every golden directory contains. */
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

/** Appends the entry with which a later release raises the shop's rules version. */
export function upgradeRulesVersion(directory: string): Promise<void> {
  return withState(directory, ({ index, term, age }, storage) => {
    const data = encodeEnvelope(
      { at: 0, age, body: { type: 'upgrade', to: RULES_VERSION + 1 } },
      RULES_VERSION,
    );
    return storage.append({
      hardState: { ...storage.opened.hardState, commit: index + 1 },
      firstIndex: index + 1,
      entries: [{ index: index + 1, term, payload: { kind: 'command', data } }],
    });
  });
}
