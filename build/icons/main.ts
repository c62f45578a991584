/** Renders the tray, app and package icons into dist/desktop/icons, or into the given directory. */
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { renderIcons } from './files.ts';

const folder = process.argv[2] ?? fileURLToPath(new URL('../../dist/desktop/icons', import.meta.url));

await Promise.all(
  (await renderIcons()).map(async ({ path, bytes }) => {
    const file = join(folder, path);
    await mkdir(dirname(file), { recursive: true });
    await writeFile(file, bytes);
  }),
);
