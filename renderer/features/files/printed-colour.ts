/** The colour in which something is printed, for its picture. Each function returns `#rrggbb`, or null if it is not known. */
import { colourHex } from '#shared/domain/filaments/matching.ts';
import type { Choice } from '#shared/domain/preflight/mapping.ts';
import { recordedSlots } from '#shared/domain/machines/slot-states.ts';
import type { Job, Print, Shop } from '#shared/domain/model.ts';
import { lowestBy } from '#shared/lib/arrays.ts';
import { weakMemo } from '../../lib/collections.ts';

type Tables = Pick<Shop, 'filaments' | 'spools' | 'printers' | 'prints' | 'jobs'>;
type Needs = Pick<Job, 'materials'>;
type Coloured = Readonly<{ colour: string | null; hex?: string | null }>;

const shadesByName = weakMemo(
  (filaments: Shop['filaments']) =>
    new Map(
      [...filaments.values()]
        .toReversed()
        .flatMap(({ colour, hex }) => (hex ? [[colour.toLowerCase(), hex] as const] : [])),
    ),
);

/** A colour's name means the shade of the shop's filament of that name, if there is one. */
export const shadeOf = ({ filaments }: Pick<Shop, 'filaments'>, colour: string | null | undefined) =>
  colour ? (shadesByName(filaments).get(colour.toLowerCase()) ?? colourHex(colour)) : null;

const hexOf = (shop: Tables, coloured: Coloured | null | undefined) =>
  coloured?.hex ?? shadeOf(shop, coloured?.colour);

/** Supports and inlays weigh less than the part. */
const heaviest = <T extends Readonly<{ weightMg: number }>>(materials: readonly T[]) =>
  lowestBy(materials, ({ weightMg }) => -weightMg)[0];

const spoolColour = (shop: Tables, spool: string | null | undefined) =>
  hexOf(shop, shop.filaments.get(shop.spools.get(spool)?.filament));

/** The printer's word counts where it contradicts the records. Without a slot, the printer must have only one. */
function slotColour(shop: Tables, printerId: string, slot: number | null | undefined): string | null {
  const printer = shop.printers.get(printerId);
  const slots = printer ? recordedSlots(shop, printer) : [];
  const found = slots.find((candidate) => candidate.slot === (slot ?? (slots.length === 1 ? 1 : null)));
  return hexOf(shop, (found?.inDoubt ? undefined : found?.linked?.filament) ?? found?.content);
}

const askedColour = (shop: Tables, job: Needs | undefined) => {
  const main = heaviest(job?.materials ?? []);
  return spoolColour(shop, main?.spool) ?? shadeOf(shop, main?.colour);
};

/** That of its spool, or else of what its printer holds while it runs, or else what its job asks for. */
export function colourOfPrint(shop: Tables, print: Print): string | null {
  const main = heaviest(print.materials);
  return (
    spoolColour(shop, main?.spool ?? print.spool) ??
    (print.outcome === 'running' ? slotColour(shop, print.printer, main?.slot) : null) ??
    hexOf(shop, print.madeOf?.colours[0]) ??
    askedColour(shop, shop.jobs.get(print.job))
  );
}

/** What a queued job asks for, and otherwise the colour of its latest print. */
export function colourOfJob(shop: Tables, job: Job): string | null {
  const print = job.status === 'Queued' ? undefined : shop.prints.get(job.print);
  return print ? colourOfPrint(shop, print) : askedColour(shop, job);
}

/** The colour that a job would get on a printer, with the spools or slots that are chosen for it. */
export function colourOfStart(shop: Tables, job: Needs, printer: string, chosen: readonly Choice[]) {
  const main = heaviest(job.materials);
  const { spool, slot } = chosen.find(({ tool }) => tool === main?.tool) ?? {};
  const takesLoaded = slot !== undefined || !(main?.colourRequired || main?.spool);
  return (
    spoolColour(shop, spool) ??
    (takesLoaded ? slotColour(shop, printer, slot) : null) ??
    askedColour(shop, job)
  );
}
