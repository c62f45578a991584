import type { LibraryFile } from '../files/schema.ts';

/** The file with the name and the time that it has for a submitter who sent it. */
export function fileAsSentBy(file: LibraryFile, submitter: string | null): LibraryFile {
  const sender = file.senders.find(({ id }) => id === submitter);
  return sender ? { ...file, name: sender.name, createdAt: sender.at } : file;
}
