import type { Order } from '#shared/domain/orders/schema.ts';
import { PartThumbnail } from '../files/thumbnail.tsx';

/** The picture of an order's first part, in the colour that was ordered. */
export function OrderThumbnail({ order }: Readonly<{ order: Order }>) {
  const first = order.items.find(({ wanted }) => wanted > 0);
  return <PartThumbnail part={first?.part} colour={first?.colour} />;
}
