import { hasUnknownSku, isActive, type Order } from '#shared/domain/orders/schema.ts';
import type { LineProgress, OrderProgress } from '#shared/domain/orders/progress.ts';
import { slicingStep } from '#shared/domain/slicing/tasks.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { partHref, useLibrary } from '../../files/parts.ts';
import { AnswerButton } from '../answers/answer-button.tsx';
import { LineFiles } from '../../personalised/fill-actions.tsx';
import { takesFile, zoneOf } from '../../personalised/fill-target.ts';
import { Money, useMoney } from '../figures.tsx';
import { ShortParts } from '../../buying/line-parts.tsx';
import { formatWhereabouts } from '../../shipping/whereabouts.ts';
import { LineName } from '../line-name.tsx';

/** What was ordered, and where its parts are. */
export function OrderLines({ order, progress }: Readonly<{ order: Order; progress: OrderProgress }>) {
  const { t } = useTranslator();
  return (
    <section className="card order-items">
      <table role="table" aria-label={t('orderScreens.form.lines')}>
        <thead role="rowgroup">
          <tr role="row">
            {(['item', 'quantity', 'parts', 'unitPrice', 'total'] as const).map((column) => (
              <th key={column} role="columnheader" scope="col">
                {t(`orderScreens.${column}`)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody role="rowgroup">
          {progress.lines.map((line) => (
            <Line key={line.line.id} order={order} {...line} />
          ))}
          {order.work.map(({ name, priceCents }, position) => (
            <tr key={`work${position}`} role="row">
              <th role="rowheader" scope="row" colSpan={4} className="file">
                {name}
              </th>
              <td role="cell" data-label={t('orderScreens.total')}>
                <Money amount={{ cents: priceCents, complete: true }} currency={order.currency} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      <ShortParts order={order} />
    </section>
  );
}

type LineProps = LineProgress & Readonly<{ order: Order }>;

function Line(progress: LineProps) {
  const { t, number } = useTranslator();
  const { order, line, items, totalCents } = progress;
  const money = useMoney(order.currency);
  const zone = takesFile(useLibrary(), order, line) ? zoneOf({ order: order.id, line: line.id }) : undefined;
  return (
    <tr role="row" data-drop={zone}>
      <th role="rowheader" scope="row">
        <LineName line={line} items={items} />
        <LineFiles order={order} line={line} />
      </th>
      <td role="cell" data-label={t('orderScreens.quantity')}>
        {number(line.quantity)}
        {line.cancelled > 0 && (
          <p className="hint">{t('shipping.counts.cancelled', { number: number(line.cancelled) })}</p>
        )}
      </td>
      <td role="cell" data-label={t('orderScreens.parts')}>
        {hasUnknownSku(line) ? (
          isActive(order) ? (
            <AnswerButton />
          ) : (
            t('orderScreens.obstacles.unanswered')
          )
        ) : (
          <Parts {...progress} />
        )}
      </td>
      <td role="cell" data-label={t('orderScreens.unitPrice')}>
        <Money amount={{ cents: line.priceCents, complete: true }} currency={order.currency} />
      </td>
      <td role="cell" data-label={t('orderScreens.total')}>
        <Money amount={{ cents: totalCents, complete: true }} currency={order.currency} />
        {line.discountCents > 0 && (
          <p className="hint">{t('orderScreens.page.lineDiscount', { amount: money(line.discountCents) })}</p>
        )}
      </td>
    </tr>
  );
}

function Parts({ missing, items, order }: LineProps) {
  const translator = useTranslator();
  const { t, number } = translator;
  const unsliced = slicingStep(useLibrary(), order, items);
  return (
    <>
      {formatWhereabouts(translator, order, items).map((text) => (
        <p key={text}>{text}</p>
      ))}
      {unsliced?.code === 'toFill' && (
        <p className="job-tone" data-tone="task">
          {t('slicing.toFill')}
        </p>
      )}
      {unsliced && unsliced.code !== 'toFill' && (
        <a className="job-tone" data-tone="task" href={partHref(unsliced.items[0]?.part ?? '')}>
          {t(`slicing.${unsliced.code}`)}
        </a>
      )}
      {missing > 0 && (
        <p className="job-tone" data-tone="trouble">
          {t('orderScreens.page.notQueued', { number: number(missing) })}
        </p>
      )}
    </>
  );
}
