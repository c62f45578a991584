/** Reads the files that Moonraker stores. See `components/file_manager/metadata.py`. */
import { posix } from 'node:path';
import { MaterialName } from '#shared/domain/filaments/schema.ts';
import { MAX_TOOLS } from '#shared/domain/files/schema.ts';
import { PositiveMg } from '#shared/domain/quantities.ts';
import type { Download, StoredFileInfo } from '../driver.ts';
import { fetchPicture } from '../host-records.ts';
import { type HttpClient, contentLength, encodePath, optionalJson } from '../http.ts';
import { hexOf } from './changers/changer.ts';
import { FileMetadata } from './messages.ts';

const filePath = (name: string) => `/server/files/gcodes/${encodePath(name)}`;

export const download = async (http: HttpClient, name: string, signal: AbortSignal): Promise<Download> => ({
  fileName: posix.basename(name),
  ...(await http.download(filePath(name), { signal, problems: { 403: 'refused' } })),
});

export async function describeFile(http: HttpClient, name: string): Promise<StoredFileInfo> {
  const response = await http.request('GET', `/server/files/metadata?filename=${encodePath(name)}`);
  const metadata = optionalJson(response, FileMetadata);
  if (metadata === null) {
    // A file that was copied into its folder may not have been scanned.
    const head = http.check(await http.request('HEAD', filePath(name)), { 404: 'fileMissing' });
    return { sizeBytes: contentLength(head), estimateSeconds: null, filaments: [], thumbnail: null };
  }
  const [picture] = metadata.thumbnails
    .filter(({ relative_path }) => /\.(png|jpe?g)$/i.test(relative_path ?? ''))
    .sort((a, b) => (b.width ?? 0) * (b.height ?? 0) - (a.width ?? 0) * (a.height ?? 0))
    .map(({ relative_path }) => posix.join(posix.dirname(name), relative_path ?? ''));
  return {
    sizeBytes: metadata.size,
    estimateSeconds: metadata.estimated_time,
    filaments: filamentsOf(metadata),
    thumbnail: picture === undefined ? null : () => fetchPicture(http, filePath(picture)),
  };
}

/** Only the weights say which tools are used, and the length is known only as a sum. */
export function filamentsOf(metadata: FileMetadata): StoredFileInfo['filaments'] {
  const { filament_weights: weights, filament_type: materials, filament_total: totalMm } = metadata;
  let tools = weights.flatMap((grams, tool) => (grams === null ? [] : [tool]));
  if (tools.length === 0) tools = metadata.referenced_tools;
  const isSingle = materials.length <= 1 && weights.length <= 1;
  if (tools.length === 0 && isSingle && (totalMm ?? metadata.filament_weight_total) !== null) tools = [0];
  // Moonraker drops the extruders without a colour, which shifts the others.
  const extruderColours =
    metadata.extruder_colors.length >= metadata.filament_colors.length ? metadata.extruder_colors : [];
  return tools
    .filter((tool) => tool < MAX_TOOLS)
    .map((tool) => {
      const grams = weights[tool] ?? (tools.length === 1 ? metadata.filament_weight_total : null);
      return {
        tool,
        material: MaterialName.safeParse(materials[tool]?.trim()).data ?? null,
        colourHex: hexOf(extruderColours[tool]) ?? hexOf(metadata.filament_colors[tool]),
        weightMg: PositiveMg.safeParse(Math.round((grams ?? 0) * 1000)).data ?? null,
        lengthMm: tools.length === 1 ? totalMm : null,
      };
    });
}
