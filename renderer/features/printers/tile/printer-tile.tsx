import { memo } from 'react';
import { formatItem } from '#shared/attention/messages.ts';
import { InlineNotice } from '../../../components/inline-notice.tsx';
import { SavingIndicator } from '../../../components/saving-indicator.tsx';
import { useRouteItem } from '../../../shell/route.ts';
import { useLive } from '../../../store/live/live-store.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { usePrinterAttention } from '../../today/attention-store.ts';
import { formatPrinterSubtitle } from '../group-selectors.ts';
import { StaleMark } from '../live/readings.tsx';
import { MainAction } from '../main-action.tsx';
import { PrinterActions } from '../printer-actions.tsx';
import { openOnClick, PrinterLink } from '../printer-link.tsx';
import { type ShownCondition, useCondition } from '../use-condition.ts';
import { type CameraPlace, PrinterPicture } from './printer-picture.tsx';
import { Lines, ProgressFigures, Remark, StateBand, WatchedMark } from './tile-parts.tsx';

type PrinterTileProps = Readonly<{
  id: string;
  /** A few printers have room for their model, their note and the details of what they need. */
  roomy: boolean;
  camera: CameraPlace;
}>;

/** Subscribes only to its own printer, and a report re-renders only the figures. */
export const PrinterTile = memo(function PrinterTile({ id, roomy, camera }: PrinterTileProps) {
  const { t } = useTranslator();
  const condition = useCondition(id);
  const isOpen = useRouteItem((item) => item === id);
  const isRetired = condition?.tone === 'retired';
  if (!condition) return null;
  const { item } = condition;
  return (
    <article
      className="card printer-tile"
      data-tone={condition.tone}
      data-drop={isRetired ? undefined : id}
      aria-label={t('printers.card', { printer: id })}
      onClick={openOnClick(id)}
    >
      <header>
        <h2>
          <PrinterLink printer={id} />
        </h2>
        <Lines printer={id} condition={roomy || !item ? condition : { ...condition, detail: '' }} />
        <Subtitle id={id} roomy={roomy} />
        <SavingIndicator subject="printer" id={id} />
        <Note id={id} condition={condition} />
        <PrinterActions id={id} />
      </header>
      <StateBand condition={condition}>
        <WatchedMark printer={id} />
      </StateBand>
      <PrinterPicture printer={id} camera={camera} />
      <footer>
        {!item && <ProgressFigures printer={id} />}
        <MainAction printer={id} item={item} roomy={roomy} />
      </footer>
      {!isOpen && <InlineNotice scope={`printer:${id}`} />}
    </article>
  );
});

/** A printer that was imported without a name has only a number, so its model always shows. */
function Subtitle({ id, roomy }: Pick<PrinterTileProps, 'id' | 'roomy'>) {
  const subtitle = useReplica(({ tables }) => {
    const printer = tables.printers.get(id);
    return printer && (roomy || /^PR-\d+$/.test(printer.name)) ? formatPrinterSubtitle(printer) : undefined;
  });
  return <Remark text={subtitle} />;
}

/** Shows a need that can wait, such as due maintenance, unless there is one that cannot. */
function Note({ id, condition }: Readonly<{ id: string; condition: ShownCondition }>) {
  const translator = useTranslator();
  const [item] = usePrinterAttention(id);
  const isStale = useLive(({ statuses }) => statuses.get(id)?.stale);
  if (condition.item !== null) return null;
  if (isStale) return <StaleMark printer={id} />;
  if (item === undefined) return null;
  const { title, detail } = formatItem(translator, item);
  return (
    <p className="printer-note" data-severity={item.severity} title={detail || undefined}>
      {title}
    </p>
  );
}
