/** A product that is personalised by hand lists samples of its parts. A template would turn them into plain parts. */
import { distinct } from '../../lib/arrays.ts';
import type { Draft } from '../state/draft.ts';
import { withMovedParts } from './option-parts.ts';
import type { Product } from './schema.ts';

const templatesIn = (draft: Draft, { parts }: Product) =>
  parts.flatMap(({ part }, position) => (draft.get('parts', part)?.template ? position : []));

/** Etsy's personalisation needs no option, so only an order may show that a product has it. */
const isByHand = (draft: Draft, { parts, options }: Product) =>
  options.some(({ kind }) => kind === 'text') ||
  [...draft.all('parts'), ...draft.all('archivedParts')].some(({ personal }) =>
    parts.some(({ part }) => part === personal?.of),
  );

/** A product's first template replaces its only sample. With several, nothing says which, so they stay personalised. */
export function withoutSamples(draft: Draft, old: Product, product: Product): Product {
  const templates = templatesIn(draft, product);
  const [template] = templates;
  if (template === undefined || templatesIn(draft, old).length > 0 || !isByHand(draft, old)) return product;
  // A text that names its parts goes on being for them.
  const isNamed = old.options.some(({ kind, parts }) => kind === 'text' && parts.length > 0);
  const samples = product.parts.flatMap(({ part }, position) =>
    old.parts.some((entry) => entry.part === part) ? position : [],
  );
  const [sample] = samples;
  if (sample === undefined) return product;
  if (old.parts.length === 1) {
    const positions = product.parts
      .map((_, position) => (position === sample ? template : position))
      .map((position) => position - Number(position > sample));
    const options = withMovedParts(product.options, positions);
    return { ...product, parts: product.parts.toSpliced(sample, 1), options };
  }
  // Whoever has removed a sample has said which one the template replaces.
  if (isNamed || samples.length < old.parts.length) return product;
  const parts = distinct([...samples, ...templates]);
  const options = product.options.map((option) =>
    option.kind === 'text' && option.parts.length === 0 ? { ...option, parts } : option,
  );
  return { ...product, options };
}
