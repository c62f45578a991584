/** A personalised line has a SKU that no other line has, so it waits for a person and never prints the plain product. */
import { MAX_SKU } from './schema.ts';

/** @param tag letters and digits that differ from line to line */
export function personalisedSku(sku: string, tag: string): string {
  const suffix = ` [personalised ${tag}]`;
  return sku.slice(0, MAX_SKU - suffix.length).toWellFormed() + suffix;
}

export const isPersonalisedSku = (sku: string): boolean => / \[personalised \w+\]$/.test(sku);
