/** What PrusaLink reads from the comments of plain G-code. */
import { sum } from '#shared/lib/arrays.ts';
import type { StoredFile } from '../../../simulator/printer.ts';

const SCANNED_BYTES = 400_000;

const commentsOf = ({ content }: StoredFile) =>
  content === null
    ? ''
    : `${content.toString('latin1', 0, SCANNED_BYTES)}\n${content.subarray(-SCANNED_BYTES).toString('latin1')}`;

export function metaOf(file: StoredFile): Record<string, unknown> {
  const stated = new Map(
    [...commentsOf(file).matchAll(/^; (.+?) = (.*)$/gm)].map(([, key, value]) => [key, value]),
  );
  const meta: Record<string, unknown> = { estimated_print_time: Math.round(file.durationMs / 1000) };
  for (const key of ['filament used [mm]', 'filament used [g]']) {
    const amounts = stated.get(key)?.split(', ').map(Number);
    if (amounts) Object.assign(meta, { [key]: sum(amounts), [`${key} per tool`]: amounts });
  }
  const types = stated.get('filament_type')?.split(';');
  if (types) meta['filament_type per tool'] = types;
  if (new Set(types).size === 1) meta.filament_type = types?.[0];
  return meta;
}

/** The longest PNG. */
export function pictureIn(file: StoredFile): Buffer | null {
  const blocks = commentsOf(file).matchAll(/^; thumbnail begin .*\r?\n((?:; \S+\r?\n)+)/gm);
  const [longest] = Array.from(blocks, ([, lines = '']) => lines).sort((a, b) => b.length - a.length);
  return longest === undefined ? null : Buffer.from(longest.replace(/[;\s]/g, ''), 'base64');
}
