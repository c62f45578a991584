/** Command handlers for filaments. */
import type { Draft } from '../state/draft.ts';
import { createSchema, editSchema, newRecord } from '../fields.ts';
import { editableFilamentFields, filamentFields, MaterialName, NO_MATERIAL, type Product } from './schema.ts';
import type { Filament } from '../model.ts';
import { findIdentical, findProduct, missingTraits, type ProductDescription } from './products.ts';
import { productKey } from '../state/keys.ts';
import {
  accept,
  ById,
  command,
  duplicateId,
  edit,
  inUse,
  notFound,
  notRetired,
  refuse,
  retired,
} from '../handler.ts';
import { ensureVendor, newSpoolmanId } from './spoolman-ids.ts';
import { AnyWeight, StockCount } from '../quantities.ts';
import { NEW_FILAMENT } from '../spoolman/schema.ts';
import type { Id } from '../text.ts';

function filamentsNamed(draft: Draft, product: ProductDescription): readonly Filament[] {
  return [...draft.filamentsByProduct(productKey(product))].filter(({ retired }) => !retired);
}

function create(draft: Draft, id: Id, product: Product, at: number): Filament {
  if (product.maker !== '') ensureVendor(draft, product.maker, at);
  const spoolman = { ...NEW_FILAMENT, id: newSpoolmanId(draft, 'filaments', id) };
  const filament = newRecord(filamentFields, { ...product, id, spoolman, createdAt: at });
  draft.put('filaments', filament);
  return filament;
}

/**
 * Returns the filament that matches a description, with any missing details filled in from that description.
 * Creates one if none matches.
 */
export function findOrCreate(draft: Draft, product: Product, at: number): Filament {
  const existing = findProduct(filamentsNamed(draft, product), product);
  if (existing === undefined) return create(draft, draft.newId('filaments'), product, at);
  const completed = { ...existing, ...missingTraits(existing, product) };
  draft.put('filaments', completed);
  return completed;
}

export const createFilament = command(
  { permission: 'filament.manage', summary: 'Add a filament product.' },
  createSchema(filamentFields).extend({ anyway: AnyWeight }),
  (draft, { id, anyway: _, ...product }, { at }) => {
    if (id !== undefined && draft.get('filaments', id)) return duplicateId('filaments', id);
    // An explicit id creates a separate product, even if a more detailed one has the same name.
    const existing = (id === undefined ? findProduct : findIdentical)(
      filamentsNamed(draft, product),
      product,
    );
    if (existing) return refuse({ code: 'duplicateProduct', params: { id: existing.id } });
    return accept(create(draft, id ?? draft.newId('filaments'), product, at).id);
  },
);

export const editFilament = command(
  { permission: 'filament.manage', summary: 'Update a filament.' },
  editSchema(editableFilamentFields).extend({
    material: MaterialName.optional().meta({ description: `Only while the material is \`${NO_MATERIAL}\`.` }),
    anyway: AnyWeight,
  }),
  (draft, { id, anyway: _, ...fields }, { at }) => {
    const material = draft.get('filaments', id)?.material ?? NO_MATERIAL;
    if (material !== NO_MATERIAL && (fields.material ?? material) !== material)
      return refuse({ code: 'materialFixed', params: { material } });
    if (fields.maker) ensureVendor(draft, fields.maker, at);
    const result = edit(draft, 'filaments', id, fields);
    const edited = draft.get('filaments', id);
    if (edited === undefined || edited.retired) return result;
    const others = filamentsNamed(draft, edited).filter((other) => other.id !== id);
    const existing = findIdentical(others, edited);
    return existing === undefined
      ? result
      : refuse({ code: 'duplicateProduct', params: { id: existing.id } });
  },
);

export const markFilamentOrdered = command(
  {
    permission: 'filament.manage',
    summary: 'Say how many spools of a filament are on their way from the supplier.',
    sets: ['filaments.ordered'],
  },
  ById.extend({
    spools: StockCount.meta({ description: 'All ordered spools that have not arrived yet. 0 for none.' }),
  }),
  (draft, { id, spools }, { at }) =>
    edit(draft, 'filaments', id, { ordered: spools === 0 ? null : { spools, at } }),
);

export const retireFilament = command(
  {
    permission: 'filament.manage',
    summary: 'Retire a filament that has no active spools.',
    sets: ['filaments.retired'],
  },
  ById,
  (draft, { id }) => {
    const filament = draft.get('filaments', id);
    if (filament === undefined) return notFound('filaments', id);
    if (filament.retired) return retired('filaments', id);
    if (filament.spools > 0) return inUse('filaments', id, 'spools');
    draft.put('filaments', { ...filament, retired: true });
    return accept(id);
  },
);

export const restoreFilament = command(
  { permission: 'filament.manage', summary: 'Restore a retired filament.', sets: ['filaments.retired'] },
  ById,
  (draft, { id }) => {
    const filament = draft.get('filaments', id);
    if (filament === undefined) return notFound('filaments', id);
    if (!filament.retired) return notRetired('filaments', id);
    const existing = findIdentical(filamentsNamed(draft, filament), filament);
    if (existing) return refuse({ code: 'duplicateProduct', params: { id: existing.id } });
    draft.put('filaments', { ...filament, retired: false });
    return accept(id);
  },
);
