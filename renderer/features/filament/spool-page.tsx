import { ArrowLeft, SearchX } from 'lucide-react';
import { productName } from '#shared/contract/refusal-messages.ts';
import { EmptyState } from '../../components/empty-state.tsx';
import { ScreenHeader } from '../../components/screen-header.tsx';
import { routeHref } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useRecord } from '../../store/replica/replica-store.ts';
import { Journal } from '../history/journal.tsx';
import { useJournal } from '../history/use-journal.ts';
import { SpoolActions } from './spool-actions.tsx';
import { formatWeightDoubts, formatWeightLeft } from './spool-weight.ts';

/** A spool and how it came to its weight. */
export function SpoolPage({ id }: Readonly<{ id: string }>) {
  const translator = useTranslator();
  const { t } = translator;
  const spool = useRecord('spools', id);
  const filament = useRecord('filaments', spool?.filament);
  const title = t('history.spool.title', { id });
  return (
    <>
      <a className="back" href={routeHref('filament')}>
        <ArrowLeft size={15} />
        {t('history.spool.back')}
      </a>
      {spool && filament ? (
        <>
          <ScreenHeader
            title={title}
            summary={t('history.spool.left', {
              product: productName(filament),
              weight: formatWeightLeft(translator, spool),
            })}
          >
            <SpoolActions spool={spool} roomy />
          </ScreenHeader>
          {spool.weightDoubts.length > 0 && !spool.retired && (
            <p className="weight-doubts muted">
              {formatWeightDoubts(translator, spool)} {t('filament.about.fix')}
            </p>
          )}
          <Ledger key={id} id={id} />
        </>
      ) : (
        <EmptyState level={1} icon={<SearchX size={32} />} title={title}>
          {t('history.spool.missing')}
        </EmptyState>
      )}
    </>
  );
}

function Ledger({ id }: Readonly<{ id: string }>) {
  const { t } = useTranslator();
  const { answer, failed } = useJournal('ledger', id);
  return (
    <>
      {(answer?.lines.at(-1)?.balanceMg ?? 0) < 0 && (
        <p className="journal-gap muted">{t('history.spool.overdrawn')}</p>
      )}
      <Journal subject={id} lines={answer?.lines} openingMg={answer?.openingMg}>
        {failed && <p role="alert">{t('components.unreachable')}</p>}
      </Journal>
    </>
  );
}
