/** A Spoolman client's changes to filaments. */
import { editSchema, omitUndefined } from '../fields.ts';
import { createFilament, editFilament, retireFilament } from '../filaments/handlers.ts';
import { filamentFields, Product, USUAL_DIAMETER_UM } from '../filaments/schema.ts';
import { ById, command, edit, inUse, notFound } from '../handler.ts';
import type { Filament, Spool } from '../model.ts';
import { Count } from '../quantities.ts';
import type { CommandResult } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { type Id, inIdOrder } from '../text.ts';
import { ExtraEdit, withExtra } from './extra-fields.ts';
import { updateSpool } from './handlers.ts';
import { AnyDiameter, ColourDirection, ExternalId, Originals, type Vendor } from './schema.ts';

const FilamentUpdate = editSchema(filamentFields).omit({ maker: true }).extend({
  /** The vendor's Spoolman id, which decides the maker. */
  vendor: Count.nullable().optional(),
  diameterUm: AnyDiameter.optional(),
  externalId: ExternalId.optional(),
  colourDirection: ColourDirection.optional(),
  originals: Originals.optional(),
  extra: ExtraEdit.optional(),
});

export const findVendor = (draft: Draft, spoolmanId: number | null | undefined): Vendor | undefined =>
  [...draft.all('vendors')].find((vendor) => vendor.spoolmanId === spoolmanId);

/** A filament's article number, without the suffix that `saveAsDistinct` may have added. */
export const plainArticle = ({ id, article }: Pick<Filament, 'id' | 'article'>): string =>
  article.endsWith(`(${id})`) ? article.slice(0, -`(${id})`.length).trimEnd() : article;

/**
 * Spoolman allows identical filaments, but a shop never has two, or its exports could not be imported. So if
 * `save` is refused for that reason, it is repeated with the filament's id in the article number. Jobs are
 * never matched by that number.
 */
function saveAsDistinct(id: Id, article: string, save: (article: string) => CommandResult): CommandResult {
  const result = save(article);
  return result.ok || result.refusal.code !== 'duplicateProduct' ? result : save(`${article} (${id})`.trim());
}

export const addFilament = command(
  { permission: 'filament.manage' },
  FilamentUpdate.omit({ id: true }).required({ material: true, colour: true }),
  (draft, body, meta) => {
    const id = draft.newId('filaments');
    const { diameterUm = USUAL_DIAMETER_UM, ...fields } = body;
    const product = {
      ...Product.parse({ ...fields, maker: findVendor(draft, body.vendor)?.name }),
      diameterUm,
    };
    const created = saveAsDistinct(id, product.article, (article) =>
      createFilament.handle(draft, { ...product, id, article }, meta),
    );
    return created.ok ? updateFilament.handle(draft, { ...body, id }, meta) : created;
  },
);

const spoolsOf = (draft: Draft, filament: Id): Spool[] =>
  [...draft.all('spools')].filter((spool) => spool.filament === filament);

/**
 * Updates a filament. Unlike `filament.edit`, this can correct a known material, as long as no job has
 * reserved one of the spools.
 */
export const updateFilament = command(
  { permission: 'filament.manage' },
  FilamentUpdate,
  (draft, { vendor, externalId, colourDirection, originals, extra, material, ...fields }, meta) => {
    const { id, netMg } = fields;
    const filament = draft.get('filaments', id);
    if (filament === undefined) return notFound('filaments', id);
    const isOtherMaterial = material !== undefined && material !== filament.material;
    if (isOtherMaterial && spoolsOf(draft, id).some(({ reservedMg }) => reservedMg > 0))
      return inUse('filaments', id, 'jobs');
    edit(draft, 'filaments', id, {
      material,
      spoolman: {
        ...filament.spoolman,
        ...omitUndefined({ vendor, externalId, colourDirection }),
        originals: { ...filament.spoolman.originals, ...omitUndefined(originals ?? {}) },
        extra: withExtra(draft, 'filament', filament.spoolman.extra, extra),
      },
    });
    // As in Spoolman, a spool without a weight of its own has its filament's.
    if (netMg && filament.netMg === null)
      for (const spool of spoolsOf(draft, id).sort(inIdOrder))
        if (spool.spoolman.weightUnknown) updateSpool.handle(draft, { id: spool.id, totalMg: netMg }, meta);
    const maker = vendor === undefined ? undefined : (findVendor(draft, vendor)?.name ?? '');
    return saveAsDistinct(id, fields.article ?? plainArticle(filament), (article) =>
      editFilament.handle(draft, { ...fields, maker, article }, meta),
    );
  },
);

/**
 * Retires a filament. Unlike `filament.retire`, this is also refused while the filament has archived spools.
 */
export const deleteFilament = command({ permission: 'filament.manage' }, ById, (draft, { id }, meta) =>
  spoolsOf(draft, id).some(({ spoolman }) => !spoolman.deleted)
    ? inUse('filaments', id, 'spools')
    : retireFilament.handle(draft, { id }, meta),
);
