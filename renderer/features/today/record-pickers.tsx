/** The pickers for products and parts. */
import { findPart, type Library, platesOf } from '#shared/domain/parts/plates.ts';
import type { Product, Shop } from '#shared/domain/model.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { distinct } from '#shared/lib/arrays.ts';
import type { PickerOption } from '../../components/forms/picker-rows.ts';
import { byName } from '../../lib/collections.ts';
import { whyNoPlates } from '../files/parts.ts';
import { PartThumbnail } from '../files/thumbnail.tsx';
import { rowOf } from '../files/selectors.ts';

/** The ids of the products that are not retired, by name. */
export const productsOnSale = (products: Shop['products']): string[] =>
  [...products.values()]
    .filter(({ retired }) => !retired)
    .sort(byName)
    .map(({ id }) => id);

export const productOption = ({ id, name, sku, aliases, colours, parts }: Product): PickerOption => ({
  value: id,
  title: name,
  detail: joinFacts(sku, colours.join(', ')),
  icon: <PartThumbnail part={parts[0]?.part} />,
  terms: aliases.join(' '),
});

/** The ids of the parts that have a plate to print or a model, the newest first. */
export const printableParts = (shop: Pick<Shop, 'parts' | 'files'>): string[] =>
  [...shop.parts.values()]
    .filter(
      (part) =>
        part.personal === null &&
        (part.model !== null || part.template !== null || platesOf(shop, part).length > 0),
    )
    .sort((a, b) => b.createdAt - a.createdAt)
    .map(({ id }) => id);

/** A part's picture, name and printer models. A search also finds it by its files' names and tags. */
export function partOption({ t, modelName }: Translator, library: Library, id: string): PickerOption {
  const part = findPart(library, id);
  const files = platesOf(library, part).map(({ file }) => file);
  return {
    value: id,
    title: part?.name ?? t('jobFiles.deleted'),
    detail: joinFacts(
      files.length === 0 && part?.model && t(whyNoPlates(part)),
      part?.template && t('personalised.template.title'),
      ...distinct(files.map(({ printerModel }) => printerModel && modelName(printerModel))),
    ),
    icon: <PartThumbnail part={id} />,
    terms: (part ? rowOf(library, part).files : []).flatMap(({ name, tags }) => [name, ...tags]).join(' '),
  };
}
