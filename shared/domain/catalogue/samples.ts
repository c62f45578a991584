/**
 * A product that is personalised by hand lists samples of its parts, such as a keychain that says "Alex". Once it has a
 * template, those samples must not be printed as plain parts.
 */
import { distinct } from '../../lib/arrays.ts';
import type { Draft } from '../state/draft.ts';
import { withMovedParts } from './option-parts.ts';
import type { Product } from './schema.ts';

const templatesIn = (draft: Draft, { parts }: Product) =>
  parts.flatMap(({ part }, position) => (draft.get('parts', part)?.template ? position : []));

/**
 * Whether the product is personalised by hand. Etsy's personalisation needs no option, so an order may be the only sign
 * of it.
 */
const isByHand = (draft: Draft, { parts, options }: Product) =>
  options.some(({ kind }) => kind === 'text') ||
  [...draft.all('parts'), ...draft.all('archivedParts')].some(({ personal }) =>
    parts.some(({ part }) => part === personal?.of),
  );

/**
 * When a product gets its first template, the template replaces its only sample. With several samples,
 * nothing says which one it replaces, so they all stay, and all stay personalised.
 */
export function withoutSamples(draft: Draft, old: Product, product: Product): Product {
  const templates = templatesIn(draft, product);
  const [template] = templates;
  if (template === undefined || templatesIn(draft, old).length > 0 || !isByHand(draft, old)) return product;
  // If a text option names its parts, those parts stay personalised without any change.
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
  // If a person has removed a sample in this edit, that is the one that the template replaces.
  if (isNamed || samples.length < old.parts.length) return product;
  const parts = distinct([...samples, ...templates]);
  const options = product.options.map((option) =>
    option.kind === 'text' && option.parts.length === 0 ? { ...option, parts } : option,
  );
  return { ...product, options };
}
