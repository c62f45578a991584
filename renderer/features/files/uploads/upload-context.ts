import { OVERLAY_SELECTOR } from '../../../shell/use-menu-action-handler.ts';
import { openDialog } from '../../../store/ui-store.ts';
import type { LibraryClient } from '../library-client.ts';
import { printerOf, type Upload, type Uploader, type UploadTarget } from './uploader.ts';

declare module '../../../store/clients.ts' {
  interface Clients {
    readonly library: LibraryClient;
    readonly uploader: Uploader;
  }
}

/** Uploads files, and asks for the details of the first one that lacks any, unless that would interrupt the user. */
export async function addFiles(
  uploader: Uploader,
  files: readonly File[],
  target: UploadTarget,
  folder: string,
): Promise<void> {
  const uploads = await uploader.add(files, target, folder);
  const incomplete = uploads.find(({ status }) => status.state === 'incomplete');
  if (incomplete !== undefined && document.querySelector(OVERLAY_SELECTOR) === null)
    askForDetails(uploader, incomplete);
}

/** Hands an incomplete upload over to the form. */
export function askForDetails(uploader: Uploader, { key, status, target }: Upload): void {
  if (status.state !== 'incomplete') return;
  uploader.remove(key);
  const printer = printerOf(target);
  openDialog({ form: 'file.queue', id: status.record.id, ...(printer && { printer }) });
}
