/** Reports the contents of a data directory and any damage, without modifying it. */
import { errorDetail } from '#shared/contract/system-errors.ts';
import { readDamageMarker, type Inspection } from './repair.ts';
import { VoteLostError } from './errors.ts';
import { storagePaths } from './paths.ts';
import { scanLog } from './log-scan.ts';
import { afterSnapshot } from './replay.ts';
import { scanSnapshots } from './snapshots.ts';

/** @throws NewerFormatError, VoteLostError */
export async function inspect(directory: string): Promise<Inspection> {
  const paths = storagePaths(directory);
  const marked = await readDamageMarker(directory);
  const snapshots = await scanSnapshots(paths.snapshots);
  const { damaged } = snapshots;
  const newest = snapshots.newest?.meta ?? null;
  const scan = await scanLog(paths.log, newest?.index);
  if (scan.hardState === null && (scan.written || newest !== null || damaged.length > 0)) {
    throw new VoteLostError(errorDetail('voteLost', { directory }));
  }
  const { entries, missing, superseded } = afterSnapshot(scan.log, newest);
  const warnings = damaged.map(({ reason }) => reason);
  if (scan.damage !== null) {
    const { file, reason, offset } = scan.damage;
    warnings.push(errorDetail('logDamaged', { path: file, detail: reason, offset }));
  }
  if (missing) warnings.push(errorDetail('entriesMissing', { directory: paths.log }));
  const lastIndex = (newest?.index ?? 0) + entries.length;
  const stored = scan.hardState ?? { term: 0, vote: null, commit: 0 };
  // The stored commit index is a hint and may be ahead of the stored entries, so clamp it.
  const commit = Math.max(newest?.index ?? 0, Math.min(stored.commit, lastIndex));
  return {
    scan,
    snapshots,
    hardState: { ...stored, commit },
    entries,
    lastIndex,
    superseded,
    warnings,
    marked,
  };
}
