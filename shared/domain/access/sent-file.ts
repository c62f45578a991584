import type { LibraryFile } from '../files/schema.ts';

/** The file as one submitter sees it: with the name that they gave it, and the time at which they sent it. */
export function fileAsSentBy(file: LibraryFile, submitter: string | null): LibraryFile {
  const sender = file.senders.find(({ id }) => id === submitter);
  return sender ? { ...file, name: sender.name, createdAt: sender.at } : file;
}
