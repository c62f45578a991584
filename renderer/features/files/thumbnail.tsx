import { thumbnailPath } from '#shared/contract/uploads.ts';
import type { Job, LibraryFile } from '#shared/domain/model.ts';
import { findPart, findPlate, platesOf } from '#shared/domain/parts/plates.ts';
import type { PlateRef } from '#shared/domain/parts/schema.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { useLibrary } from './parts.ts';
import { Picture } from './picture.tsx';
import { picturedModel } from './pictured-model.ts';
import { colourOfJob, shadeOf } from './printed-colour.ts';

/** A name or `#rrggbb`, in which the part is shown. A plate of several filaments keeps the slicer's. */
type Coloured = Readonly<{ colour?: string | null | undefined }>;

type ThumbnailProps = Coloured &
  Readonly<{
    file: LibraryFile | undefined;
    /** Null selects the first plate that has a picture. */
    plateIndex?: number | null | undefined;
  }>;

/** The picture of a plate, or else of its part's model, or an icon. Decorative: pair it with the file's name. */
export function Thumbnail({ file: given, plateIndex = null, colour }: ThumbnailProps) {
  const plate = given?.plates.find(({ index, thumbnail }) => thumbnail && index === (plateIndex ?? index));
  const file = useReplica(({ tables }) =>
    plate || !given ? given : picturedModel(tables, given, plateIndex),
  );
  const hex = useReplica(({ tables }) => shadeOf(tables, colour));
  // A second material may be an inlay just as well as supports.
  const isMulticolour = ((plate ?? (given && findPlate(given, plateIndex)))?.filaments.length ?? 0) > 1;
  return (
    <Picture
      source={file ? thumbnailPath(file.id, plate?.index ?? 1) : null}
      hex={isMulticolour || file?.mesh?.bodies ? null : hex}
      version={file}
    />
  );
}

/** A part's picture, which is that of its first plate that has one, or else its model's. */
export function PartThumbnail({ part, colour }: Coloured & Readonly<{ part: string | null | undefined }>) {
  const library = useLibrary();
  const found = findPart(library, part);
  const shown = platesOf(library, found).find(({ plate }) => plate.thumbnail);
  return (
    <Thumbnail
      file={shown?.file ?? library.files.get(found?.model?.fileId ?? found?.samples[0]?.fileId)}
      plateIndex={shown?.plateIndex}
      colour={colour}
    />
  );
}

/** The picture of a job's part, in the job's colour. */
export function JobThumbnail({ job }: Readonly<{ job: Job }>) {
  const colour = useReplica(({ tables }) => colourOfJob(tables, job));
  return <PartThumbnail part={job.part} colour={colour} />;
}

/** The picture of one plate. Renders nothing unless its file is in the library. */
export function PlateThumbnail({ plate, colour }: Coloured & Readonly<{ plate: PlateRef }>) {
  const file = useReplica(({ tables }) => tables.files.get(plate.fileId));
  return file === undefined ? null : <Thumbnail file={file} plateIndex={plate.plateIndex} colour={colour} />;
}
