/** Earlier programs, to run beside today's. */
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gunzipSync } from 'node:zlib';

/** Unpacks the last program that knew those rules into a directory, and gives its path. */
export async function unpackOlder(rules: 2 | 3 | 4 | 5 | 8 | 9, directory: string): Promise<string> {
  const name = `rules-${rules}.${rules < 5 ? 'mjs' : 'cjs'}`;
  const packed = fileURLToPath(new URL(`${name}.gz`, import.meta.url));
  const path = join(directory, name);
  await writeFile(path, gunzipSync(await readFile(packed)));
  return path;
}
