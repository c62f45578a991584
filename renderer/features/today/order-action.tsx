/** The buttons for what orders, stores and parts need. */
import type { ReactNode } from 'react';
import type { ItemOf } from '#shared/attention/item.ts';
import { Allowed } from '../../components/allowed.tsx';
import { routeHref, settingsHref } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { PlateQuantity } from '../files/plate-quantity.tsx';
import { SuggestionButtons } from '../files/suggestions.tsx';
import { ToFillAction } from '../personalised/fill-actions.tsx';
import { ChangeProfile, FailedTestActions } from '../models/profile-test.tsx';
import { ToSliceAction } from '../models/slice-actions.tsx';
import { AnswerButton } from '../orders/answers/answer-button.tsx';
import { ChooseEarlierOrders } from '../stores/earlier-orders.tsx';
import { OpenLink, CommandButton } from './buttons.tsx';
import { screenOf } from './screen-of.ts';
import { PickFilesButton } from '../files/uploads/file-picker.tsx';
import type { OrderItem } from '#shared/attention/topics.ts';

export function OrderAction({ item }: Readonly<{ item: OrderItem }>): ReactNode {
  const { t } = useTranslator();
  const { id } = item.subject;
  switch (item.kind) {
    case 'stock':
      return <Reorder item={item} />;
    case 'store':
      return (
        <Allowed needs="settings.manage">
          <OpenLink href={settingsHref('integrations')} />
        </Allowed>
      );
    case 'storeOrders':
    case 'missedOrders': {
      const notices = item.kind === 'storeOrders' ? item.reason : 'missed';
      return (
        <CommandButton needs="store.dismiss" command={{ type: 'store.dismiss', store: id, notices }}>
          {t('components.dismiss')}
        </CommandButton>
      );
    }
    case 'paymentMethod':
      return (['printUnpaid', 'paidFirst'] as const).map((answer) => (
        <CommandButton
          key={answer}
          needs="store.answerPayment"
          command={{
            type: 'store.answerPayment',
            method: item.method,
            printUnpaid: answer === 'printUnpaid',
          }}
        >
          {t(`stores.attention.${answer}`)}
        </CommandButton>
      ));
    case 'whichRefunded':
      return (
        <div className="task-choices">
          {item.lines.map(({ id: line, text }) => (
            <CommandButton
              key={line}
              needs="order.refund"
              command={{ type: 'order.refund', id, line, units: 1 }}
            >
              {t('stores.attention.cancelUnit', { text })}
            </CommandButton>
          ))}
        </div>
      );
    case 'earlierOrders':
      return <ChooseEarlierOrders store={id} />;
    case 'unanswered':
      return <AnswerButton />;
    case 'toFill':
      return <ToFillAction item={item} />;
    case 'toSlice':
      return <ToSliceAction item={item} />;
    case 'failedProfile':
      return (
        <>
          <ChangeProfile problem={item.problem} />
          <FailedTestActions profile={item.profile.id} problem={item.problem} scope="page" />
        </>
      );
    case 'samePart':
      return <SuggestionButtons item={item} />;
    case 'newPlates':
      return <PickFilesButton target={{ part: id }} />;
    case 'quantity':
      return (
        <PlateQuantity
          key={`${item.source.id}/${item.plateIndex}`}
          plate={{ fileId: item.source.id, plateIndex: item.plateIndex }}
          of={item.subject.id}
        />
      );
    case 'missingParts':
      return (
        <CommandButton needs="order.requeue" command={{ type: 'order.requeue', id }}>
          {t('tasks.actions.requeue')}
        </CommandButton>
      );
    case 'checkOrder':
      return (
        <>
          <OpenLink href={routeHref('orders', id)} />
          <span className="task-second">
            <CommandButton needs="order.edit" command={{ type: 'order.edit', id, needsCheck: false }}>
              {t('tasks.actions.orderIsRight')}
            </CommandButton>
            {item.cancelled && (
              <CommandButton
                needs="order.edit"
                command={{ type: 'order.edit', id, needsCheck: false, refundedCents: 0 }}
              >
                {t('tasks.actions.notRefunded')}
              </CommandButton>
            )}
          </span>
        </>
      );
    case 'lateOrder':
      return <OpenLink href={routeHref('orders', id)} />;
    case 'readyOrders':
      return <OpenLink href={routeHref('orders', item.orders.length === 1 ? item.orders[0]?.id : null)} />;
  }
}

/** Filament and bought parts are ordered on different screens. */
function Reorder({ item }: Readonly<{ item: ItemOf<'stock'> }>) {
  const { t } = useTranslator();
  if (screenOf(item) === 'stock' || item.parts.length === 0)
    return <OpenLink href={routeHref(screenOf(item))} />;
  return (['filament', 'stock'] as const).map((screen) => (
    <a key={screen} className="button" href={routeHref(screen)}>
      {t(`shell.screens.${screen}`)}
    </a>
  ));
}
