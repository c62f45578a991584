/** A Spoolman client's changes to spools. They build on our own commands and their rules. */
import { z } from 'zod';
import { clamp } from '../../lib/numbers.ts';
import { printerOfToken } from '../access/actor.ts';
import { editSchema, omitFields, omitUndefined } from '../fields.ts';
import { command, edit, inUse, notFound, retired } from '../handler.ts';
import type { Spool } from '../model.ts';
import { isConnected } from '../machines/connected.ts';
import { MAX_MG, Mg, Timestamp } from '../quantities.ts';
import type { CommandResult } from '../results.ts';
import { createSpool, moveSpool, restoreSpool, retireSpool } from '../spools/handlers.ts';
import { balanceOf, spoolFields } from '../spools/schema.ts';
import { addUse } from '../journal/rows.ts';
import { recordWeighing } from '../prints/weighing.ts';
import type { Draft } from '../state/draft.ts';
import { Id } from '../text.ts';
import { ExtraEdit, withExtra } from './extra-fields.ts';
import { NG_PER_MG, Originals } from './schema.ts';

const isChange = <T>(value: T | undefined, current: T): value is T =>
  value !== undefined && value !== current;

const SpoolUpdate = editSchema(omitFields(spoolFields, 'tag')).extend({
  filament: Id.optional(),
  /** The weight used, as an alternative to `remainingMg`. It may exceed the total. */
  usedMg: Mg.optional(),
  /** The weight comes from a scale, so it counts even if it is unchanged. */
  measured: z.literal(true).optional(),
  lastUsedAt: Timestamp.nullable().optional(),
  archived: z.boolean().optional(),
  deleted: z.literal(true).optional(),
  originals: Originals.optional(),
  extra: ExtraEdit.optional(),
});

/** The placeholder for the total of a spool of unknown weight. Such a spool adds nothing to the stock. */
const USUAL_TOTAL_MG = 1_000_000;

export const addSpool = command(
  { permission: 'filament.manage' },
  SpoolUpdate.omit({ id: true }).required({ filament: true }),
  (draft, body, meta) => {
    const knownMg = body.totalMg ?? draft.get('filaments', body.filament)?.netMg ?? null;
    const weights = { totalMg: knownMg ?? USUAL_TOTAL_MG, remainingMg: knownMg ?? 0 };
    const created = createSpool.handle(
      draft,
      createSpool.schema.parse({ filament: { id: body.filament }, ...weights }),
      meta,
    );
    const spool = created.ok ? draft.get('spools', created.id) : undefined;
    if (spool !== undefined && knownMg === null)
      edit(draft, 'spools', spool.id, { spoolman: { ...spool.spoolman, weightUnknown: true } });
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
    measured,
    lastUsedAt,
    deleted,
    archived = deleted,
    originals,
    extra,
    ...fields
  } = body;
  const spool = draft.get('spools', id);
  if (spool === undefined) return notFound('spools', id);
  const inheritedMg = spool.spoolman.weightUnknown ? draft.get('filaments', filament)?.netMg : null;
  const totalMg = fields.totalMg ?? inheritedMg ?? undefined;
  const weightUnknown = spool.spoolman.weightUnknown && totalMg === undefined && remainingMg === undefined;
  // As in Spoolman, a new total keeps the used weight.
  const balanceMg = remainingMg ?? (totalMg ?? fullOf(spool)) - (usedMg ?? fullOf(spool) - balanceOf(spool));
  const loadedIn = draft.get('printers', spool.printer);
  const sender = printerOfToken(draft, meta);
  // Happy Hare, a filament changer's software, reports each of its gates as a location. Such a location is
  // only stored as a label, and does not unload the spool.
  const isLabel =
    location !== undefined &&
    loadedIn !== undefined &&
    sender !== null &&
    (loadedIn.id === sender || isConnected(loadedIn));
  const extras = omitUndefined({
    lastUsedAt,
    deleted,
    weightUnknown,
    remainderNg: (remainingMg ?? usedMg) === undefined ? undefined : 0,
    location: isLabel ? { printer: loadedIn.id, name: location } : undefined,
    originals: { ...spool.spoolman.originals, ...omitUndefined(originals ?? {}) },
    extra: withExtra(draft, 'spool', spool.spoolman.extra, extra),
  });
  edit(draft, 'spools', id, { spoolman: { ...spool.spoolman, ...extras } });
  const mg = clamp(balanceMg, -MAX_MG, weightUnknown ? 0 : MAX_MG);
  // Only a changed weight of an existing spool counts as a weighing. An edit form sends the weight back
  // unchanged, and a new spool's weight says nothing about earlier prints.
  const isNewWeight =
    (remainingMg ?? usedMg) !== undefined &&
    mg !== balanceOf(spool) &&
    draft.original('spools', id) !== undefined;
  if (!weightUnknown && (measured || isNewWeight)) recordWeighing(draft, id, mg);
  else addUse(draft, id, balanceOf(spool) - mg);
  let result = edit(draft, 'spools', id, { ...fields, totalMg });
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
  const from = draft.get('filaments', spool.filament);
  const to = draft.get('filaments', filament);
  if (from === undefined || to === undefined) return notFound('filaments', filament);
  if (to.retired) return retired('filaments', filament);
  if (spool.reservedMg > 0) return inUse('spools', spool.id, 'jobs');
  if (!spool.retired) {
    edit(draft, 'filaments', from.id, { spools: from.spools - 1 });
    edit(draft, 'filaments', to.id, { spools: to.spools + 1 });
  }
  return edit(draft, 'spools', spool.id, { filament });
}

const fullOf = ({ totalMg, spoolman }: Spool): number => (spoolman.weightUnknown ? 0 : totalMg);

/**
 * Spoolman's `used_weight`, in milligrams and their fractions. It may exceed the total, and is also kept for a spool of
 * unknown weight.
 */
export function usedOf(spool: Spool): number {
  const mg = fullOf(spool) - balanceOf(spool);
  return mg > 0 ? mg + spool.spoolman.remainderNg / NG_PER_MG : 0;
}
