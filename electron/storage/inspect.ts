/** Reports the contents of a data directory and any damage, without modifying it. */
import { trouble } from '../../shared/contract/troubles.ts';
import { readMark, type Found } from './damage.ts';
import { VoteLostError } from './errors.ts';
import { layout } from './files.ts';
import { scanLog } from './log-scan.ts';
import { afterSnapshot } from './replay.ts';
import { scanSnapshots } from './snapshots.ts';

/** @throws NewerFormatError, VoteLostError */
export async function inspect(directory: string): Promise<Found> {
  const places = layout(directory);
  const marked = await readMark(directory);
  const snapshots = await scanSnapshots(places.snapshots);
  const { damaged } = snapshots;
  const newest = snapshots.newest?.meta ?? null;
  const scan = await scanLog(places.log, newest?.index);
  if (scan.hardState === null && (scan.written || newest !== null || damaged.length > 0)) {
    throw new VoteLostError(trouble('voteLost', { directory }));
  }
  const { entries, missing, superseded } = afterSnapshot(scan.log, newest);
  const findings = damaged.map(({ why }) => why);
  if (scan.damage !== null) {
    const { file, reason, offset } = scan.damage;
    findings.push(trouble('logDamaged', { path: file, what: reason, offset }));
  }
  if (missing) findings.push(trouble('entriesMissing', { directory: places.log }));
  const lastIndex = (newest?.index ?? 0) + entries.length;
  const stated = scan.hardState ?? { term: 0, vote: null, commit: 0 };
  // The stored commit index is a hint and may be ahead of the stored entries, so clamp it.
  const commit = Math.max(newest?.index ?? 0, Math.min(stated.commit, lastIndex));
  return {
    scan,
    snapshots,
    hardState: { ...stated, commit },
    entries,
    lastIndex,
    superseded,
    findings,
    marked,
  };
}
