/**
 * Creates personalised parts. Each belongs to one item of one line, so parts printed for another line can
 * never count for it.
 */
import { newRecord } from '../fields.ts';
import { defaultPlate, libraryOf, mainMaterial } from '../parts/plates.ts';
import { type Part, partFields } from '../parts/schema.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';
import type { ChosenPart } from '../catalogue/configure.ts';
import { mayBeText } from '../catalogue/option-names.ts';
import { buyersTexts, type OrderedValue } from '../catalogue/option-schema.ts';
import { hasUnknownSku, type Order, type OrderItem, type OrderLine } from './schema.ts';
import type { Product } from '../catalogue/schema.ts';

type Origin = Pick<NonNullable<Part['personal']>, 'of' | 'position'>;

/**
 * Gives an item a new part without files. The part's name never has the buyer's text, because names appear in
 * notifications and on printers.
 */
export function withOwnPart(draft: Draft, item: OrderItem, { of, position }: Origin): OrderItem {
  const id = draft.newId('parts');
  const personal = { of, position, isRendered: false };
  draft.put(
    'parts',
    newRecord(partFields, { id, name: item.name, plates: [], personal, createdAt: draft.at }),
  );
  return { ...item, part: id, fileId: null, plateIndex: null };
}

/**
 * Whether a part of a product carries a buyer's text. If the product has a template, the text's option must name the
 * part. Otherwise, every text that the part was given counts.
 */
function carriesText(draft: Draft, { parts, options }: Product, { position, texts }: ChosenPart): boolean {
  const isNamed = (text: OrderedValue) =>
    options.some((option) => option.name === text.option && option.parts.includes(position));
  const hasTemplate = parts.some(({ part }) => draft.get('parts', part)?.template);
  return texts.some((text) => !hasTemplate || isNamed(text));
}

/** Gives a new item a part of its own, in the same material, if it has a template or carries the buyer's text. */
export function personalise(
  draft: Draft,
  item: OrderItem,
  product?: Product,
  chosen?: ChosenPart,
): OrderItem {
  const hasText = product && chosen && carriesText(draft, product, chosen);
  if (!hasText && !draft.get('parts', item.part)?.template) return item;
  const material = item.material ?? mainMaterial(defaultPlate(libraryOf(draft), item)?.filaments ?? []);
  // The product's name is preferred, since the part may be named after a sample, as in `Keychain Alex`.
  const name = product?.parts.length === 1 ? product.name : item.name;
  return withOwnPart(draft, { ...item, material, name }, { of: item.part, position: chosen?.position ?? 0 });
}

export type OwnItem = Readonly<{ item: OrderItem; part: Part }>;

/** The items of a line that have a personalised part. */
export const ownItems = (
  { parts }: Readonly<{ parts: Readonly<{ get: (id: Id) => Part | undefined }> }>,
  items: readonly OrderItem[],
  line: Pick<OrderLine, 'id'>,
): OwnItem[] =>
  items.flatMap((item) => {
    const part = item.line === line.id ? parts.get(item.part) : undefined;
    return part?.personal ? { item, part } : [];
  });

/** What the buyer typed for the line that has this part. */
export function textsFor({ lines, items }: Order, part: Id): string[] {
  const line = lines.find(({ id }) => items.some((item) => item.part === part && item.line === id));
  return line ? buyersTexts(line).map(({ value }) => value) : [];
}

/**
 * On a line without a product, marks the values that the buyer probably typed, judging by their options'
 * names.
 */
export const withLikelyTexts = (line: OrderLine): OrderLine =>
  hasUnknownSku(line)
    ? {
        ...line,
        values: line.values.map((value) => (mayBeText(value.option) ? { ...value, isText: true } : value)),
      }
    : line;
