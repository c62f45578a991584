/** Converts the parts, products and orders of a full export to commands. */
import { MAX_CLOSED_ORDERS } from '../contract/full-export.ts';
import { fileIdsIn } from '../domain/parts/schema.ts';
import type { Order, Part, Product, State } from '../domain/model.ts';
import { leadsToCurrent } from '../domain/orders/imports.ts';
import { viewJob } from '../domain/jobs/figures.ts';
import { liveOrArchived } from '../domain/state/archives.ts';
import type { Id } from '../domain/text.ts';
import { isClosed } from '../domain/orders/schema.ts';
import type { DealtLots } from './restore-lots.ts';
import type { UnvalidatedCommand } from './sheets/sheet.ts';

export type OrderRecord = Readonly<{
  table: 'parts' | 'products' | 'orders';
  record: Part | Product | Order;
  /** @param shop with the earlier records restored */
  command: (shop: State) => UnvalidatedCommand;
}>;

/** `withoutHistory` drops them before the upload, so the only sign is a count that is exactly at its limit. */
export const mayLackOldOrders = (file: State) =>
  [...file.orders.values()].filter(isClosed).length === MAX_CLOSED_ORDERS;

/** Far more merges than one part goes through. A file may have a cycle of them. */
const MAX_MERGES = 100;
/** Leaves room in an id for a time in base 36. */
const MAX_STEM = 50;

/**
 * The id that an exported part has in the shop. Every shop numbers its parts as files arrive, so a taken id is no
 * conflict: it gets a suffix, which is the same each time that the file is imported.
 */
export function partId(exported: Id, file: State, shop: State): Id {
  let part = file.parts.get(exported);
  for (let merges = 0; part?.mergedInto && merges < MAX_MERGES; merges += 1)
    part = file.parts.get(part.mergedInto);
  return ownId(part, exported, shop);
}

function ownId(part: Part | undefined, exported: Id, shop: State): Id {
  const { id, createdAt } = part ?? { id: exported, createdAt: 0 };
  const suffixed = `${id.slice(0, MAX_STEM)}-${createdAt.toString(36)}`;
  const isFree =
    part !== undefined && (liveOrArchived(shop, 'parts', id)?.createdAt ?? createdAt) === createdAt;
  return isFree && !liveOrArchived(shop, 'parts', suffixed) ? id : suffixed;
}

/** Restore these before the jobs, which take their quantities from them. */
export function* partRecords(file: State, shop: State, lots: DealtLots): Generator<OrderRecord> {
  const uses = [...file.parts.values()].flatMap((part) =>
    fileIdsIn(part).map((fileId) => ({ fileId, part })),
  );
  const byFile = Map.groupBy(uses, ({ fileId }) => fileId);
  // An export has no people, and this shop may have given their ids to others. A submitter's part therefore becomes the
  // shop's, unless that would merge it with someone else's that has the same contents. Then it becomes nobody's.
  const ownerOf = (part: Part) => {
    const { submittedBy } = part;
    if (submittedBy === null) return {};
    const isTwin = fileIdsIn(part).some((id) =>
      byFile.get(id)?.some((use) => use.part.submittedBy !== submittedBy),
    );
    return { distinct: true, submittedBy: isTwin ? `imported/${part.id}` : null };
  };
  for (const part of file.parts.values()) {
    // An earlier version has to keep its files, or they would be printed again.
    if (part.mergedInto !== null && part.supersededBy === null) continue;
    // A plate whose revision has been deleted is not printed any more.
    const record = {
      ...part,
      id: ownId(part, part.id, shop),
      supersededBy: part.supersededBy && partId(part.supersededBy, file, shop),
      ...(part.mergedInto !== null && { mergedInto: null }),
      // Parts that list one plate would be merged, so the members of a mixed plate are sliced again.
      plates: part.plates.filter(({ member }) => !member).filter(leadsToCurrent),
      lots: [...(lots.get(part) ?? [])],
      personal: part.personal && {
        ...part.personal,
        of: part.personal.of && partId(part.personal.of, file, shop),
      },
      ...ownerOf(part),
    };
    yield { table: 'parts', record, command: () => ({ ...record, type: 'part.import' }) };
  }
}

/** Restore these after the jobs, so that the orders find them. */
export function* orderRecords(file: State, shop: State, lots: DealtLots): Generator<OrderRecord> {
  const inShop = <T extends Readonly<{ part: Id | null }>>(choice: T): T => ({
    ...choice,
    part: choice.part && partId(choice.part, file, shop),
  });
  for (const record of file.products.values())
    yield {
      table: 'products',
      record,
      command: () => ({
        ...record,
        parts: record.parts.map(inShop),
        boughtParts: record.boughtParts.map(inShop),
        variants: record.variants.map((variant) => ({
          ...variant,
          boughtParts: variant.boughtParts?.map(inShop) ?? null,
        })),
        type: 'product.import',
      }),
    };
  const linesInShop = (lines: Order['lines']) =>
    lines.map((line) => ({
      ...inShop(line),
      ...(line.boughtParts && { boughtParts: line.boughtParts.map(inShop) }),
    }));
  for (const order of file.orders.values()) {
    const { acceptedQuote } = order;
    const record = {
      ...order,
      lines: linesInShop(order.lines),
      acceptedQuote: acceptedQuote && { ...acceptedQuote, lines: linesInShop(acceptedQuote.lines) },
      items: order.items.map(inShop),
    };
    const { items, shipments, returns } = order;
    const ledger = () => ({
      allocated: items.flatMap((owner, item) =>
        owner.allocated.length > 0 ? { item, parts: owner.allocated, lots: lots.get(owner) } : [],
      ),
      shipments: shipments.map(({ lines: _lines, items: _items, ...shipment }) => ({
        ...shipment,
        packaging: shipment.packaging.map(inShop),
      })),
      returns: returns.map(({ items: _items, ...returned }) => returned),
      shippedLines: shipments.flatMap(({ number, lines }) =>
        lines.map((line) => ({ ...line, number, boughtParts: line.boughtParts.map(inShop) })),
      ),
      movedParts: [...shipments, ...returns].flatMap(({ number, items: rows }) =>
        rows.map((row) => ({ ...inShop(row), number })),
      ),
    });
    yield {
      table: 'orders',
      record,
      command: (restored) => ({ ...orderCommand(record, file, restored), ...ledger() }),
    };
  }
}

function orderCommand(order: Order, file: State, shop: State): UnvalidatedCommand {
  // A job that was skipped may have left its id to another.
  const isRestored = (id: string) => {
    const exported = viewJob(file, file.jobs.get(id));
    const restored = viewJob(shop, shop.jobs.get(id));
    return (
      exported !== undefined && restored?.file === exported.file && restored.customer === exported.customer
    );
  };
  const items = order.items.map((item) => ({ ...item, jobs: item.jobs.filter(isRestored) }));
  return { ...order, items, type: 'order.import' };
}
