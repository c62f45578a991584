import { useEffect, useState } from 'react';
import type { SavedLogins } from '#shared/contract/printer-control.ts';
import { useClients } from '../../../store/clients.ts';

const NONE: SavedLogins = { camera: false, plug: false };

/** No login counts as saved until the workstation has said so. */
export function useSavedLogins(printer: string | undefined): SavedLogins {
  const { request } = useClients();
  const [saved, setSaved] = useState(NONE);
  useEffect(() => {
    if (printer !== undefined) request('savedLogins', { printer }).then(setSaved, () => setSaved(NONE));
  }, [request, printer]);
  return saved;
}
