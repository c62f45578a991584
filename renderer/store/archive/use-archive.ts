import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { isSameValue } from '#shared/domain/canonical.ts';
import type { ArchivedTable, ArchiveName, Entities } from '#shared/domain/model.ts';
import { type ArchiveView, type ArchiveHandle, followChanges, openArchive } from './archive-store.ts';
import { useRecord, useReplica } from '../replica/replica-store.ts';
import { useClients } from '../clients.ts';

/** Follows an archive while the component is mounted. `older` loads more. */
export function useArchive<A extends ArchiveName>(
  archive: A,
): ArchiveView<A> &
  Readonly<{ loadOlder: (isEnough?: Parameters<ArchiveHandle<A>['loadOlder']>[0]) => void }> {
  const { reader } = useClients();
  const [handle] = useState(() => openArchive(reader, useReplica, archive));
  useEffect(() => handle.watch(), [handle]);
  const view = useStore(handle.store);
  return { ...view, loadOlder: (isEnough) => void handle.loadOlder(isEnough) };
}

/**
 * Follows a record into its archive and back. Key the component by `id`.
 * @returns undefined while it is loading, and null if there is no such record
 */
export function useLiveOrArchived<T extends ArchivedTable | 'parts' | 'files'>(
  table: T,
  id: string,
): Entities[T] | 'failed' | null | undefined {
  const { reader } = useClients();
  const live = useRecord(table, id);
  const [known, setKnown] = useState<Entities[T] | 'failed' | null>();
  // An open form must not lose its record at the moment when that is archived.
  if (live !== undefined && live !== known) setKnown(live);
  const isLive = live !== undefined;
  useEffect(() => {
    if (isLive) return;
    return followChanges(useReplica, () =>
      reader.record(table, id).then(
        (record) => setKnown((last) => (isSameValue(last, record) ? last : record)),
        () => setKnown((last) => last ?? 'failed'),
      ),
    );
  }, [reader, table, id, isLive]);
  return live ?? known;
}
