/** What an import has brought before is not brought again, so that whatever a person has removed stays removed. */
import { nameKey, valueKey } from '../../domain/catalogue/option-names.ts';
import type { OrderedValue } from '../../domain/catalogue/option-schema.ts';
import type { Product } from '../../domain/catalogue/schema.ts';
import { variantKey } from '../../domain/catalogue/variants.ts';
import { fnv1a } from '../../domain/state/fnv.ts';

export const checksumOf = (text: string): string => (fnv1a(text) >>> 0).toString(36);

export const optionMark = (name: string) => checksumOf(`option ${nameKey(name)}`);
export const valueMark = (value: OrderedValue) => checksumOf(`value ${variantKey([value])}`);
export const variantMark = (values: readonly OrderedValue[]) => checksumOf(`variant ${variantKey(values)}`);
export const skuMark = (sku: string) => checksumOf(`sku ${valueKey(sku)}`);
export const pictureMark = (address: string) => checksumOf(`picture ${address}`);
export const sharedPictureMark = (address: string) => checksumOf(`shared picture ${address}`);

/** The marks of all the listings that a product has come from, since two stores may offer the same colour. */
export const seenBy = (product: Product | undefined): ReadonlySet<string> =>
  new Set(product?.listings.flatMap(({ seen }) => seen.split(' ')));
