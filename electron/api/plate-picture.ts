/** The plate's picture for a notification. */
import type { AttentionItem } from '#shared/attention/item.ts';
import type { Picture } from '#shared/contract/print-files.ts';
import type { Shop } from '#shared/domain/model.ts';
import { viewJob } from '#shared/domain/jobs/figures.ts';
import { within } from '../platform/deadline.ts';
import type { Library } from './library-interface.ts';

/** Enough to read a stored picture. A notification waits no longer. */
const READ_MS = 250;

type Ref = Readonly<{ id: string }> | null;
type About = Readonly<{ print?: Ref; job?: Ref; item?: AttentionItem }>;

/**
 * Reads the picture of the print, or else of the job, that a notification is about. Returns null at once if there is
 * none, and resolves with null if it is slow or cannot be read.
 */
export function readPlatePicture(
  library: Pick<Library, 'openThumbnail'>,
  shop: Shop,
  about: About,
): Promise<Picture | null> | null {
  const { print, job }: About = { ...about, ...about.item };
  const plate = shop.prints.get(print?.id) ?? viewJob(shop, shop.jobs.get(job?.id));
  const file = shop.files.get(plate?.fileId);
  if (!file?.thumbnails.length) return null;
  return within(READ_MS, library.openThumbnail(file.id, plate?.plateIndex ?? undefined), null).catch(
    () => null,
  );
}
