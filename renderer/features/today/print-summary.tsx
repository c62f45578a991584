import { type AttentionItem, isFinding } from '#shared/attention/item.ts';
import { formatDestinations } from '#shared/attention/printer-messages.ts';
import type { Print } from '#shared/domain/model.ts';
import { destinationsOf } from '#shared/domain/inventory/destinations.ts';
import { customersOf } from '#shared/domain/orders/plate-customers.ts';
import { FileName } from '../../components/file-name.tsx';
import { routeHref } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useRecord, useReplica } from '../../store/replica/replica-store.ts';
import { closeDialog } from '../../store/ui-store.ts';
import { JobThumbnail, PartThumbnail } from '../files/thumbnail.tsx';
import { OrderThumbnail } from '../orders/order-thumbnail.tsx';
import { PrintExtent } from '../prints/print-facts.tsx';
import { PrinterCamera } from '../printers/camera/printer-camera.tsx';
import { PrintPhoto } from '../prints/print-photo.tsx';
import { nameOfPrint } from '#shared/domain/prints/names.ts';
import { formatReason } from '../prints/format-reason.ts';

/** The picture of the print, job, late order or part that an item is about, if any. */
export function PlatePicture({ item }: Readonly<{ item: AttentionItem }>) {
  const id = 'print' in item ? item.print?.id : undefined;
  const print = useRecord('prints', id);
  const job = useRecord(
    'jobs',
    'job' in item ? item.job.id : item.subject.type === 'job' ? item.subject.id : '',
  );
  const order = useRecord('orders', item.kind === 'lateOrder' ? item.subject.id : '');
  if (isFinding(item)) return <CameraThumbnail printer={item.subject.id} print={print} />;
  if (job) return <JobThumbnail job={job} />;
  if (order) return <OrderThumbnail order={order} />;
  if (item.subject.type === 'part') return <PartThumbnail part={item.subject.id} />;
  return print && <PrintPhoto print={print} of={item.kind === 'alarm' ? 'alarm' : undefined} />;
}

/** The camera's picture of a paused printer. Until it arrives, or without a camera, the slicer's shows. */
function CameraThumbnail({ printer, print }: Readonly<{ printer: string; print: Print | undefined }>) {
  return (
    <div className="camera-thumbnail">
      {print && <PrintPhoto print={print} />}
      <PrinterCamera printer={printer} place="card" />
    </div>
  );
}

/** What is on the plate, and for whom. */
export function PrintSummary({ print, badParts = 0 }: Readonly<{ print: Print; badParts?: number }>) {
  const translator = useTranslator();
  const { t } = translator;
  const job = useRecord('jobs', print.job);
  const name = useReplica(({ tables }) => nameOfPrint(tables, print)) || t('history.unnamed');
  const customers = useReplica(({ tables }) => {
    const destinations = destinationsOf(tables, print, badParts);
    return destinations
      ? formatDestinations(translator, destinations)
      : translator.andList(customersOf(tables, print));
  });
  return (
    <div className="task-print">
      <PrintPhoto print={print} />
      <div>
        {job ? (
          <a href={routeHref('jobs', job.id)} onClick={closeDialog}>
            <FileName file={name} />
          </a>
        ) : (
          <FileName file={name} />
        )}
        {customers && <strong>{customers}</strong>}
        {job?.note && <span className="muted">{job.note}</span>}
        {print.failureReason !== '' && <span className="field-error">{formatReason(translator, print)}</span>}
        <PrintExtent print={print} />
      </div>
    </div>
  );
}
