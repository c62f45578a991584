/** What happened to a printer or a spool, newest first. */
import { type ReactNode, useState } from 'react';
import type { JournalLine, LedgerLine } from '#shared/contract/journal.ts';
import { InlineNotice } from '../../components/inline-notice.tsx';
import { LoadMore } from '../../components/load-more.tsx';
import { routeHref } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { JournalRow } from './journal-row.tsx';
import { useJournal } from './use-journal.ts';

/** The rows of a printer that are shown at first, and added by each click. */
const STEP = 8;

export function PrinterJournal({ id }: Readonly<{ id: string }>) {
  const { printerName } = useTranslator();
  const [limit, setLimit] = useState(STEP);
  // One more line tells whether there are older ones.
  const { answer, failed } = useJournal('journal', id, limit + 1);
  const lines = answer?.lines;
  return (
    <Journal subject={printerName(id)} lines={lines?.slice(-limit)}>
      <LoadMore
        hasMore={(lines?.length ?? 0) > limit}
        loading={false}
        failed={failed}
        onLoad={() => setLimit(limit + STEP)}
      />
    </Journal>
  );
}

type JournalProps = Readonly<{
  /** What to search all prints for. Imported and very old ones have no row. */
  subject: string;
  /** Oldest first, or undefined until they have been read. */
  lines: readonly (JournalLine | LedgerLine)[] | undefined;
  /** A spool's weight before the first line. */
  openingMg?: number | undefined;
  children: ReactNode;
}>;

export function Journal({ subject, lines, openingMg, children }: JournalProps) {
  const { t, grams } = useTranslator();
  const scope = `journal:${subject}`;
  return (
    <section className="card page-part journal" aria-labelledby="journal">
      <header>
        <h2 id="journal">{t('history.journal.title')}</h2>
        <a href={routeHref('prints', subject)}>{t('history.journal.allPrints')}</a>
      </header>
      <InlineNotice scope={scope} />
      {lines?.length === 0 && openingMg === undefined ? (
        <p className="muted">{t('history.journal.empty')}</p>
      ) : (
        <ul>
          {lines?.toReversed().map((line) => (
            <JournalRow key={`${line.row.kind} ${line.row.id}`} line={line} scope={scope} />
          ))}
          {openingMg !== undefined && (
            <li>
              <span className="journal-text">{t('history.journal.opening')}</span>
              <strong className="journal-balance">{grams(openingMg)}</strong>
            </li>
          )}
        </ul>
      )}
      {children}
    </section>
  );
}
