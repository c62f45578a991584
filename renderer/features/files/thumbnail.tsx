import { Box } from 'lucide-react';
import { useState } from 'react';
import { thumbnailPath } from '#shared/contract/uploads.ts';
import type { Job, LibraryFile } from '#shared/domain/model.ts';
import { findPart, platesOf } from '#shared/domain/parts/plates.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { useLibrary } from './parts.ts';

type ThumbnailProps = Readonly<{
  file: LibraryFile | undefined;
  /** Null selects the first plate that has a picture. */
  plateIndex?: number | null | undefined;
}>;

/** The picture of a plate, or an icon if there is none. Decorative: pair it with the file's name. */
export function Thumbnail({ file, plateIndex = null }: ThumbnailProps) {
  const plate = file?.plates.find(({ index, thumbnail }) => thumbnail && index === (plateIndex ?? index));
  // The record changes when another computer gets a copy, which is a reason to try again.
  const [failedFor, setFailedFor] = useState<LibraryFile | null>(null);
  return (
    <span className="thumbnail" aria-hidden>
      {file === undefined || plate === undefined || failedFor === file ? (
        <Box strokeWidth={1.25} />
      ) : (
        <img
          alt=""
          loading="lazy"
          decoding="async"
          draggable={false}
          src={thumbnailPath(file.id, plate.index)}
          onError={() => setFailedFor(file)}
        />
      )}
    </span>
  );
}

/** A part's picture, which is that of its first plate that has one. */
export function PartThumbnail({ part }: Readonly<{ part: string | null | undefined }>) {
  const library = useLibrary();
  const shown = platesOf(library, findPart(library, part)).find(({ plate }) => plate.thumbnail);
  return <Thumbnail file={shown?.file} plateIndex={shown?.plateIndex} />;
}

/** The picture for a job. Renders nothing unless its file is in the library. */
export function JobThumbnail({
  job: { fileId, plateIndex },
}: Readonly<{ job: Pick<Job, 'fileId' | 'plateIndex'> }>) {
  const file = useReplica(({ tables }) => (fileId === null ? undefined : tables.files.get(fileId)));
  return file === undefined ? null : <Thumbnail file={file} plateIndex={plateIndex} />;
}
