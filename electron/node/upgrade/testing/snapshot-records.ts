/** Builds snapshot records from plain JSON in any format, and loads the migrated ones. */
import { canonical } from '#shared/domain/canonical.ts';
import type { ArchiveName } from '#shared/domain/model.ts';
import defaults from '#shared/migrations/defaults/12.json' with { type: 'json' };
import { SnapshotVerifier } from '../../../cluster/replica/snapshots/verifier.ts';
import { StateMachine } from '../../../cluster/replica/state-machine/state-machine.ts';
import { firstEntry } from '../../../cluster/replica/testing/node.ts';
import { KEY_BYTES } from '../../../platform/aes-gcm.ts';
import type { Records } from '../types.ts';
import { upgradeRecords } from '../upgrade-records.ts';

/** The digest does not cover `tables`. An archive seals a segment after 256 records at most. */
export function snapshotRecords(
  tables: Readonly<Record<string, readonly object[]>>,
  archives: Partial<Record<ArchiveName, readonly object[]>> = {},
): string[] {
  const machine = new StateMachine();
  machine.apply(firstEntry(['a']));
  for (const [archive, records] of Object.entries(archives))
    for (const record of records)
      machine.restore(JSON.stringify(['archived', { archive, line: canonical(record) }]));
  const rows = Object.entries(tables).flatMap(([table, all]) => all.map((row) => canonical([table, row])));
  return [...machine.freeze().records, ...rows];
}

/** @throws StateError unless the digest and every segment are right */
export async function load(records: Records): Promise<StateMachine> {
  const machine = new StateMachine();
  const verifier = new SnapshotVerifier(new Map());
  for await (const line of records) {
    machine.restore(line);
    verifier.add(line);
  }
  machine.finishRestore();
  verifier.assertValid();
  return machine;
}

/** Migrates records of format 12 to today's. */
export const migrate = (records: Records) => upgradeRecords(12, records, 0, new Uint8Array(KEY_BYTES));

/** A record of format 12. */
export const oldRecord = <T extends object>(table: keyof typeof defaults.stored, fields: T): T => ({
  ...defaults.stored[table],
  ...fields,
});
