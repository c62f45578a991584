/** An order's attachments as form values. Only the changes are kept, so that someone else's additions stay. */
import { Attachment } from '#shared/domain/files/attachment-schema.ts';
import { distinctBy } from '#shared/lib/arrays.ts';
import type { Values } from '../../../components/forms/resolver.ts';
import { splitKeys } from './lines.ts';

export type AttachmentChanges = Readonly<{ attached: readonly Attachment[]; detached: readonly string[] }>;

export const attachmentValues = ({ attached, detached }: AttachmentChanges): Values => ({
  attached: attached.map(({ id, name }) => `${id}/${name}`).join('\n'),
  detached: detached.join(),
});

/** A file's name has neither a slash nor a line break. */
export const attachmentChanges = ({ attached = '', detached }: Partial<Values>): AttachmentChanges => ({
  attached: attached.split('\n').flatMap((entry) => {
    const [id, name] = entry.split('/');
    return Attachment.safeParse({ id, name }).data ?? [];
  }),
  detached: splitKeys(detached),
});

export const withChanges = (
  stored: readonly Attachment[],
  { attached, detached }: AttachmentChanges,
): Attachment[] =>
  distinctBy([...stored.filter(({ id }) => !detached.includes(id)), ...attached], ({ id }) => id);

export function attach(values: Partial<Values>, attachment: Attachment): Values {
  const { attached, detached } = attachmentChanges(values);
  return attachmentValues({ attached: [...attached, attachment], detached });
}

export function detach(values: Partial<Values>, id: string): Values {
  const { attached, detached } = attachmentChanges(values);
  return attachmentValues({
    attached: attached.filter((added) => added.id !== id),
    detached: [...detached, id],
  });
}
