import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { ArchiveName } from '#shared/domain/model.ts';
import { type ArchiveView, type ArchiveHandle, openArchive } from './archive-store.ts';
import { useReplica } from '../replica/replica-store.ts';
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
