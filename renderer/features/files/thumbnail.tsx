import { Box } from 'lucide-react';
import { useState } from 'react';
import { thumbnailPath } from '#shared/contract/uploads.ts';
import type { LibraryFile } from '#shared/domain/model.ts';
import { findPart, platesOf } from '#shared/domain/parts/plates.ts';
import type { FilePlate, PlateRef } from '#shared/domain/parts/schema.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { partOfPlate, useLibrary } from './parts.ts';

type ThumbnailProps = Readonly<{
  file: LibraryFile | undefined;
  /** Null selects the first plate that has a picture. */
  plateIndex?: number | null | undefined;
}>;

/** The picture of a plate, or else of its part's model, or an icon. Decorative: pair it with the file's name. */
export function Thumbnail({ file: given, plateIndex = null }: ThumbnailProps) {
  const plate = given?.plates.find(({ index, thumbnail }) => thumbnail && index === (plateIndex ?? index));
  const file = useReplica(({ tables: { parts, files } }) => {
    if (plate !== undefined || given === undefined) return given;
    const mesh = files.get(partOfPlate(parts, { fileId: given.id, plateIndex })?.model?.meshId);
    return mesh?.thumbnails.length ? mesh : undefined;
  });
  return (
    <PlatePicture plate={file ? { fileId: file.id, plateIndex: plate?.index ?? 1 } : null} version={file} />
  );
}

type PictureProps = Readonly<{
  plate: FilePlate | null;
  /** A picture that has failed is tried again when this changes, as a file's record does when another computer gets a copy. */
  version: object | undefined;
}>;

export function PlatePicture({ plate, version }: PictureProps) {
  const [failedFor, setFailedFor] = useState<object | null | undefined>(null);
  return (
    <span className="thumbnail" aria-hidden>
      {plate === null || failedFor === version ? (
        <Box strokeWidth={1.25} />
      ) : (
        <img
          alt=""
          loading="lazy"
          decoding="async"
          draggable={false}
          src={thumbnailPath(plate.fileId, plate.plateIndex)}
          onError={() => setFailedFor(version)}
        />
      )}
    </span>
  );
}

/** A part's picture, which is that of its first plate that has one, or else its model's. */
export function PartThumbnail({ part }: Readonly<{ part: string | null | undefined }>) {
  const library = useLibrary();
  const found = findPart(library, part);
  const shown = platesOf(library, found).find(({ plate }) => plate.thumbnail);
  return (
    <Thumbnail file={shown?.file ?? library.files.get(found?.model?.fileId)} plateIndex={shown?.plateIndex} />
  );
}

/** The picture for a job. Renders nothing unless its file is in the library. */
export function JobThumbnail({ job: { fileId, plateIndex } }: Readonly<{ job: PlateRef }>) {
  const file = useReplica(({ tables }) => tables.files.get(fileId));
  return file === undefined ? null : <Thumbnail file={file} plateIndex={plateIndex} />;
}
