import type { Attachment } from '#shared/domain/files/attachment-schema.ts';
import { OVERLAY_SELECTOR } from '../../../shell/use-menu-action-handler.ts';
import { openDialog } from '../../../store/ui-store.ts';
import type { LibraryClient } from '../library-client.ts';
import { addToOf, draftOf, printerOf, type UploadTarget } from './upload-target.ts';
import { attachmentsIn, copiesIn, type Upload } from './upload.ts';
import type { Uploader } from './uploader.ts';
import { getOperator } from '../../../store/access/auth-store.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { partsOfFile } from '../parts.ts';

declare module '../../../store/clients.ts' {
  interface Clients {
    readonly library: LibraryClient;
    readonly uploader: Uploader;
  }
}

/** A job needs a plate, so models that someone wants printed go on an order, which is their own unless they say otherwise. */
export function orderModels(parts: readonly string[], attachments: readonly Attachment[] = []): void {
  const customer = getOperator() || useReplica.getState().health?.shop;
  openDialog({
    form: 'order.create',
    parts,
    ...(customer && { customer }),
    ...(attachments.length > 0 && { attachments }),
  });
}

/** Uploads files, and opens the form for the first one that needs any, unless that would interrupt the user. */
export async function addFiles(
  uploader: Uploader,
  files: readonly File[],
  target: UploadTarget,
  folder: string,
): Promise<void> {
  const uploads = await uploader.add(files, target, folder);
  if (document.querySelector(OVERLAY_SELECTOR) !== null || draftOf(target) !== undefined) return;
  const order = addToOf(target);
  const question = uploader.questionFor(uploads, target);
  const ids = copiesIn(uploads);
  const incomplete = uploads.find(({ status }) => status.state === 'incomplete' || status.state === 'model');
  if (question)
    openDialog({ form: 'part.revise', parts: question.parts, ...(order && { order, files: ids }) });
  else if (order && ids.length > 0) openDialog({ form: 'order.edit', id: order, files: ids });
  else if (incomplete !== undefined) askForDetails(uploader, incomplete);
}

/** Hands an incomplete upload over to its form. All models go on one order. */
export function askForDetails(uploader: Uploader, { key, status, target }: Upload): void {
  if (status.state === 'model') {
    const { parts } = useReplica.getState().tables;
    const { uploads } = uploader.store.getState();
    const ordered = uploads.filter((upload) => ['model', 'attachment'].includes(upload.status.state));
    for (const upload of ordered) uploader.remove(upload.key);
    orderModels(
      copiesIn(ordered).flatMap((id) => partsOfFile(parts, id)[0]?.id ?? []),
      attachmentsIn(ordered),
    );
  }
  if (status.state !== 'incomplete') return;
  uploader.remove(key);
  const printer = printerOf(target);
  openDialog({ form: 'file.queue', id: status.record.id, ...(printer && { printer }) });
}
