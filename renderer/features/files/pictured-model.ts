import type { LibraryFile, Shop } from '#shared/domain/model.ts';
import { partOfPlate } from './parts.ts';

/** The model whose picture stands for a file: its part's, or the file itself if it is a model of no part, as a template's sample is. */
export function picturedModel(
  { parts, files }: Pick<Shop, 'parts' | 'files'>,
  file: LibraryFile,
  plateIndex: number | null,
): LibraryFile | undefined {
  const ofPart = files.get(partOfPlate(parts, { fileId: file.id, plateIndex })?.model?.meshId);
  const model = ofPart ?? (file.mesh ? file : undefined);
  return model?.thumbnails.length ? model : undefined;
}
