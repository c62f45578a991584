/** One atomic command for each write of the Spoolman-compatible API. They build on our own commands and their rules. */
import { z } from 'zod';
import { printerOfToken } from '../access/jobs.ts';
import { editSchema, omitUndefined } from '../fields.ts';
import { createFilament, editFilament } from '../filaments/handlers.ts';
import { filamentFields, Product } from '../filaments/schema.ts';
import { accept, command, edit, inUse, NO_PARAMS, notFound, refuse, retired } from '../handler.ts';
import { lowerCase } from '../letter-case.ts';
import type { Spool } from '../model.ts';
import { isConnected } from '../printers/connected.ts';
import { MAX_MG, Mg, Timestamp } from '../quantities.ts';
import type { CommandResult, Meta } from '../results.ts';
import { createSpool, moveSpool, restoreSpool, retireSpool } from '../spools/handlers.ts';
import { balanceOf, spoolFields } from '../spools/schema.ts';
import { recordWeighedUsage } from '../spools/weighing.ts';
import type { Draft } from '../state/draft.ts';
import { byId, Id, sameText } from '../text.ts';
import { ExtraEdit, withExtra } from './extra-fields.ts';
import { ensureVendor } from './ids.ts';
import { ColourDirection, ExternalId, vendorFields } from './schema.ts';

const ByMaker = z.object({ maker: vendorFields.name.schema });

/** Creates or changes the vendor called `maker`. A new name also applies to its filaments. */
export const saveVendor = command(
  { permission: 'filament.manage' },
  editSchema(vendorFields)
    .omit({ id: true })
    .extend({ ...ByMaker.shape, extra: ExtraEdit.optional() }),
  (draft, { maker, extra, ...fields }, meta) => {
    if (printerOfToken(draft, meta) !== null && !draft.isTaken('vendors', lowerCase(maker)))
      return refuse({ code: 'printerToken', params: NO_PARAMS });
    const old = ensureVendor(draft, maker, meta.at);
    const { name = old.name } = fields;
    const id = lowerCase(name);
    if (id !== old.id && draft.isTaken('vendors', id))
      return refuse({ code: 'duplicateName', params: { name } });
    draft.remove('vendors', old.id);
    draft.put('vendors', {
      ...old,
      ...omitUndefined(fields),
      id,
      extra: withExtra(draft, 'vendor', old.extra, extra),
    });
    return (name === old.name ? null : replaceMaker(draft, maker, name, meta)) ?? accept(id);
  },
);

/** Leaves its filaments without a maker. */
export const deleteVendor = command({ permission: 'filament.manage' }, ByMaker, (draft, { maker }, meta) => {
  const id = lowerCase(maker);
  if (draft.isTaken('vendors', id)) draft.remove('vendors', id);
  return replaceMaker(draft, maker, '', meta) ?? accept(id);
});

function replaceMaker(draft: Draft, old: string, maker: string, meta: Meta): CommandResult | null {
  const filaments = [...draft.all('filaments')].filter((filament) => sameText(filament.maker, old));
  for (const id of filaments.map((filament) => filament.id).sort(byId)) {
    const result = editFilament.handle(draft, { id, maker }, meta);
    if (!result.ok) return result;
  }
  return null;
}

const FilamentUpdate = editSchema(filamentFields).extend({
  externalId: ExternalId.optional(),
  colourDirection: ColourDirection.optional(),
  extra: ExtraEdit.optional(),
});

/** Returns an identical filament instead, if there is one. */
export const addFilament = command(
  { permission: 'filament.manage' },
  FilamentUpdate.omit({ id: true }).required({ material: true, colour: true }),
  (draft, body, meta) => {
    const id = draft.newId('filaments');
    const created = createFilament.handle(draft, { ...Product.parse(body), id }, meta);
    if (created.ok) return updateFilament.handle(draft, { ...body, id }, meta);
    return created.refusal.code === 'duplicateProduct' ? accept(created.refusal.params.id) : created;
  },
);

/** Unlike `filament.edit`, it can correct the material, as long as no job has reserved one of the spools. */
export const updateFilament = command(
  { permission: 'filament.manage' },
  FilamentUpdate,
  (draft, { externalId, colourDirection, extra, material, ...fields }, meta) => {
    const { id } = fields;
    const filament = draft.get('filaments', id);
    if (filament === undefined) return notFound('filaments', id);
    const isReserved = (spool: Spool) => spool.filament === id && spool.reservedMg > 0;
    if (isChange(material, filament.material) && [...draft.all('spools')].some(isReserved))
      return inUse('filaments', id, 'jobs');
    edit(draft, 'filaments', id, {
      material,
      spoolman: {
        ...filament.spoolman,
        ...omitUndefined({ externalId, colourDirection }),
        extra: withExtra(draft, 'filament', filament.spoolman.extra, extra),
      },
    });
    return editFilament.handle(draft, fields, meta);
  },
);

const isChange = <T>(value: T | undefined, current: T): value is T =>
  value !== undefined && value !== current;

const SpoolUpdate = editSchema(spoolFields).extend({
  filament: Id.optional(),
  /** An alternative to `remainingMg`. It may exceed the total. */
  usedMg: Mg.optional(),
  lastUsedAt: Timestamp.nullable().optional(),
  archived: z.boolean().optional(),
  deleted: z.literal(true).optional(),
  extra: ExtraEdit.optional(),
});

/** Spoolman allows spools of unknown weight, but our stock needs one. */
const USUAL_TOTAL_MG = 1_000_000;

export const addSpool = command(
  { permission: 'filament.manage' },
  SpoolUpdate.omit({ id: true }).required({ filament: true }),
  (draft, body, meta) => {
    const totalMg = body.totalMg ?? draft.get('filaments', body.filament)?.netMg ?? USUAL_TOTAL_MG;
    const full = createSpool.schema.parse({ filament: { id: body.filament }, totalMg, remainingMg: totalMg });
    const created = createSpool.handle(draft, full, meta);
    return created.ok ? updateSpool.handle(draft, { ...body, id: created.id }, meta) : created;
  },
);

export const updateSpool = command({ permission: 'filament.manage' }, SpoolUpdate, (draft, body, meta) => {
  const {
    id,
    filament,
    location,
    remainingMg,
    usedMg,
    lastUsedAt,
    deleted,
    archived = deleted,
    extra,
    ...fields
  } = body;
  const spool = draft.get('spools', id);
  if (spool === undefined) return notFound('spools', id);
  // As in Spoolman, a new total keeps the used weight.
  const balanceMg =
    remainingMg ?? (fields.totalMg ?? spool.totalMg) - (usedMg ?? spool.totalMg - balanceOf(spool));
  const holder = draft.get('printers', spool.printer ?? '');
  // Happy Hare calls each gate a location. That must neither fail nor unload the spool.
  const isLabel = location !== undefined && isConnected(holder) && printerOfToken(draft, meta) !== null;
  const lostMg = setBalance(draft, spool, balanceMg, {
    lastUsedAt,
    deleted,
    location: isLabel ? { printer: holder.id, name: location } : undefined,
    extra: withExtra(draft, 'spool', spool.spoolman.extra, extra),
  });
  if (lostMg !== 0) recordWeighedUsage(draft, id, lostMg, meta.at);
  let result = edit(draft, 'spools', id, fields);
  if (isChange(filament, spool.filament)) result = changeFilament(draft, spool, filament);
  if (result.ok && location !== undefined && !isLabel)
    result = spool.retired
      ? edit(draft, 'spools', id, { location })
      : moveSpool.handle(draft, { id, location, printer: null, slot: null }, meta);
  if (result.ok && isChange(archived, spool.retired))
    result = (archived ? retireSpool : restoreSpool).handle(draft, { id }, meta);
  return result;
});

function changeFilament(draft: Draft, spool: Spool, filament: Id): CommandResult {
  const [from, to] = [draft.get('filaments', spool.filament), draft.get('filaments', filament)];
  if (from === undefined || to === undefined) return notFound('filaments', filament);
  if (to.retired) return retired('filaments', filament);
  if (spool.reservedMg > 0) return inUse('spools', spool.id, 'jobs');
  if (!spool.retired) {
    edit(draft, 'filaments', from.id, { spools: from.spools - 1 });
    edit(draft, 'filaments', to.id, { spools: to.spools + 1 });
  }
  return edit(draft, 'spools', spool.id, { filament });
}

/** Returns the weight that the spool lost. */
export function setBalance(
  draft: Draft,
  spool: Spool,
  mg: number,
  extras: Partial<Spool['spoolman']>,
): number {
  const clamp = (value: number) => Math.min(MAX_MG, Math.max(0, value));
  const remainingMg = clamp(mg);
  edit(draft, 'spools', spool.id, {
    remainingMg,
    spoolman: { ...spool.spoolman, ...omitUndefined(extras), overdrawnMg: clamp(-mg) },
  });
  return spool.remainingMg - remainingMg;
}
