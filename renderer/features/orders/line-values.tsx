/** What a buyer chose or typed, on the screens that follow an order. */
import type { Shop } from '#shared/domain/model.ts';
import type { LineValue } from '#shared/domain/catalogue/option-schema.ts';
import type { OrderLine } from '#shared/domain/orders/schema.ts';
import { titleOf } from '#shared/domain/catalogue/title.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { formatBuyersText, formatValue } from './format-order.ts';

/** The buyer's text stands out, and keeps its spaces and line breaks. */
export function LineValues({ values }: Readonly<{ values: readonly LineValue[] }>) {
  const shown = values.filter(({ value }) => value !== '');
  if (shown.length === 0) return null;
  return (
    <p className="order-line-facts" translate="no">
      {shown.map((value, position) =>
        value.isText ? (
          <span key={position}>
            {value.option && `${value.option}: `}
            <bdi className="buyers-text">{value.value}</bdi>
          </span>
        ) : (
          <span key={position}>{formatValue(value)}</span>
        ),
      )}
    </p>
  );
}

function lineOfJob({ jobs, orders }: Shop, id: string | null | undefined): OrderLine | undefined {
  const job = jobs.get(id);
  const order = orders.get(job?.order);
  const item = job && order?.items.find((candidate) => candidate.jobs.includes(job.id));
  return item && order?.lines.find((line) => line.id === item.line);
}

/** The line that a job prints for, if it has an order. */
export const useLineOfJob = (id: string | null | undefined) =>
  useReplica(({ tables }) => lineOfJob(tables, id));

/** `Name keychain: Emma`. Renders nothing unless the job's line has a buyer's text. */
export function BuyersText({ job }: Readonly<{ job: string | null | undefined }>) {
  const line = useLineOfJob(job);
  const text = line && formatBuyersText(line);
  if (!text) return null;
  return (
    <p translate="no">
      {titleOf(line.name)}: <span className="buyers-text">{text}</span>
    </p>
  );
}
