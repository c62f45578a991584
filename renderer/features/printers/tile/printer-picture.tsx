import { Printer } from 'lucide-react';
import type { ComponentProps } from 'react';
import { lastPrintOn } from '../../../store/replica/printer-selectors.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { colourOfStart } from '../../files/printed-colour.ts';
import { PlateThumbnail } from '../../files/thumbnail.tsx';
import { plateOf } from '#shared/domain/jobs/schema.ts';
import { NEEDS_CLEARING } from '#shared/domain/machines/schema.ts';
import { hasOpenAlarm } from '#shared/domain/prints/alarm-schema.ts';
import { PrintPhoto, SlicerPicture } from '../../prints/print-photo.tsx';
import { PrinterCamera } from '../camera/printer-camera.tsx';
import { useNextJob } from '../use-condition.ts';
import { Filaments, ProgressLine } from './tile-parts.tsx';

export type CameraPlace = ComponentProps<typeof PrinterCamera>['place'] | undefined;

/**
 * The part on the plate, or else faintly the next one, with the loaded colours and the progress. An unanswered alarm
 * shows its photo instead. With a `camera`, its picture covers these once it has arrived.
 */
export function PrinterPicture({ printer, camera }: Readonly<{ printer: string; camera: CameraPlace }>) {
  const next = useNextJob(printer);
  const print = useReplica(({ tables: { printers, prints } }) => {
    const { print: id, connection, state } = printers.get(printer) ?? {};
    const running = prints.get(id ?? connection?.external?.print);
    return running ?? (state === NEEDS_CLEARING ? lastPrintOn(prints, printer) : undefined);
  });
  const nextColour = useReplica(({ tables }) =>
    next && !print ? colourOfStart(tables, next.job, printer, next.planned.chosen) : null,
  );
  return (
    <div className="printer-picture" data-empty={!print}>
      {print &&
        (hasOpenAlarm(print) ? (
          <PrintPhoto print={print} of="alarm" />
        ) : (
          <SlicerPicture key={print.id} print={print} />
        ))}
      {!print &&
        (next?.job.figures.fileId ? (
          <PlateThumbnail plate={plateOf(next.job)} colour={nextColour} />
        ) : (
          <Printer size={40} strokeWidth={1.25} />
        ))}
      {camera && <PrinterCamera printer={printer} place={camera} />}
      <Filaments printer={printer} />
      <ProgressLine printer={printer} />
    </div>
  );
}
