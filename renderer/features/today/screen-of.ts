import type { AttentionItem } from '#shared/attention/item.ts';
import type { Screen } from '../../shell/route.ts';

const isAboutComputers = ({ action }: AttentionItem) => action === 'openShop' || action === 'admit';

/** The screen on which an item belongs, if it is not about one printer. */
export function screenOf(item: AttentionItem): Screen {
  const { action, kind } = item;
  if (item.subject.type === 'part') return 'files';
  if (
    item.subject.type === 'order' ||
    'orders' in item ||
    kind === 'earlierOrders' ||
    kind === 'missedOrders'
  )
    return 'orders';
  if (action === 'openSettings' || action === 'reviewAccess' || isAboutComputers(item)) return 'settings';
  if (kind === 'failedProfile') return 'settings';
  if ('source' in item) return 'files';
  if (item.kind === 'stock') return item.filaments.length + item.shortages.length > 0 ? 'filament' : 'stock';
  if (kind === 'unreachable' || kind === 'unwatched' || kind === 'controlOff') return 'printers';
  return 'jobs';
}
