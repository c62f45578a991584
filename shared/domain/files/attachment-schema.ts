import { z } from 'zod';
import { managed, type RecordOf } from '../fields.ts';
import { Count } from '../quantities.ts';
import { FileName, Sha256 } from './schema.ts';

/**
 * A drawing, a note or any other file that is attached to an order. PrintRaft only stores it for download,
 * and never reads it.
 */
export const Attachment = z.object({
  id: Sha256.meta({ description: "The SHA-256 hash of the file's contents." }),
  name: FileName,
});
export type Attachment = Readonly<z.output<typeof Attachment>>;

const MAX_ATTACHMENTS = 200;
export const Attachments = z
  .array(Attachment)
  .max(MAX_ATTACHMENTS, `must be at most ${MAX_ATTACHMENTS} files`)
  .meta({ description: "All of the order's attachments. Upload a new one to `/api/v2/attachments` first." });

export const attachedFileFields = {
  id: managed(z.string()),
  /** The name under which it was first uploaded. Each order has its own name for it. */
  name: managed(z.string()),
  sizeBytes: managed(Count),
  holders: managed(z.array(z.string()).default([])),
  /** The submitters who have uploaded these contents, and so may attach them. */
  senders: managed(z.array(z.string()).default([])),
  /** When the file was last uploaded or taken off an order. Null once an order is known to have it. */
  looseAt: managed(z.number().nullable().default(null)),
  createdAt: managed(z.number()),
};

/**
 * The stored contents of an attachment. Clients never receive these records, so they can find an attachment
 * only through its order.
 */
export type AttachedFile = RecordOf<typeof attachedFileFields>;
