/** Hands listings to their dialog. Its state is stored as JSON, which thousands of variants would swamp. */
import type { Listing } from '#shared/contract/listings.ts';
import { type OpenDialog, openDialog } from '../../../store/ui-store.ts';

const handed = new WeakMap<OpenDialog, readonly Listing[]>();

export function openListings(listings: readonly Listing[]): void {
  const dialog: OpenDialog = { form: 'product.listings' };
  handed.set(dialog, listings);
  openDialog(dialog);
}

export const listingsOf = (dialog: OpenDialog | null): readonly Listing[] | undefined =>
  dialog ? handed.get(dialog) : undefined;
