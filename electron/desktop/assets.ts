/** Indexes the built UI files by URL path. */
import { readdir } from 'node:fs/promises';
import { extname, join } from 'node:path';

export type Asset = Readonly<{ file: string; type: string }>;

const MIME_TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.json': 'application/json; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.woff2': 'font/woff2',
};

/**
 * Lists a directory recursively. Only listed files are served, which rules out path traversal.
 * @returns assets by URL path, such as `/index.html`
 */
export async function listAssets(directory: string): Promise<ReadonlyMap<string, Asset>> {
  const assets = new Map<string, Asset>();
  const walk = async (path: string): Promise<void> => {
    for (const entry of await readdir(join(directory, path), { withFileTypes: true })) {
      const childPath = `${path}/${entry.name}`;
      if (entry.isDirectory()) await walk(childPath);
      else {
        const type = MIME_TYPES[extname(entry.name)] ?? 'application/octet-stream';
        assets.set(childPath, { file: join(directory, childPath), type });
      }
    }
  };
  await walk('');
  return assets;
}
