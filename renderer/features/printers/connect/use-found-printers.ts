import { useEffect, useState } from 'react';
import type { DiscoveredPrinter } from '#shared/contract/printer-discovery.ts';
import { poll } from '../../../lib/poll.ts';
import { useClients } from '../../../store/clients.ts';
import { useTable } from '../../../store/replica/replica-store.ts';
import { isAddressOf } from './connection-form.ts';

const SEARCH_INTERVAL_MS = 2_000;

/** Searches the network while mounted. `found` is null until the first answer, and `choices` are not connected yet. */
export function useFoundPrinters() {
  const { request } = useClients();
  const printers = [...useTable('printers').values()];
  const [found, setFound] = useState<readonly DiscoveredPrinter[] | null>(null);
  useEffect(() => {
    const search = () =>
      request('discover', {}).then(
        (answer) => setFound(answer.printers),
        () => setFound([]),
      );
    return poll(search, SEARCH_INTERVAL_MS);
  }, [request]);
  const choices = (found ?? []).filter(({ url }) => !printers.some((printer) => isAddressOf(printer, url)));
  return { found, choices };
}
