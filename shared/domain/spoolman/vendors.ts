/** Spoolman's vendors. A command names one by Spoolman's id, and does nothing if it is gone. */
import { z } from 'zod';
import { editSchema, omitUndefined } from '../fields.ts';
import { accept, command } from '../handler.ts';
import { Count } from '../quantities.ts';
import type { CommandResult, Meta } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { byId, type Id, sameText } from '../text.ts';
import { ExtraEdit, withExtra } from './extra-fields.ts';
import { findVendor, updateFilament } from './filaments.ts';
import { createVendor, vendorKey, vendorOf } from '../filaments/spoolman-ids.ts';
import { type Vendor, vendorFields } from './schema.ts';

const ByVendor = z.object({ vendor: Count });
const VendorUpdate = editSchema(vendorFields).omit({ id: true }).extend({ extra: ExtraEdit.optional() });

export const addVendor = command(
  { permission: 'filament.manage' },
  VendorUpdate.required({ name: true }),
  (draft, body, meta) =>
    updateVendor.handle(draft, { ...body, vendor: createVendor(draft, body.name, meta.at).spoolmanId }, meta),
);

/** Updates a vendor. A new name also applies to its filaments. */
export const updateVendor = command(
  { permission: 'filament.manage' },
  VendorUpdate.extend(ByVendor.shape),
  (draft, { vendor, extra, ...fields }, meta) => {
    const old = findVendor(draft, vendor);
    if (old === undefined) return accept('');
    const updated = { ...old, ...omitUndefined(fields), extra: withExtra(draft, 'vendor', old.extra, extra) };
    const filaments = updated.name === old.name ? [] : filamentsOf(draft, old);
    if (!sameText(updated.name, old.name)) {
      remove(draft, old);
      updated.id = vendorKey(draft, updated);
    }
    draft.put('vendors', updated);
    return assignVendor(draft, filaments, vendor, meta) ?? accept(updated.id);
  },
);

/** Deletes a vendor, which leaves its filaments without a maker. */
export const deleteVendor = command(
  { permission: 'filament.manage' },
  ByVendor,
  (draft, { vendor }, meta) => {
    const old = findVendor(draft, vendor);
    if (old === undefined) return accept('');
    const filaments = filamentsOf(draft, old);
    remove(draft, old);
    return assignVendor(draft, filaments, null, meta) ?? accept(old.id);
  },
);

/** Removes a vendor. The oldest other vendor with the same name takes over its key. */
function remove(draft: Draft, { id, name }: Vendor): void {
  draft.remove('vendors', id);
  const [next] = [...draft.all('vendors')]
    .filter((other) => sameText(other.name, name))
    .sort((a, b) => a.spoolmanId - b.spoolmanId);
  if (next === undefined || vendorKey(draft, next) !== id) return;
  draft.remove('vendors', next.id);
  draft.put('vendors', { ...next, id });
}

const filamentsOf = (draft: Draft, { id }: Vendor): Id[] =>
  [...draft.all('filaments')]
    .filter((filament) => vendorOf(filament, (key) => draft.get('vendors', key))?.id === id)
    .map((filament) => filament.id)
    .sort(byId);

/** Returns the first refusal, or null. */
function assignVendor(
  draft: Draft,
  filaments: readonly Id[],
  vendor: number | null,
  meta: Meta,
): CommandResult | null {
  for (const id of filaments) {
    const result = updateFilament.handle(draft, { id, vendor }, meta);
    if (!result.ok) return result;
  }
  return null;
}
