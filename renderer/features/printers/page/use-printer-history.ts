/** A printer's finished prints: recent ones from the store, older ones from the archive on demand. */
import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { RECENT_JOBS } from '../../../../shared/domain/state/archive-append.ts';
import type { Job } from '../../../../shared/domain/model.ts';
import { openArchive, type ArchiveHandle } from '../../../store/archive/archive-store.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { jobCounts } from '../../jobs/selectors.ts';
import { type FinishedPrint, jobsById, printsOn } from '../history-selectors.ts';
import { useClients } from '../../../store/clients.ts';

export type PrinterHistory = Readonly<{
  prints: readonly FinishedPrint[];
  /** Looks up a print's job. Undefined if it is not loaded. */
  job: (id: string) => Job | undefined;
  /** Whether older prints may exist. */
  hasMore: boolean;
  loading: boolean;
  failed: boolean;
  /** Loads a bounded number of further archive pages. */
  loadMore: () => void;
}>;

/** A page may have no prints of this printer, so each load fetches up to this many. */
const MAX_PAGES_PER_LOAD = 8;
const MIN_NEW_PRINTS = 10;

export function usePrinterHistory(printer: string): PrinterHistory {
  const { reader } = useClients();
  const [archives] = useState(() => ({
    prints: openArchive(reader, useReplica, 'prints'),
    // File names are on the jobs, which are archived with their prints.
    jobs: openArchive(reader, useReplica, 'jobs'),
  }));
  const [archiveOpen, setArchiveOpen] = useState(false);
  const [busy, setBusy] = useState(false);
  useEffect(() => {
    if (!archiveOpen) return;
    const stops = [archives.prints.watch(), archives.jobs.watch()];
    return () => stops.forEach((stop) => stop());
  }, [archives, archiveOpen]);

  const recent = useReplica(({ tables }) => tables.prints);
  const recentJobs = useReplica(({ tables }) => tables.jobs);
  const archived = useStore(archives.prints.store);
  const archivedJobs = useStore(archives.jobs.store);
  const counts = jobCounts(recentJobs);
  // Nothing is archived until this many jobs have ended.
  const hasArchive = counts.Done + counts.Cancelled >= RECENT_JOBS;
  const archivedJobsById = jobsById(archivedJobs.loaded?.records ?? []);

  return {
    prints: printsOn(printer, recent.values(), archived.loaded?.records ?? []),
    job: (id) => recentJobs.get(id) ?? archivedJobsById.get(id),
    hasMore: archiveOpen ? archived.loaded !== null && archived.loaded.next !== null : hasArchive,
    loading: busy || (archiveOpen && archived.loaded === null && !archived.failed),
    failed: archived.failed,
    loadMore: () => {
      if (!archiveOpen) return setArchiveOpen(true);
      setBusy(true);
      void loadPages(archives, printer).finally(() => setBusy(false));
    },
  };
}

type Archives = Readonly<{ prints: ArchiveHandle<'prints'>; jobs: ArchiveHandle<'jobs'> }>;

async function loadPages({ prints, jobs }: Archives, printer: string): Promise<void> {
  const countLoaded = () => printsOn(printer, prints.store.getState().loaded?.records ?? []).length;
  const before = countLoaded();
  for (let page = 0; page < MAX_PAGES_PER_LOAD && countLoaded() < before + MIN_NEW_PRINTS; page += 1) {
    const { loaded } = prints.store.getState();
    if (loaded === null || loaded.next === null) return;
    await Promise.all([prints.loadOlder(), jobs.loadOlder()]);
    if (prints.store.getState().failed) return;
  }
}
