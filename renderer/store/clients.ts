/** The clients through which components reach the workstation. `main.tsx` creates and provides them. */
import { createContext, useContext } from 'react';
import type { AccessClient } from './access/access-client.ts';
import type { ArchiveReader, ArchiveSearcher } from './archive/archive-reader.ts';
import type { UndoableCommandClient } from './commands/command-feedback.ts';
import type { DesktopClient } from './desktop/desktop-store.ts';
import type { FileClient } from './files/file-client.ts';
import type { PrinterClient } from './live/printer-client.ts';
import type { UndoableMembershipClient } from './membership/membership-feedback.ts';
import type { RequestClient } from './request-client.ts';

/** A feature adds a client of its own by augmenting this interface, because the store imports no feature. */
export interface Clients extends RequestClient {
  readonly commandClient: UndoableCommandClient;
  readonly membershipClient: UndoableMembershipClient;
  readonly reader: ArchiveReader & ArchiveSearcher;
  readonly access: AccessClient;
  readonly files: FileClient;
  readonly printers: PrinterClient;
  /** The desktop app's client. Null in a browser. */
  readonly desktop: DesktopClient | null;
}

export const ClientsContext = createContext<Clients | null>(null);

export function useClients(): Clients {
  const clients = useContext(ClientsContext);
  if (!clients) throw new Error('Missing ClientsContext provider.');
  return clients;
}
