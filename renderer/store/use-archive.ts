import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { ArchiveName } from '../../shared/domain/model.ts';
import { type ArchiveView, type OpenArchive, openArchive } from './archive.ts';
import { useReader } from './reader.ts';
import { useReplica } from './replica.ts';

/** Follows an archive while the component is mounted. `older` loads more. */
export function useArchive<A extends ArchiveName>(
  archive: A,
): ArchiveView<A> & Readonly<{ older: (isEnough?: Parameters<OpenArchive<A>['older']>[0]) => void }> {
  const reader = useReader();
  const [opened] = useState(() => openArchive(reader, useReplica, archive));
  useEffect(() => opened.follow(), [opened]);
  const view = useStore(opened.store);
  return { ...view, older: (isEnough) => void opened.older(isEnough) };
}
