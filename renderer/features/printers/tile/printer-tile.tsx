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
import { StaleMark, Temperatures } from '../live/readings.tsx';
import { MainAction } from '../main-action.tsx';
import { PrinterActions } from '../printer-actions.tsx';
import { openOnClick, PrinterLink } from '../printer-link.tsx';
import { type ShownCondition, useCondition } from '../use-condition.ts';
import { PlateThumbnail, PrinterPicture } from './printer-picture.tsx';
import { Filaments, Lines, NextLine, ProgressFigures, ProgressLine, StateBand } from './tile-parts.tsx';

type PrinterTileProps = Readonly<{
  id: string;
  /** A shop with few printers has room for a picture, the next job and the temperatures. */
  roomy: boolean;
}>;

/** Subscribes only to its own printer, and a report re-renders only the figures. */
export const PrinterTile = memo(function PrinterTile({ id, roomy }: PrinterTileProps) {
  const { t } = useTranslator();
  const condition = useCondition(id);
  const isOpen = useRouteItem((item) => item === id);
  const isRetired = condition?.tone === 'retired';
  if (!condition) return null;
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
        <Subtitle id={id} />
        <SavingIndicator subject="printer" id={id} />
        <PrinterActions id={id} />
      </header>
      <div className="printer-tile-state">
        <StateBand condition={condition}>
          <ProgressFigures printer={id} brief={condition.item !== null} />
        </StateBand>
        <ProgressLine printer={id} />
      </div>
      <div className="printer-tile-body">
        {roomy ? <PrinterPicture printer={id} place="card" /> : <PlateThumbnail printer={id} />}
        <div className="printer-lines">
          <Lines printer={id} condition={condition} />
          {roomy && condition.tone === 'printing' && <NextLine printer={id} />}
          {roomy && <Temperatures printer={id} compact />}
        </div>
      </div>
      <footer>
        <Filaments printer={id} />
        <Note id={id} condition={condition} />
        <MainAction printer={id} item={condition.item} />
      </footer>
      {!isOpen && <InlineNotice scope={`printer:${id}`} />}
    </article>
  );
});

function Subtitle({ id }: Readonly<{ id: string }>) {
  const subtitle = useReplica(({ tables }) => {
    const printer = tables.printers.get(id);
    return printer && formatPrinterSubtitle(printer);
  });
  return (
    <p className="muted truncate" title={subtitle}>
      {subtitle}
    </p>
  );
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
    <p className="printer-note truncate" data-severity={item.severity} title={detail || undefined}>
      {title}
    </p>
  );
}
