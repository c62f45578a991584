import { useEffect, useState } from 'react';
import type { Results } from '#shared/contract/protocol.ts';
import { shareStructure } from '../../lib/structural-sharing.ts';
import { followChanges } from '../../store/archive/archive-store.ts';
import { useClients } from '../../store/clients.ts';
import { useReplica } from '../../store/replica/replica-store.ts';

/** `answer` is null until it has been read. After a failure, it is the last one. */
type JournalView<Answer> = Readonly<{ answer: Answer | null; failed: boolean }>;

/** Follows a spool's ledger or a printer's journal. Their rows are not pushed, so any change may have touched them. */
export function useJournal<N extends 'ledger' | 'journal'>(name: N, id: string, limit?: number) {
  const { request } = useClients();
  const [view, setView] = useState<JournalView<Results[N]>>({ answer: null, failed: false });
  useEffect(
    () =>
      followChanges(useReplica, async (isStopped) => {
        const next = await request(name as 'journal', { id, limit }).then(
          (answer) => ({ answer: answer as Results[N], failed: false }),
          () => ({ failed: true }),
        );
        if (!isStopped()) setView((last) => shareStructure(last, { ...last, ...next }));
      }),
    [request, name, id, limit],
  );
  return view;
}
