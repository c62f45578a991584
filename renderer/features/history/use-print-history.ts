/** Ended prints: recent ones from the store, older ones from the archive on demand. */
import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { Job, Print } from '#shared/domain/model.ts';
import { nameOfPrint } from '#shared/domain/prints/names.ts';
import { openArchive } from '../../store/archive/archive-store.ts';
import { useClients } from '../../store/clients.ts';
import { useReplica, useTable } from '../../store/replica/replica-store.ts';
import { type EndedPrint, endedPrints, jobsById, mayHaveArchivedPrints } from './selectors.ts';

/** @param job undefined if the print has none, or it is not loaded */
export type PrintFilter = (print: Print, job: Job | undefined) => boolean;

type PrintHistory = Readonly<{
  prints: readonly EndedPrint[];
  nameOf: (print: Print) => string;
  /** Whether older prints may exist. */
  hasMore: boolean;
  loading: boolean;
  failed: boolean;
  /** Loads a bounded number of further archive pages. */
  onLoad: () => void;
}>;

/** A page may have no prints that match, so each load fetches up to this many. */
const MAX_PAGES_PER_LOAD = 8;
const MIN_NEW_PRINTS = 10;

export function usePrintHistory(filter: PrintFilter): PrintHistory {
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

  const prints = useTable('prints');
  const jobs = useTable('jobs');
  const parts = useTable('parts');
  const files = useTable('files');
  const archived = useStore(archives.prints.store);
  const archivedJobs = jobsById(useStore(archives.jobs.store).loaded?.records ?? []);
  const jobOf = ({ job }: Print) => jobs.get(job) ?? archivedJobs.get(job);
  const matches = (print: Print) => filter(print, jobOf(print));

  const loadPages = async () => {
    const { store, loadOlder } = archives.prints;
    const countLoaded = () => endedPrints(matches, store.getState().loaded?.records ?? []).length;
    const enough = countLoaded() + MIN_NEW_PRINTS;
    for (let page = 0; page < MAX_PAGES_PER_LOAD && countLoaded() < enough; page += 1) {
      const { loaded } = store.getState();
      if (loaded === null || loaded.next === null) return;
      await Promise.all([loadOlder(), archives.jobs.loadOlder()]);
      if (store.getState().failed) return;
    }
  };

  return {
    prints: endedPrints(matches, prints.values(), archived.loaded?.records ?? []),
    nameOf: (print) => nameOfPrint({ jobs, parts, files }, print, jobOf(print)),
    hasMore: archiveOpen
      ? archived.loaded !== null && archived.loaded.next !== null
      : mayHaveArchivedPrints({ jobs, prints }),
    loading: busy || (archiveOpen && archived.loaded === null && !archived.failed),
    failed: archived.failed,
    onLoad: () => {
      if (!archiveOpen) return setArchiveOpen(true);
      setBusy(true);
      void loadPages().finally(() => setBusy(false));
    },
  };
}
