import { ArrowLeft, SearchX } from 'lucide-react';
import { productName } from '#shared/contract/refusal-messages.ts';
import { EmptyState } from '../../components/empty-state.tsx';
import { ScreenHeader } from '../../components/screen-header.tsx';
import { routeHref } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useRecord } from '../../store/replica/replica-store.ts';
import { PrintHistory } from '../history/print-history.tsx';
import { SpoolActions } from './spool-actions.tsx';

/** A spool and the prints that it was charged for. */
export function SpoolPage({ id }: Readonly<{ id: string }>) {
  const { t, roundedWeight } = useTranslator();
  const spool = useRecord('spools', id);
  const filament = useRecord('filaments', spool?.filament ?? '');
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
              weight: roundedWeight(spool.remainingMg),
            })}
          >
            <SpoolActions spool={spool} />
          </ScreenHeader>
          <PrintHistory spool={id} />
        </>
      ) : (
        <EmptyState level={1} icon={<SearchX size={32} />} title={title}>
          {t('history.spool.missing')}
        </EmptyState>
      )}
    </>
  );
}
