import { useState } from 'react';
import { type PhotoOf, printPhotoPath, printThumbnailPath } from '#shared/contract/print-files.ts';
import type { Print } from '#shared/domain/model.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useRecord, useReplica } from '../../store/replica/replica-store.ts';
import { EnlargeablePicture } from '../printers/camera/enlargeable-picture.tsx';
import { Picture } from '../files/picture.tsx';
import { colourOfPrint } from '../files/printed-colour.ts';
import { Thumbnail } from '../files/thumbnail.tsx';

type Props = Readonly<{ print: Print }>;

/**
 * The camera's photo of a print's end, or else of its alarm, which a click enlarges. Without one, the slicer's picture or an icon. It is a
 * square of the size `--thumbnail`.
 */
export function PrintPhoto({
  print,
  of = print.photoAt === null ? 'alarm' : 'end',
}: Props & Readonly<{ of?: PhotoOf | undefined }>) {
  const { t } = useTranslator();
  const [missing, setMissing] = useState<string | null>(null);
  const photoAt = of === 'end' ? print.photoAt : (print.alarm?.photoAt ?? null);
  const source = photoAt === null ? null : printPhotoPath(print.id, of);
  if (source === null || source === missing) return <SlicerPicture key={print.id} print={print} />;
  const title = t(of === 'end' ? 'cameras.photo' : 'alarms.photo', { printer: print.printer });
  return (
    <EnlargeablePicture
      className="thumbnail print-photo"
      title={title}
      large={<img alt={title} src={source} />}
    >
      <img
        alt=""
        loading="lazy"
        decoding="async"
        draggable={false}
        src={source}
        onError={() => setMissing(source)}
      />
    </EnlargeablePicture>
  );
}

/** The slicer's picture in the print's colour, from the library or else from the printer, which may have none. */
export function SlicerPicture({ print }: Props) {
  const file = useRecord('files', print.fileId);
  const colour = useReplica(({ tables }) => colourOfPrint(tables, print));
  // Of a file that only the printer has, it is not known how many colours it uses.
  const hasOneSlot = useReplica(({ tables }) => tables.printers.get(print.printer)?.slots === 1);
  if (file) return <Thumbnail file={file} plateIndex={print.plateIndex} colour={colour} />;
  return (
    <Picture
      source={print.outside?.file ? printThumbnailPath(print.id) : null}
      hex={hasOneSlot ? colour : null}
    />
  );
}
