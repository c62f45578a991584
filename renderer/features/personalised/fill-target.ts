/** The lines on which a file can be dropped. */
import type { Order, Shop } from '#shared/domain/model.ts';
import { ownItems } from '#shared/domain/orders/own-parts.ts';
import { hasUnknownSku, isActive, type OrderLine } from '#shared/domain/orders/schema.ts';
import { awaitsFile, type Part } from '#shared/domain/parts/schema.ts';
import type { Library } from '#shared/domain/parts/plates.ts';

export type FillTarget = Readonly<{ order: string; line: number; own?: string }>;

/** A value for `data-drop`. No printer has such an id, because ids are trimmed. */
export const zoneOf = (target: FillTarget): string => ` ${JSON.stringify(target)}`;

export const targetOfZone = (zone: string | null): FillTarget | undefined =>
  zone?.startsWith(' {') ? (JSON.parse(zone) as FillTarget) : undefined;

export const takesFile = (library: Library, order: Order, line: OrderLine): boolean =>
  isActive(order) && (hasUnknownSku(line) || ownItems(library, order.items, line).length > 0);

/** The lines for which a file on their order's page is most likely meant. */
export const linesAwaitingFile = (library: Pick<Shop, 'parts'>, order: Order): OrderLine[] =>
  order.lines.filter(
    (line) =>
      isActive(order) &&
      ((hasUnknownSku(line) && line.values.length > 0) ||
        ownItems(library, order.items, line).some(({ part }) => awaitsFile(part))),
  );

/** The line that a personalised part belongs to. */
export function targetOfPart(
  { orders }: Pick<Shop, 'orders'>,
  part: Part | undefined,
): FillTarget | undefined {
  for (const order of part?.personal ? orders.values() : []) {
    const item = order.items.find((candidate) => candidate.part === part?.id && candidate.wanted > 0);
    if (item) return { order: order.id, line: item.line, own: item.part };
  }
  return undefined;
}
