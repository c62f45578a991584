/** Command handlers for filaments. */
import type { Draft } from '../state/draft.ts';
import { createSchema, editSchema, newRecord } from '../fields.ts';
import { editableFilamentFields, filamentFields, type Product } from './schema.ts';
import type { Filament } from '../model.ts';
import { productKey } from './products.ts';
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
import type { Id } from '../text.ts';

/** Finds the active filament with the same maker, material and colour. */
function findActiveProduct(
  draft: Draft,
  product: Pick<Product, 'maker' | 'material' | 'colour'>,
): Filament | undefined {
  for (const filament of draft.filamentsByProduct(productKey(product)))
    if (!filament.retired) return filament;
  return undefined;
}

function create(draft: Draft, id: Id, product: Product, at: number): Filament {
  const filament = newRecord(filamentFields, { ...product, id, createdAt: at });
  draft.put('filaments', filament);
  return filament;
}

export function findOrCreate(draft: Draft, product: Product, at: number): Filament {
  return findActiveProduct(draft, product) ?? create(draft, draft.newId('filaments'), product, at);
}

export const createFilament = command(createSchema(filamentFields), (draft, { id, ...product }, { at }) => {
  if (id !== undefined && draft.get('filaments', id)) return duplicateId('filaments', id);
  const existing = findActiveProduct(draft, product);
  if (existing) return refuse({ code: 'duplicateProduct', params: { id: existing.id } });
  return accept(create(draft, id ?? draft.newId('filaments'), product, at).id);
});

export const editFilament = command(editSchema(editableFilamentFields), (draft, { id, ...fields }) => {
  const filament = draft.get('filaments', id);
  if (filament === undefined) return notFound('filaments', id);
  const { maker = filament.maker, colour = filament.colour } = fields;
  const existing = filament.retired ? undefined : findActiveProduct(draft, { ...filament, maker, colour });
  if (existing !== undefined && existing.id !== id)
    return refuse({ code: 'duplicateProduct', params: { id: existing.id } });
  return edit(draft, 'filaments', id, fields);
});

export const retireFilament = command(ById, (draft, { id }) => {
  const filament = draft.get('filaments', id);
  if (filament === undefined) return notFound('filaments', id);
  if (filament.retired) return retired('filaments', id);
  if (filament.spools > 0) return inUse('filaments', id, 'spools');
  draft.put('filaments', { ...filament, retired: true });
  return accept(id);
});

export const restoreFilament = command(ById, (draft, { id }) => {
  const filament = draft.get('filaments', id);
  if (filament === undefined) return notFound('filaments', id);
  if (!filament.retired) return notRetired('filaments', id);
  const existing = findActiveProduct(draft, filament);
  if (existing) return refuse({ code: 'duplicateProduct', params: { id: existing.id } });
  draft.put('filaments', { ...filament, retired: false });
  return accept(id);
});
