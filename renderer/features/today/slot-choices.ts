/** What the dialog for choosing a printer's spools offers. */
import { slotQuestions } from '#shared/attention/slots.ts';
import type { SingleInput } from '#shared/domain/commands.ts';
import { keepsSpools } from '#shared/domain/jobs/allocation.ts';
import {
  hasTagOf,
  isIdleHolder,
  likelySpools,
  mayHoldShelved,
  recordedSlots,
  reportedContent,
  type SlotState,
  type SpoolWithFilament,
} from '#shared/domain/machines/slot-states.ts';
import type { Printer, Shop } from '#shared/domain/model.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { rankSpools, withFilaments } from './spool-ranking.ts';

// The choices that are not spools: add a spool from what the slot reports, unload the slot, or only name its filament.
export const ADD = '+';
export const UNLOAD = '/';
export const NO_RECORD = '*';

export type SlotChoice = Pick<SlotState, 'slot' | 'label' | 'tray'> &
  Readonly<{
    /** The spool that the records have in the slot. */
    from: string | null;
    /** Best first. */
    offered: readonly string[];
    /** Empty if any choice would be a guess. */
    preselected: string;
  }>;

/** The slots whose spool is in doubt, or that hold filament without a spool, and the one that was `asked` for. */
export function slotsToChoose(shop: Shop, printer: Printer, asked?: number): SlotState[] {
  const slots = recordedSlots(shop, printer);
  const questions = slotQuestions(shop, printer.id).map(({ slot }) => slot);
  const isUnlinked = ({ linked, isStated, content, tray }: SlotState) =>
    !linked && !isStated && (content ?? tray?.loaded) && !isIdleHolder(tray, slots);
  return slots.filter((state) => state.slot === asked || questions.includes(state.slot) || isUnlinked(state));
}

export function slotChoices(shop: Shop, printer: Printer, asked?: number): SlotChoice[] {
  const all = withFilaments(shop).filter(({ spool }) => !spool.retired);
  const taken = new Set<string>();
  return slotsToChoose(shop, printer, asked).map((state) => {
    const { slot, label, tray, linked } = state;
    const from = linked?.spool.id ?? null;
    const { material = null, hex = null } = reportedContent(tray) ?? {};
    const spools = all.filter(({ spool }) => spool.printingMg === 0 || spool.id === from);
    const untaken = spools.filter(({ spool }) => !taken.has(spool.id));
    const likely = (tray ? likelySpools(tray, untaken) : []).filter(
      ({ spool }) => spool.printer === null || spool.id === from || spool.tag === tray?.tag,
    );
    const canBeReplaced = !linked?.spool.printingMg;
    const isDescribed = material !== null && hex !== null;
    const match =
      likely.find((spool) => tray && hasTagOf(tray, spool)) ?? (isDescribed && firstIfIdentical(likely));
    const isNew = !mayHoldShelved(
      state,
      untaken.map(({ spool }) => spool),
      (id) => shop.filaments.get(id),
    );
    const answers = [
      tray?.loaded === false && linked && canBeReplaced && UNLOAD,
      match && match.spool.id,
      isDescribed && likely.length === 0 && isNew && ADD,
      !keepsSpools(shop) && NO_RECORD,
    ];
    const [preselected = ''] = answers.flatMap((answer) => answer || []);
    taken.add(preselected);
    const ids = (found: readonly SpoolWithFilament[]) => found.map(({ spool }) => spool.id);
    const offered = [
      preselected,
      ...ids(likely),
      isDescribed && ADD,
      from,
      canBeReplaced && NO_RECORD,
      ...ids(rankSpools(spools, { material, colour: hex })),
    ];
    return {
      slot,
      label,
      tray,
      from,
      preselected,
      offered: distinct(offered.flatMap((choice) => choice || [])),
    };
  });
}

/** The first of the spools, if all have the same filament and weight, so that it does not matter which one is chosen. */
function firstIfIdentical(spools: readonly SpoolWithFilament[]): SpoolWithFilament | undefined {
  const kinds = spools.map(({ spool }) => `${spool.filament} ${spool.remainingMg}`);
  return distinct(kinds).length === 1 ? spools[0] : undefined;
}

type Answer = Pick<SlotChoice, 'slot' | 'from'> &
  Readonly<{ spool: string; material: string; colour: string }>;

export function answerCommand(id: string, { slot, from, spool, material, colour }: Answer): SingleInput {
  if (spool === NO_RECORD) return { type: 'printer.setFilament', id, slot, filament: { material, colour } };
  if (spool === ADD) return { type: 'printer.addSpool', id, slot, from };
  if (spool === UNLOAD) return { type: 'spool.move', id: from ?? '' };
  return { type: 'spool.link', id: spool, printer: id, slot };
}
