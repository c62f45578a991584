import {
  CircleSlash,
  Download,
  HandCoins,
  Handshake,
  ListPlus,
  Package,
  PackageX,
  Pencil,
  Printer,
  Truck,
  Undo2,
} from 'lucide-react';
import { isEmptyParcel, readyParcel } from '#shared/domain/orders/parcel.ts';
import { orderNumberOf } from '#shared/domain/orders/number.ts';
import { quoteOf } from '#shared/domain/orders/quote.ts';
import { countKept } from '#shared/domain/orders/returns.ts';
import { isActive, type Order } from '#shared/domain/orders/schema.ts';
import type { OrderProgress } from '#shared/domain/orders/progress.ts';
import { ActionMenu, type MenuAction } from '../../components/action-menu.tsx';
import { useAllows } from '../../store/access/auth-store.ts';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { openDialog } from '../../store/ui-store.ts';
import { useExport } from '../imports/import-export-menu.tsx';
import { useQuoteActions } from '../quotes/quote-actions.tsx';
import { useHandsOver } from '../shipping/use-hands-over.ts';

type ActionsProps = Readonly<{ order: Order; progress: OrderProgress }>;

/** `next` is the step that the order waits for, if there is one. The page shows it and `usual` as buttons. */
function useOrderActions({ order, progress }: ActionsProps): Record<'next' | 'usual' | 'rare', MenuAction[]> {
  const { t } = useTranslator();
  const runCommand = useRunCommand();
  const save = useExport();
  const quote = useQuoteActions(order);
  const { id, state } = order;
  const handsOver = useHandsOver(order);
  const deliver = (handedOver: boolean): MenuAction => ({
    label: t(handedOver ? 'shipping.markHandedOver' : 'shipping.markShipped'),
    icon: handedOver ? <Handshake size={15} /> : <Truck size={15} />,
    needs: 'order.deliver',
    run: () => runCommand({ type: 'order.deliver', id, handedOver }, `order:${id}`),
  });
  const opens = (form: 'order.ship' | 'order.return' | 'order.refund') => ({
    needs: form,
    run: () => openDialog({ form, id }),
  });
  const ship = {
    label: t(state === 'ready' ? 'shipping.ship.options' : 'shipping.ship.inPart'),
    icon: <Package size={15} />,
    ...opens('order.ship'),
  };
  const takeBack = {
    label: t('shipping.return.action'),
    icon: <Undo2 size={15} />,
    ...opens('order.return'),
  };
  const refund = {
    label: t('shipping.refund.action'),
    icon: <HandCoins size={15} />,
    ...opens('order.refund'),
  };
  const requeue: MenuAction = {
    label: t('orderScreens.requeue'),
    icon: <ListPlus size={15} />,
    needs: 'order.requeue',
    run: () => runCommand({ type: 'order.requeue', id }, `order:${id}`),
  };
  const edit: MenuAction = {
    label: t('components.edit'),
    icon: <Pencil size={15} />,
    needs: 'order.edit',
    run: () => openDialog({ form: 'order.edit', id }),
  };
  const slip: MenuAction = {
    label: t('orderScreens.slip.title'),
    icon: <Printer size={15} />,
    run: () => openDialog({ form: 'order.slip', id }),
  };
  const csv: MenuAction = {
    label: t('jobs.export'),
    icon: <Download size={15} />,
    needs: 'data.export',
    run: () => save({ order: id }),
  };
  const reject: MenuAction = {
    label: t('parts.reject.action'),
    icon: <PackageX size={15} />,
    needs: 'order.reject',
    run: () => openDialog({ form: 'order.reject', id }),
  };
  const cancel: MenuAction = {
    label: t('orderScreens.cancel.action'),
    icon: <CircleSlash size={15} />,
    danger: true,
    needs: 'order.cancel',
    run: () => openDialog({ form: 'order.cancel', id }),
  };
  if (state === 'quote') return { next: [quote.next], usual: [edit, quote.print], rare: [csv, cancel] };
  // A failed print puts its job on hold, and so keeps its parts out of the queue too.
  const isStalled = state === 'open' && (progress.missing > 0 || progress.openJobs.some(({ held }) => held));
  const isReady = state === 'ready';
  const canShip = !isEmptyParcel(readyParcel(order));
  const canReturn = order.shipments.length > 0 && order.items.some((_, item) => countKept(order, item) > 0);
  const isSold = isActive(order) || order.shipments.length > 0;
  const offered = (...actions: (MenuAction | false)[]) => actions.filter((action) => action !== false);
  return {
    next: offered(isReady && deliver(handsOver), isStalled && requeue),
    usual: offered(canShip && ship, canReturn && !isActive(order) && takeBack, edit, canShip && slip),
    rare: offered(
      isReady && deliver(!handsOver),
      canReturn && isActive(order) && takeBack,
      isSold && refund,
      progress.allocated > 0 && reject,
      quoteOf(order) !== null && quote.print,
      csv,
      isActive(order) && cancel,
    ),
  };
}

export function OrderMenu(props: ActionsProps) {
  const { t } = useTranslator();
  const { next, usual, rare } = useOrderActions(props);
  return (
    <ActionMenu
      label={t('files.more', { name: orderNumberOf(props.order) })}
      actions={[...next, ...usual, ...rare]}
    />
  );
}

export function OrderButtons(props: ActionsProps) {
  const { t } = useTranslator();
  const allows = useAllows();
  const { next, usual, rare } = useOrderActions(props);
  return (
    <div className="screen-actions">
      {[...next, ...usual]
        .filter(({ needs }) => allows(needs))
        .map((action) => (
          <button
            key={action.label}
            type="button"
            className={next.includes(action) ? 'button primary' : 'button'}
            onClick={action.run}
          >
            {action.icon}
            {action.label}
          </button>
        ))}
      <ActionMenu label={t('files.more', { name: orderNumberOf(props.order) })} actions={rare} />
    </div>
  );
}
