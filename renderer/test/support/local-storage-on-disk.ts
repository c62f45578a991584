import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';

/** Whether the desktop app in `directory` has flushed `text` from `localStorage` to disk. */
export async function isInLocalStorageOnDisk(directory: string, text: string): Promise<boolean> {
  const folder = join(directory, 'desktop', 'Local Storage', 'leveldb');
  const logs = (await readdir(folder)).filter((name) => name.endsWith('.log'));
  const contents = await Promise.all(logs.map((name) => readFile(join(folder, name), 'latin1')));
  return contents.some((content) => content.includes(text));
}
