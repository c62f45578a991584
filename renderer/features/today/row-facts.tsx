/** What a person needs to know before walking to a printer. */
import { Trans } from 'react-i18next';
import type { AttentionItem, ItemOf } from '#shared/attention/item.ts';
import { orderNumberOf } from '#shared/domain/orders/number.ts';
import { formatMaterial } from '#shared/contract/blocker-messages.ts';
import { productName } from '#shared/contract/refusal-messages.ts';
import { familyOf } from '#shared/domain/filaments/materials.ts';
import type { Shop } from '#shared/domain/model.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { Deadline, Elapsed } from '../../components/time.tsx';
import { useLivePrinter } from '../../store/live/use-live-shop.ts';
import { NEEDS_CLEARING } from '#shared/domain/machines/schema.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { lastPrintOn } from '../../store/replica/printer-selectors.ts';
import { useRecord, useTable } from '../../store/replica/replica-store.ts';
import { formatContents } from '../orders/format-order.ts';
import { OrderFinish } from '../orders/order-times.tsx';
import { filamentFor, spareSpool } from './spool-change.ts';

/** How long the printer has stood still, if that is known. */
export function StoppedFor({ printer }: Readonly<{ printer: string }>) {
  const { t } = useTranslator();
  const at = useLivePrinter(printer, ({ printer: { connection, state }, print, status }, { prints }) => {
    if (print || connection?.external)
      return status?.state === 'printing' ? null : (print?.attempt?.overAt ?? status?.stateSince);
    const isDown = state !== NEEDS_CLEARING && status !== undefined && status.state !== 'idle';
    return isDown ? status.stateSince : lastPrintOn(prints, printer)?.endedAt;
  });
  return (
    typeof at === 'number' && (
      <span className="muted today-since">
        <Trans t={t} i18nKey="today.since" components={{ since: <Elapsed at={at} /> }} />
      </span>
    )
  );
}

/** How long ago a print raised its alarm. It has run on since, so the picture may be hours old. */
export function AlarmAge({ print }: Readonly<{ print: string }>) {
  const { t } = useTranslator();
  const alarm = useRecord('prints', print)?.alarm;
  return (
    alarm && (
      <span className="muted today-since">
        <Trans t={t} i18nKey="alarms.age" components={{ since: <Elapsed at={alarm.at} /> }} />
      </span>
    )
  );
}

/** Which order is late, and why. */
export function LateOrder({ id }: Readonly<{ id: string }>) {
  const translator = useTranslator();
  const order = useTable('orders').get(id);
  const products = useTable('products');
  return (
    order && (
      <>
        <p>{joinFacts(orderNumberOf(order), formatContents(translator, { products }, order))}</p>
        <p className="muted today-finish">
          {order.dueAt !== null && (
            <span>
              {translator.t('orderScreens.columns.due')} <Deadline at={order.dueAt} short />{' '}
            </span>
          )}
          <OrderFinish order={order} recent label={translator.t('jobs.columns.finish')} />
        </p>
      </>
    )
  );
}

/** The order number at the start of a row. A personalised line's file is matched to its order by this number. */
export function OrderNumber({ id }: Readonly<{ id: string }>) {
  const order = useTable('orders').get(id);
  return (
    <>
      <bdi>{order ? orderNumberOf(order) : id}</bdi>
      {' · '}
    </>
  );
}

export const needsFilament = (item: AttentionItem): item is ItemOf<'runout' | 'spoolChange'> =>
  item.kind === 'runout' || (item.kind === 'spoolChange' && item.action === 'changeSpool');

/** The spools that the item's dialog suggests, and where they are. */
export function SpoolsToBring({ item }: Readonly<{ item: ItemOf<'runout' | 'spoolChange'> }>) {
  const translator = useTranslator();
  const lines = useLivePrinter(item.subject.id, (live, shop) => {
    if (item.kind === 'spoolChange')
      return item.loads.flatMap(({ spool, link }) => (link ? [] : formatSpool(translator, shop, spool)));
    const spare = spareSpool(shop, live);
    if (spare !== '') return [formatSpool(translator, shop, spare)];
    const printed = filamentFor(shop, live.printer, item);
    const old = shop.filaments.get(shop.spools.get(item.from)?.filament);
    if (old && familyOf(old) === (printed?.material ?? familyOf(old)))
      return [translator.t('today.noSpare', { filament: productName(old) })];
    return printed ? [translator.t('today.bring', { filament: formatMaterial(translator, printed) })] : [];
  });
  return <p className="muted">{lines?.join(' · ')}</p>;
}

function formatSpool({ t, printerName }: Translator, shop: Shop, id: string): string {
  const spool = shop.spools.get(id);
  const product = shop.filaments.get(spool?.filament);
  if (!spool || !product) return '';
  const place = spool.printer === null ? spool.location : printerName(spool.printer);
  const filament = productName(product);
  return t(place === '' ? 'today.bring' : 'today.bringFrom', { filament, place });
}
