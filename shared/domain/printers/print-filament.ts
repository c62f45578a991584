/**
 * Which filament a running print takes from a slot. The slot's own report is not enough, because a tray
 * forgets its filament when it runs out.
 */
import { z } from 'zod';
import { materialFamily } from '../filaments/matching.ts';
import { compareMaterials, familyOf } from '../filaments/materials.ts';
import { edit, refuse } from '../handler.ts';
import { reportedContent, type SlotState } from '../machines/slot-states.ts';
import type { Filament, Print, PrintMaterial, Shop } from '../model.ts';
import type { PrintFilament } from '../prints/schema.ts';
import type { CommandResult } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';

export const AnyMaterial = z
  .boolean()
  .optional()
  .meta({ description: 'Lets a running print go on in another material.' });

type Records = { readonly [T in 'spools' | 'filaments' | 'jobs']: Pick<Shop[T], 'get'> };

/** A slot, and the spool that is or was in it. Either may be unknown. */
type Place = Readonly<{ slot: number | null; from: Id | null }>;

const summaryOf = (filament: Filament): PrintFilament => ({
  material: familyOf(filament),
  colour: filament.colour,
});

/**
 * The print's materials that are fed from a slot or spool. For a print that was started outside PrintRaft, a
 * material whose slot is not known yet may come from any slot.
 */
function materialsAt(
  { outside, materials, reading }: Print,
  { slot, from }: Place,
): readonly PrintMaterial[] {
  if (outside === null)
    return materials.filter(
      (material) => material.spool === from || (slot !== null && material.slot === slot),
    );
  const figures = [...(reading?.usage ?? []), ...(reading?.ifDone?.usage ?? [])];
  return materials.filter(({ tool }) => {
    const slots = figures.flatMap((figure) => (figure.tool === tool ? (figure.slot ?? []) : []));
    return slots.length === 0 || (slot !== null && slots.includes(slot));
  });
}

/** Whether a print may take filament from a place. An outside print has no materials until its file is read. */
const isFedFrom = (print: Print, place: Place): boolean =>
  print.materials.length === 0 || materialsAt(print, place).length > 0;

/** The filament that a print takes from a place. Null if it takes none, or if nothing says which. */
export function printFilament(shop: Records, print: Print, place: Place): PrintFilament | null {
  if (!isFedFrom(print, place)) return null;
  const materials = materialsAt(print, place);
  const old = shop.filaments.get(shop.spools.get(place.from)?.filament);
  const hasMovedOn = materials.some(
    ({ spool, earlier, byHand }) => spool === place.from && (earlier.length > 0 || byHand),
  );
  if (old && hasMovedOn) return summaryOf(old);
  const noted = print.slotFilaments.findLast(({ slot }) => slot === place.slot);
  const inSlot = noted ? { material: noted.material, colour: noted.colour } : old && summaryOf(old);
  if (inSlot && noted && (noted.isChosen || print.outside === null)) return inSlot;
  const planned = materials.flatMap((material) => plannedFilament(shop, print, material) ?? []);
  // Preflight has not compared this file with the slot, so they may disagree. If the file says PETG and the
  // records say PLA, the file decides.
  const agreesWithFile =
    inSlot && planned.some(({ material }) => compareMaterials(material, inSlot.material) !== 'other');
  const [first] = planned;
  const isOneMaterial = planned.every(({ material }) => material === first?.material);
  return (!agreesWithFile && isOneMaterial ? first : undefined) ?? inSlot ?? null;
}

function plannedFilament(
  { jobs }: Records,
  print: Print,
  { tool, sliced }: PrintMaterial,
): PrintFilament | null {
  const { material = null, colour = null } =
    sliced ?? jobs.get(print.job)?.materials.find((asked) => asked.tool === tool) ?? {};
  return material === null ? null : { material: materialFamily(material), colour };
}

/**
 * The filament in each slot as a print begins. If a person has overruled a tray's material, both are listed, the tray's
 * first.
 */
export const slotFilamentsOf = (slots: readonly SlotState[]): Print['slotFilaments'] =>
  slots.flatMap(({ slot, content, tray, inDoubt }) => {
    const reported = reportedContent(tray);
    const inSlot = inDoubt ? reported : content;
    const descriptions = reported?.material === inSlot?.material ? [inSlot] : [reported, inSlot];
    return descriptions.flatMap((description) =>
      description?.material ? { slot, material: description.material, colour: description.colour } : [],
    );
  });

/** Returns a refusal if the print would go on in another material, and otherwise null. */
export function checkMaterial(
  draft: Draft,
  print: Print,
  place: Place,
  next: Filament,
): CommandResult | null {
  const records: Records = {
    spools: { get: (id) => draft.get('spools', id) },
    filaments: { get: (id) => draft.get('filaments', id) },
    jobs: { get: (id) => draft.get('jobs', id) },
  };
  const wants = printFilament(records, print, place)?.material;
  const has = familyOf(next);
  return wants === undefined || wants === has
    ? null
    : refuse({ code: 'changesMaterial', params: { wants, has } });
}

/** Notes that a person has chosen this filament for the rest of the print. */
export function chooseFilament(draft: Draft, id: Id, slot: number, filament: Filament): void {
  const others = draft
    .get('prints', id)
    ?.slotFilaments.filter((noted) => noted.slot !== slot || !noted.isChosen);
  edit(draft, 'prints', id, {
    slotFilaments: [...(others ?? []), { slot, ...summaryOf(filament), isChosen: true }],
  });
}
