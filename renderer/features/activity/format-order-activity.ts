import type { Activity, Order } from '#shared/domain/model.ts';
import { subjectOf } from '#shared/domain/activity/orders.ts';
import { orderActivity } from '#shared/i18n/en/order-activity.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { formatPartEvents, partEventsOf } from '../../lib/part-events.ts';
import { formatFieldChanges, withDetail } from './format-changes.ts';

const hasPhrase = (action: string): action is keyof typeof orderActivity.phrases =>
  Object.hasOwn(orderActivity.phrases, action);

/** Returns the verb phrase of a command for an order, a product or a part, and null for any other. */
export function formatOrderAction(translator: Translator, activity: Activity): string | null {
  const { action, note } = activity;
  const aboutPlates = formatPartEvents(translator, partEventsOf([activity]));
  if (aboutPlates !== null || !hasPhrase(action)) return aboutPlates;
  if (action === 'order.ship' || action === 'order.deliver') {
    const { shipments }: Partial<Order> = subjectOf(activity, action)?.after ?? {};
    if (shipments?.at(-1)?.handedOver) return translator.t('orderActivity.handedOver', { name: note });
  }
  const change =
    action.endsWith('.edit') || action === 'part.count' || action === 'part.receive'
      ? subjectOf(activity, action)
      : undefined;
  const phrase = translator.t(`orderActivity.phrases.${action}`, { name: note });
  return withDetail(translator, phrase, change ? formatFieldChanges(translator, change) : '');
}
