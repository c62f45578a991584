/** What Moonraker reads from a file. Lengths and weights come from its commands, and not from its comments. */
import type { StoredFile } from '../../../simulator/printer.ts';
import { toolLengths } from '../../../simulator/program.ts';

/** PLA of 1.75 mm. */
const GRAMS_PER_MM = 0.002_982_5;
/** Moonraker reads only both ends. */
const END_BYTES = 512 * 1024;
const THUMBNAIL = /^; thumbnail begin (\d+)x(\d+) \d+$([^]*?)^; thumbnail end/gm;

const endsOf = ({ content }: StoredFile) =>
  content === null
    ? ''
    : content.toString('latin1', 0, END_BYTES) +
      content.toString('latin1', Math.max(END_BYTES, content.length - END_BYTES));

/** Each `relative_path` starts in the file's folder. */
export const thumbnailsOf = (file: StoredFile) =>
  [...endsOf(file).matchAll(THUMBNAIL)].map(([, width = '', height = '', base64 = '']) => ({
    width: Number(width),
    height: Number(height),
    relative_path: `.thumbs/${file.name.replace(/^.*\/|\.\w+$/g, '')}-${width}x${height}.png`,
    content: Buffer.from(base64.replaceAll(';', ''), 'base64'),
  }));

export function metadataOf(file: StoredFile) {
  const text = endsOf(file);
  const setting = (name: string) => new RegExp(`^; ${name} = (.+)`, 'm').exec(text)?.[1]?.split(';') ?? [];
  const materials = setting('filament_type');
  const grams: (number | undefined)[] = [];
  for (const { tool, mm } of toolLengths(file.program)) grams[tool] = Number((mm * GRAMS_PER_MM).toFixed(2));
  return {
    filename: file.name,
    size: file.sizeBytes,
    estimated_time: file.durationMs / 1000,
    filament_total: file.filamentMm,
    filament_weight_total: Number((file.filamentMm * GRAMS_PER_MM).toFixed(2)),
    filament_weights: Array.from(grams, (weight) => weight ?? 0),
    filament_type: materials.length > 1 ? JSON.stringify(materials) : materials[0],
    filament_colors: setting('filament_colour'),
    thumbnails: thumbnailsOf(file).map(({ content, ...rest }) => ({ ...rest, size: content.length })),
  };
}
