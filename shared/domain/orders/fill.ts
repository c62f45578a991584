/** Gives an order line the file that a person has made for it, such as a name tag with the buyer's text. */
import type { z } from 'zod';
import { actorCan } from '../access/actor.ts';
import { isUsedByOthers } from '../access/ownership.ts';
import { MaterialName } from '../filaments/schema.ts';
import { accept, ById, command, edit, forbidden, isResult, refuse } from '../handler.ts';
import { checkApproved, withoutSlice } from '../parts/handlers.ts';
import { canBeSameMaterial, libraryOf, lookUpPart, materialOf } from '../parts/plates.ts';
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
  material: MaterialName.nullish().meta({
    description: 'Needed if neither the line nor the file states the material.',
  }),
  weightMg: PositiveMg.nullish().meta({ description: 'For one print, if the file does not state it.' }),
});
type Fill = z.output<typeof Fill>;

/** The library part that an uploaded file belongs to, and its plate unless the file is a model. */
type Upload = Readonly<{ part: Part; entry: PartPlate | undefined }>;

/**
 * Deletes the library part that was created for an upload, unless something has used it. The file is renamed to `stem`,
 * since its name often has the buyer's text, which must not reach printers and notifications.
 */
function removeFromLibrary(draft: Draft, { part }: Upload, stem: string): void {
  const isUsed = isUsedByOthers(draft, part, null) || draft.find('jobs', byPart(part.id)).length > 0;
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

/**
 * The uploaded plate, for the item's part. If the item wants 1 part and the file does not say how many it makes, it
 * makes 1.
 */
function plateFor({ wanted }: OrderItem, entry: PartPlate, { weightMg }: Fill): PartPlate {
  const makesOne = wanted === 1 && entry.quantityFrom === 'guess';
  return {
    ...withoutSlice(entry),
    ...(makesOne && { quantity: 1, quantityFrom: 'person' }),
    weightMg: weightMg ?? entry.weightMg,
    replacedBy: null,
  };
}

/** Returns the order with a new item that has an empty part. What was printed from an earlier file no longer counts. */
function withNewItem(draft: Draft, order: Order, line: OrderLine, old: OwnItem | undefined): Order {
  const plainItem = { ...choiceOf({ ...line, part: '' }), name: line.name, line: line.id, perUnit: 1 };
  const item = withOwnPart(
    draft,
    { ...(old?.item ?? plainItem), ...NO_PROGRESS },
    old?.part.personal ?? { of: null, position: 0 },
  );
  // No line has the id 0, so the old item no longer wants anything.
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

/**
 * Gives a line its file and queues its parts. With `fileId` null, the line waits for a new file.
 * @param isPending whether the line's job needs approval, whoever sent the command
 */
export function fillLine(draft: Draft, body: Fill, meta: Meta, isPending = false): CommandResult {
  const stored = activeOrder(draft, body.id);
  if (isResult(stored)) return stored;
  const line = stored.lines.find(({ id }) => id === body.line);
  if (line === undefined) return refuse({ code: 'noSuchLine', params: { line: body.line } });
  const personalised = ownItems(libraryOf(draft), stored.items, line).filter(
    ({ part }) => part.id === (body.part ?? part.id),
  );
  const old = personalised.find(({ part }) => awaitsFile(part)) ?? personalised[0];
  if (old === undefined && !(hasUnknownSku(line) && body.fileId !== null))
    return refuse({ code: 'notPersonalised', params: { name: line.name } });
  if (shippedUnits(stored, line) > 0 && !awaitsFile(old?.part))
    return refuse({ code: 'lineShipped', params: { name: line.name } });
  const upload = findUpload(draft, body);
  if (upload && isResult(upload)) return upload;
  const isSameFile = old && body.fileId !== null && fileIdsIn(old.part).includes(body.fileId);
  const unapproved = upload && !isSameFile && checkApproved(upload.part, upload.entry);
  if (unapproved) return unapproved;
  const jobs = old?.item.jobs.flatMap((id) => draft.getLiveOrArchived('jobs', id) ?? []) ?? [];
  if (!isSameFile && isStarted(jobs) && !actorCan(draft, meta, 'jobs.manage'))
    return forbidden('jobs.manage');
  const orderedMaterial = old?.item.material ?? null;
  const fileMaterial = upload?.entry ? materialOf(libraryOf(draft), upload.entry) : null;
  if (orderedMaterial !== null && !canBeSameMaterial(fileMaterial, orderedMaterial))
    return refuse({ code: 'orderedIn', params: { name: line.name, material: orderedMaterial } });
  const material = orderedMaterial ?? fileMaterial ?? body.material ?? null;
  const choice = upload?.entry && { ...refOf(upload.entry), part: upload.part.id, material, colour: null };
  const refusal = choice && checkChoice(draft, choice, body.weightMg);
  if (refusal) return refuse(refusal);

  // A watched folder carries on after a refusal without discarding the draft, so nothing may change before this point.
  if (upload) removeFromLibrary(draft, upload, `${stored.id}-${line.id}`);
  if (isSameFile) return accept(stored.id);
  // The first plate that a line gets is assumed to be a slice of its model, so the item keeps its part.
  const { plates = [] } = old?.part ?? {};
  // The item also keeps a part whose only plates were mixed and have been withdrawn. The parts that they made
  // still count.
  const isUnsliced =
    plates.length > 0 ? plates.every(({ member }) => member?.state === 'withdrawn') : jobs.length === 0;
  const isSlice = old && upload?.entry && isUnsliced;
  const keepsItem = old !== undefined && (awaitsFile(old.part) || Boolean(isSlice));
  const order = keepsItem ? stored : withNewItem(draft, stored, line, old);
  const position = keepsItem ? order.items.indexOf(old.item) : order.items.length - 1;
  const { toSlice: _, ...item } = order.items[position] as OrderItem;
  if (draft.get('slicings', item.part)) draft.remove('slicings', item.part);

  if (upload?.entry)
    edit(draft, 'parts', item.part, {
      plates: [...(keepsItem ? plates : []), plateFor(item, upload.entry, body)],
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
      'Give a personalised line, or one whose SKU is unknown, its own file. The file replaces any earlier one, and is no longer listed in the library unless other work uses it.',
  },
  Fill,
  (draft, body, meta) => fillLine(draft, body, meta),
);
