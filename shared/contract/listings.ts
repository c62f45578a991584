/** What a store offers, as its connector or its export of products gives it. */
import type { OrderedValue } from '../domain/catalogue/option-schema.ts';
import type { Translator } from '../i18n/translator.ts';

export type ListingVariant = Readonly<{
  /** Without the options for which it stands for any value. */
  values: readonly OrderedValue[];
  sku: string | null;
  priceCents: number | null;
}>;

export type Listing = Readonly<{
  /** Such as `shopify:wall-hook`. It is the same in a store's file and from its connector. */
  key: string;
  title: string;
  /** `notPhysical` is a download or a gift card. `noProductRow` is variants whose product a file lacks. */
  status: 'active' | 'draft' | 'notPhysical' | 'noProductRow';
  /** Those that mean the whole listing. Etsy gives its variants' too, without saying which is whose. */
  skus: readonly string[];
  priceCents: number | null;
  /** Of its prices, if the store says. */
  currency: string | null;
  options: readonly Readonly<{ name: string; values: readonly string[] }>[];
  variants: readonly ListingVariant[];
  /** The address of its first picture, if its key is only its title. The address stays when the title changes. */
  picture?: string | undefined;
  /** Whether another listing starts with the same picture, as a copy does. */
  sharesPicture?: boolean;
  /** Where it starts in a file. */
  line?: number;
}>;

/** Why a listing is left out. A person may add a draft all the same, and one of two listings that share a SKU. */
export type ListingProblem = Readonly<
  | { code: 'draft' | 'notPhysical' | 'noProductRow' | 'tooLarge' | 'retired' }
  | { code: 'sharedSku' | 'takenSku'; sku: string; name: string }
>;

export const formatListingProblem = ({ t }: Translator, problem: ListingProblem): string =>
  'sku' in problem
    ? t(`listings.problems.${problem.code}`, { sku: problem.sku, name: problem.name })
    : t(`listings.problems.${problem.code}`);
