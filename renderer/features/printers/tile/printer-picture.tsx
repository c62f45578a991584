import type { ComponentProps } from 'react';
import { useLive } from '../../../store/live/live-store.ts';
import { lastPrintOn } from '../../../store/replica/printer-selectors.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { JobThumbnail } from '../../files/thumbnail.tsx';
import { PrintPhoto } from '../../prints/print-photo.tsx';
import { PrinterCamera } from '../camera/printer-camera.tsx';
import { useNextJob } from '../use-condition.ts';

const usePrintOn = (printer: string) =>
  useReplica(({ tables: { printers, prints } }) => {
    const { print, connection, state } = printers.get(printer) ?? {};
    const running = prints.get(print ?? connection?.external?.print ?? '');
    return running ?? (state === 'plate' ? lastPrintOn(prints, printer) : undefined);
  });

/** The slicer's picture of what is on the plate, for a tile that has no room for a camera. */
export function PlateThumbnail({ printer }: Readonly<{ printer: string }>) {
  const print = usePrintOn(printer);
  return print && <JobThumbnail job={print} />;
}

/** The camera's picture. Without a camera, that of the print on the plate, or else of the next job. */
export function PrinterPicture({ printer, place }: ComponentProps<typeof PrinterCamera>) {
  const hasCamera = useLive(({ statuses }) => statuses.get(printer)?.camera === true);
  const next = useNextJob(printer);
  const print = usePrintOn(printer);
  if (hasCamera) return <PrinterCamera printer={printer} place={place} />;
  if (print === undefined) return next && <JobThumbnail job={next.job} />;
  const hasPicture = print.photoAt !== null || print.fileId !== null || Boolean(print.outside?.file);
  return hasPicture ? <PrintPhoto print={print} /> : null;
}
