/** Gives a line the file that a person has made for it. */
import type { z } from 'zod';
import { actorCan } from '../access/actor.ts';
import { isShared } from '../access/ownership.ts';
import { MaterialName } from '../filaments/schema.ts';
import { accept, ById, command, edit, forbidden, isResult, refuse } from '../handler.ts';
import { withoutSlice } from '../parts/handlers.ts';
import { canBeSame, libraryOf, lookUpPart, materialOf } from '../parts/plates.ts';
import { awaitsFile, choiceOf, fileIdsIn, type Part, type PartPlate, refOf } from '../parts/schema.ts';
import { Count, PlateIndex, PositiveMg } from '../quantities.ts';
import type { CommandResult, Meta } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { byPart } from '../state/keys.ts';
import { Id } from '../text.ts';
import { checkChoice } from '../catalogue/choices.ts';
import { activeOrder, isStarted } from './handlers.ts';
import { NO_PROGRESS, withLines } from './lines.ts';
import { type OwnItem, ownItems, withLikelyTexts, withOwnPart } from './own-parts.ts';
import { hasUnknownSku, type Order, type OrderItem, type OrderLine, shippedUnits } from './schema.ts';
import { supplyItem } from './supply.ts';

const Fill = ById.extend({
  line: Count.meta({ description: "The line's `id`." }),
  part: Id.optional().meta({
    description: 'For a line with several personalised parts. By default, the first that has no file.',
  }),
  fileId: Id.nullable().meta({
    description: 'A sliced file or a model. Null to start again, so that a template is used once more.',
  }),
  plateIndex: PlateIndex.nullish().meta({ description: 'Counted from 1. Needed if the file has several.' }),
  material: MaterialName.nullish().meta({ description: 'If neither the line nor the file states it.' }),
  weightMg: PositiveMg.nullish().meta({ description: 'For one print, if the file does not state it.' }),
});
type Fill = z.output<typeof Fill>;

/** An upload's part, and its plate unless it is a model. */
type Upload = Readonly<{ part: Part; entry: PartPlate | undefined }>;

/**
 * Deletes the part that an upload has got in the library, unless something has used it. Its file gets another name, since
 * that often has the buyer's text and would take it to printers and into notifications.
 */
function unlist(draft: Draft, { part }: Upload, stem: string): void {
  const isUsed = isShared(draft, part, null) || draft.find('jobs', byPart(part.id)).length > 0;
  const isUpload = part.plates.length + Number(part.model !== null) === 1 && !part.hasHistory;
  const isProfile = fileIdsIn(part).some((id) => draft.get('files', id)?.profile);
  if (part.personal || part.submittedBy !== null || isUsed || !isUpload || isProfile) return;
  if (draft.get('slicings', part.id)) draft.remove('slicings', part.id);
  draft.remove('parts', part.id);
  for (const id of fileIdsIn(part)) {
    const extension = /(?:\.gcode)?\.\w{1,6}$/.exec(draft.get('files', id)?.name ?? '')?.[0] ?? '';
    edit(draft, 'files', id, { name: stem.replace(/[/\\]/g, ' ') + extension });
  }
}

/** Unless the file says otherwise, the plate for one part is that part. */
function plateFor({ wanted }: OrderItem, entry: PartPlate, { weightMg }: Fill): PartPlate {
  const isWhole = wanted === 1 && entry.quantityFrom === 'guess';
  return {
    ...withoutSlice(entry),
    ...(isWhole && { quantity: 1, quantityFrom: 'person' }),
    weightMg: weightMg ?? entry.weightMg,
    replacedBy: null,
  };
}

/** Returns the order with a new item that has an empty part. What was printed from an earlier file no longer counts. */
function withNewItem(draft: Draft, order: Order, line: OrderLine, old: OwnItem | undefined): Order {
  const plain = { ...choiceOf({ ...line, part: '' }), name: line.name, line: line.id, perUnit: 1 };
  const item = withOwnPart(
    draft,
    { ...(old?.item ?? plain), ...NO_PROGRESS },
    old?.part.personal ?? { of: null, position: 0 },
  );
  // No line has the id 0.
  const items = order.items.map((existing) => (existing === old?.item ? { ...existing, line: 0 } : existing));
  const lines = order.lines.map((existing) =>
    existing === line && !old ? { ...withLikelyTexts(existing), byHand: true as const } : existing,
  );
  return { ...order, ...withLines([...items, item], lines) };
}

function findUpload(draft: Draft, { fileId, plateIndex }: Fill): Upload | CommandResult | null {
  if (fileId === null) return null;
  const { name = '', plates = [] } = draft.get('files', fileId) ?? {};
  if (plates.length > 1 && !plateIndex) return refuse({ code: 'severalPlates', params: { name } });
  const found = lookUpPart(draft, { fileId, plateIndex });
  return 'code' in found ? refuse(found) : found;
}

/** @param isPending whether its job needs approval, whoever sent the command */
export function fillLine(draft: Draft, body: Fill, meta: Meta, isPending = false): CommandResult {
  const given = activeOrder(draft, body.id);
  if (isResult(given)) return given;
  const line = given.lines.find(({ id }) => id === body.line);
  if (line === undefined) return refuse({ code: 'noSuchLine', params: { line: body.line } });
  const own = ownItems(libraryOf(draft), given.items, line).filter(
    ({ part }) => part.id === (body.part ?? part.id),
  );
  const old = own.find(({ part }) => awaitsFile(part)) ?? own[0];
  if (old === undefined && !(hasUnknownSku(line) && body.fileId !== null))
    return refuse({ code: 'notPersonalised', params: { name: line.name } });
  if (shippedUnits(given, line) > 0 && !awaitsFile(old?.part))
    return refuse({ code: 'lineShipped', params: { name: line.name } });
  const upload = findUpload(draft, body);
  if (upload && isResult(upload)) return upload;
  const isSame = old && body.fileId !== null && fileIdsIn(old.part).includes(body.fileId);
  const jobs = old?.item.jobs.flatMap((id) => draft.getLiveOrArchived('jobs', id) ?? []) ?? [];
  if (!isSame && isStarted(jobs) && !actorCan(draft, meta, 'jobs.manage')) return forbidden('jobs.manage');
  const ordered = old?.item.material ?? null;
  const stated = upload?.entry ? materialOf(libraryOf(draft), upload.entry) : null;
  if (ordered !== null && !canBeSame(stated, ordered))
    return refuse({ code: 'orderedIn', params: { name: line.name, material: ordered } });
  const material = ordered ?? stated ?? body.material ?? null;
  const choice = upload?.entry && { ...refOf(upload.entry), part: upload.part.id, material, colour: null };
  const refusal = choice && checkChoice(draft, choice, body.weightMg);
  if (refusal) return refuse(refusal);

  // A watched folder goes on after a refusal, so nothing is changed before here.
  if (upload) unlist(draft, upload, `${given.id}-${line.id}`);
  if (isSame) return accept(given.id);
  // A person may have sliced the line's model.
  const { plates = [] } = old?.part ?? {};
  // What a mixed plate has made of that model still counts.
  const isUnsliced =
    plates.length > 0 ? plates.every(({ member }) => member?.state === 'withdrawn') : jobs.length === 0;
  const isSlice = old && upload?.entry && isUnsliced;
  const keeps = old !== undefined && (awaitsFile(old.part) || Boolean(isSlice));
  const order = keeps ? given : withNewItem(draft, given, line, old);
  const position = keeps ? order.items.indexOf(old.item) : order.items.length - 1;
  const { toSlice: _, ...item } = order.items[position] as OrderItem;
  if (draft.get('slicings', item.part)) draft.remove('slicings', item.part);

  if (upload?.entry)
    edit(draft, 'parts', item.part, {
      plates: [...(keeps ? plates : []), plateFor(item, upload.entry, body)],
    });
  else if (upload) edit(draft, 'parts', item.part, { model: upload.part.model });
  if (isPending) edit(draft, 'parts', item.part, { unreviewed: true });
  draft.put('orders', order);
  const supplied = supplyItem(draft, order, { ...item, material }, meta, order.needsApproval);
  if (isResult(supplied)) return supplied;
  return edit(draft, 'orders', order.id, { items: order.items.with(position, supplied) });
}

export const fillOrder = command(
  {
    permission: 'jobs.submit',
    summary:
      'Give a personalised line, or one whose SKU is unknown, its own file. That replaces an earlier one, and leaves the library.',
  },
  Fill,
  (draft, body, meta) => fillLine(draft, body, meta),
);
