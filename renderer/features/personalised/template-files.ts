/** Finds the template in the file that an admin has picked. */
import { unzipSync } from 'fflate';
import { ZIP_CLUTTER } from '#shared/contract/library.ts';
import { MAX_TEMPLATE_LENGTH } from '#shared/domain/parts/template-schema.ts';
import { inclusionsIn } from '#shared/domain/templates/parameters.ts';

/** No character takes more than four bytes, so this many show that a source is too long. */
export const MAX_SOURCE_BYTES = 4 * MAX_TEMPLATE_LENGTH + 4;

export type SourceFile = Readonly<{ path: string; source: string }>;

const nameOf = (path: string) => path.split(/[/\\]/).at(-1) ?? '';
export const stemOf = (path: string): string => nameOf(path).replace(/\.scad$/i, '');

/** The OpenSCAD files in a ZIP file that no other one uses, those at the top first. None if it is damaged. */
export function templatesInZip(bytes: Uint8Array): SourceFile[] {
  let files: Record<string, Uint8Array>;
  try {
    files = unzipSync(bytes, {
      filter: ({ name, originalSize }) =>
        /\.scad$/i.test(name) && !ZIP_CLUTTER.test(name) && originalSize <= MAX_SOURCE_BYTES,
    });
  } catch {
    return [];
  }
  const all = Object.entries(files).map(([path, text]) => ({ path, source: new TextDecoder().decode(text) }));
  const used = new Set(all.flatMap(({ source }) => inclusionsIn(source).map(({ name }) => nameOf(name))));
  const unused = all.filter(({ path }) => !used.has(nameOf(path)));
  // A library's examples use the library, and may use the template too.
  return (unused.length > 0 ? unused : all).sort(
    (a, b) => a.path.split('/').length - b.path.split('/').length,
  );
}
