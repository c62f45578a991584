import { ArrowLeft, SearchX } from 'lucide-react';
import { useEffect, useRef } from 'react';
import type { Printer } from '../../../shared/domain/model.ts';
import { Empty } from '../../parts/empty.tsx';
import { NoticeLine } from '../../parts/notice-line.tsx';
import { Saving } from '../../parts/saving.tsx';
import { addressOf } from '../../shell/route.ts';
import { useWords } from '../../store/language.ts';
import { useReplica } from '../../store/replica.ts';
import { stateOf } from '../../view/printers.ts';
import { NextJob } from './next-job.tsx';
import { PrinterActions } from './printer-actions.tsx';
import { aboutWords } from './printer-card.tsx';
import { PrinterFacts } from './printer-facts.tsx';
import { PrinterHistory } from './printer-history.tsx';
import { PrinterQueue } from './printer-queue.tsx';
import { PrinterStateLine } from './printer-state-line.tsx';
import { RunningJob } from './running-job.tsx';
import { SlotList } from './slot-list.tsx';

/** A printer's status, queue, specifications and history. */
export function PrinterPage({ id }: Readonly<{ id: string }>) {
  const printer = useReplica(({ tables }) => tables.printers.get(id));
  return (
    <div className="printer-page">
      {printer === undefined ? <NoSuchPrinter id={id} /> : <Known printer={printer} />}
    </div>
  );
}

function BackToAll() {
  const { t } = useWords();
  return (
    <a className="back" href={addressOf('printers')}>
      <ArrowLeft aria-hidden size={15} />
      {t('printers.page.back')}
    </a>
  );
}

function Known({ printer }: Readonly<{ printer: Printer }>) {
  const { t } = useWords();
  const { id } = printer;
  const state = stateOf(printer);
  return (
    <>
      <BackToAll />
      <header className="screen-head">
        <div className="screen-title">
          <h1 tabIndex={-1}>{id}</h1>
          <p className="muted">{aboutWords(printer)}</p>
        </div>
        <div className="screen-actions">
          <Saving subject="printer" id={id} />
          <PrinterActions printer={printer} />
        </div>
      </header>
      <div className="page-columns">
        <section className="card page-now" data-state={state} aria-label={t('printers.page.state', { id })}>
          <PrinterStateLine printer={printer} />
          {!printer.retired && <SlotList printer={printer} />}
          {printer.print !== null && <RunningJob print={printer.print} />}
          {!printer.retired && <NextJob printer={printer} state={state} />}
          <NoticeLine scope={`printer:${id}`} />
        </section>
        <PrinterQueue printer={id} />
        <PrinterFacts printer={printer} />
        <PrinterHistory printer={id} />
      </div>
    </>
  );
}

function NoSuchPrinter({ id }: Readonly<{ id: string }>) {
  const { t } = useWords();
  const text = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // Focus the message in place of the heading so screen readers announce it.
    text.current?.focus();
  }, []);
  return (
    <div ref={text} tabIndex={-1} className="page-missing">
      <Empty
        level={1}
        icon={<SearchX aria-hidden size={32} />}
        title={t('printers.page.missingTitle', { id })}
        action={
          <a className="button" href={addressOf('printers')}>
            {t('printers.page.back')}
          </a>
        }
      >
        {t('printers.page.missing')}
      </Empty>
    </div>
  );
}
