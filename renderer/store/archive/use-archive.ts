import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { ArchiveName } from '../../../shared/domain/model.ts';
import { type ArchiveView, type ArchiveHandle, openArchive } from './archive-store.ts';
import { useArchiveReader } from './archive-reader.ts';
import { useReplica } from '../replica/replica-store.ts';

/** Follows an archive while the component is mounted. `older` loads more. */
export function useArchive<A extends ArchiveName>(
  archive: A,
): ArchiveView<A> &
  Readonly<{ loadOlder: (isEnough?: Parameters<ArchiveHandle<A>['loadOlder']>[0]) => void }> {
  const reader = useArchiveReader();
  const [handle] = useState(() => openArchive(reader, useReplica, archive));
  useEffect(() => handle.watch(), [handle]);
  const view = useStore(handle.store);
  return { ...view, loadOlder: (isEnough) => void handle.loadOlder(isEnough) };
}
