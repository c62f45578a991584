import { CircleCheck } from 'lucide-react';
import { Fragment, useState } from 'react';
import { SEVERITIES } from '#shared/attention/item.ts';
import { rowId } from '#shared/attention/rows.ts';
import { ScreenHeader } from '../../components/screen-header.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useIsConnected, useReplica, useShopSetting } from '../../store/replica/replica-store.ts';
import { Checklist } from '../checklist/checklist.tsx';
import { SampleRecords } from '../samples/sample-records.tsx';
import { useAttention, useIsAttentionComplete, useRowCounts } from './attention-store.ts';
import { FinishingNext } from './finishing-next.tsx';
import { TodayRow } from './today-row.tsx';
import { useSteadyRows } from './use-steady-rows.ts';

const PAGE = 60;

/** The home screen: everything that needs a person, worst first. */
export function TodayScreen() {
  const { t } = useTranslator();
  const items = useAttention();
  const [rows, listProps] = useSteadyRows(items);
  const [shown, setShown] = useState(PAGE);
  // "All is well" is shown only once the plan is complete and the workstation is connected.
  const isPlanned = useIsAttentionComplete();
  const isConnected = useIsConnected();
  const isEmpty = useReplica(({ tables }) => tables.printers.size === 0);
  const purpose = useShopSetting('purpose');
  const counts = useRowCounts();
  const summary = SEVERITIES.flatMap((severity) =>
    counts[severity] === 0 ? [] : t(`today.counts.${severity}`, { count: counts[severity] }),
  );
  // Setting up a shop fills the list, which would push the checklist's next step off the screen.
  const checklistLeads = purpose !== null && purpose !== 'personal' && counts.trouble === 0;
  const checklist = <Checklist key="checklist" />;
  const list = (
    <Fragment key="list">
      <ol className="card today-list" aria-label={t('today.list')} hidden={rows.length === 0} {...listProps}>
        {rows.slice(0, shown).map(({ item, done }) => (
          <TodayRow key={rowId(item)} item={item} done={done} />
        ))}
      </ol>
      {rows.length > shown && (
        <button type="button" className="button today-more" onClick={() => setShown(shown + PAGE)}>
          {t('today.more', { count: rows.length - shown })}
        </button>
      )}
    </Fragment>
  );
  return (
    <>
      <ScreenHeader title={t('shell.screens.today')} summary={summary.join(' · ')} />
      {isPlanned && isConnected && !isEmpty && rows.every(({ item }) => item.severity === 'notice') && (
        <p className="card today-calm">
          <CircleCheck size={26} className="tone" data-tone="good" />
          {t(rows.length === 0 ? 'today.calm' : 'today.nothingUrgent')}
        </p>
      )}
      {/* The keys keep the focus on the purpose that was just chosen. */}
      {checklistLeads ? [checklist, list] : [list, checklist]}
      {isEmpty && <SampleRecords />}
      <FinishingNext />
    </>
  );
}
