/** A printer's finished prints: recent ones from the store, older ones from the archive on demand. */
import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { RECENT_JOBS } from '../../../shared/domain/filing.ts';
import type { Job } from '../../../shared/domain/model.ts';
import { openArchive, type OpenArchive } from '../../store/archive.ts';
import { useReader } from '../../store/reader.ts';
import { useReplica } from '../../store/replica.ts';
import { jobCounts } from '../../view/jobs.ts';
import { type FinishedPrint, jobsById, printsOn } from '../../view/printers-history.ts';

export type PrinterHistory = Readonly<{
  prints: readonly FinishedPrint[];
  /** Looks up a print's job. Undefined if it is not loaded. */
  job: (id: string) => Job | undefined;
  /** Whether older prints may exist. */
  more: boolean;
  reading: boolean;
  failed: boolean;
  /** Loads a bounded number of further archive pages. */
  older: () => void;
}>;

/** A page may have no prints of this printer, so each load fetches up to this many. */
const PAGES_AT_ONCE = 8;
const ENOUGH = 10;

export function usePrinterHistory(printer: string): PrinterHistory {
  const reader = useReader();
  const [archives] = useState(() => ({
    prints: openArchive(reader, useReplica, 'prints'),
    // File names are on the jobs, which are archived with their prints.
    jobs: openArchive(reader, useReplica, 'jobs'),
  }));
  const [wanted, setWanted] = useState(false);
  const [busy, setBusy] = useState(false);
  useEffect(() => {
    if (!wanted) return;
    const stops = [archives.prints.follow(), archives.jobs.follow()];
    return () => stops.forEach((stop) => stop());
  }, [archives, wanted]);

  const recent = useReplica(({ tables }) => tables.prints);
  const recentJobs = useReplica(({ tables }) => tables.jobs);
  const archived = useStore(archives.prints.store);
  const archivedJobs = useStore(archives.jobs.store);
  const counts = jobCounts(recentJobs);
  // Nothing is archived until this many jobs have ended.
  const filed = counts.Done + counts.Cancelled >= RECENT_JOBS;
  const older = jobsById(archivedJobs.shown?.records ?? []);

  return {
    prints: printsOn(printer, recent.values(), archived.shown?.records ?? []),
    job: (id) => recentJobs.get(id) ?? older.get(id),
    more: wanted ? archived.shown !== null && archived.shown.next !== null : filed,
    reading: busy || (wanted && archived.shown === null && !archived.failed),
    failed: archived.failed,
    older: () => {
      if (!wanted) return setWanted(true);
      setBusy(true);
      void readOn(archives, printer).finally(() => setBusy(false));
    },
  };
}

type Archives = Readonly<{ prints: OpenArchive<'prints'>; jobs: OpenArchive<'jobs'> }>;

async function readOn({ prints, jobs }: Archives, printer: string): Promise<void> {
  const known = () => printsOn(printer, prints.store.getState().shown?.records ?? []).length;
  const before = known();
  for (let page = 0; page < PAGES_AT_ONCE && known() < before + ENOUGH; page += 1) {
    const { shown } = prints.store.getState();
    if (shown === null || shown.next === null) return;
    await Promise.all([prints.older(), jobs.older()]);
    if (prints.store.getState().failed) return;
  }
}
