/** When an order is ready, and how that compares with its due date. */
import { useSyncExternalStore } from 'react';
import { formatNoFinish, formatOrderObstacle } from '#shared/dispatch/messages.ts';
import { orderOutlook } from '#shared/dispatch/order-outlook.ts';
import type { Order } from '#shared/domain/orders/schema.ts';
import { Timestamp, useNow } from '../../components/time.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useTable } from '../../store/replica/replica-store.ts';
import { useLibrary } from '../files/parts.ts';
import { forecastStore, recentForecastStore } from '../dispatch/forecast-store.ts';
import { ExpectedFinish, Lateness } from '../jobs/job-times.tsx';
import { QuoteValidity } from '../quotes/quote-validity.tsx';
import { formatBriefObstacle } from './format-order.ts';

/**
 * The expected finish of an open order or what is in its way, or else the time at which it became ready.
 * @param brief names only the kind of obstacle, for a narrow column
 * @param label stands before an expected finish
 * @param recent makes do with a forecast that may lack the last minute's changes
 */
export function OrderFinish({
  order,
  brief = false,
  label,
  recent = false,
}: Readonly<{ order: Order; brief?: boolean; label?: string; recent?: boolean }>) {
  const translator = useTranslator();
  const now = useNow();
  const jobs = useTable('jobs');
  const { subscribe, get } = recent ? recentForecastStore : forecastStore;
  const outlook = orderOutlook({ ...useLibrary(), jobs }, order, useSyncExternalStore(subscribe, get));
  if (order.state === 'quote') return <QuoteValidity quote={order} />;
  if (outlook === null) return null;
  const { finishAt, approximate, obstacle } = outlook;
  const reason =
    obstacle?.code === 'beyond'
      ? formatNoFinish(translator, obstacle, now)
      : obstacle && formatOrderObstacle(translator, obstacle);
  const isQuiet = obstacle?.code === 'beyond' || obstacle?.code === 'noPrintTime';
  return (
    <>
      {finishAt !== null &&
        (order.state === 'open' ? (
          <ExpectedFinish at={finishAt} approximate={approximate} label={label} />
        ) : (
          <Timestamp at={finishAt} />
        ))}
      {reason && (
        <span className="job-tone" data-tone={isQuiet ? 'quiet' : 'task'} title={reason}>
          {brief && obstacle ? formatBriefObstacle(translator, obstacle) : reason}
        </span>
      )}{' '}
      <Lateness outlook={outlook} />
    </>
  );
}
