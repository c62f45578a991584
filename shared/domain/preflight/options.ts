/** Checks one slot or spool for one tool. `mapping.ts` chooses among the results. */
import { sumBy } from '../../lib/arrays.ts';
import { lowerCase } from '../letter-case.ts';
import type { Filament, Printer } from '../model.ts';
import {
  type Content,
  contentOf,
  contradicts,
  hasOtherTag,
  isIdleHolder,
  reportedContent,
  resembles,
  type SlotState,
  type SpoolWithFilament,
} from '../machines/slot-states.ts';
import type { Amounts, SpoolPortion } from './amounts.ts';
import { isHard } from './blockers.ts';
import type { Blocker, BlockerCode, Product } from './schema.ts';
import { contentBlockers, isAllowed, isPrintingElsewhere } from './filament.ts';
import { canFeed, type Requirements, type ToolNeed } from './requirements.ts';

/** One way to feed a tool. It has a `slot` if the filament is in the printer, and `portions` if a spool can be charged. */
export type Option = Readonly<{
  need: ToolNeed;
  slot: SlotState | undefined;
  loadInto?: SlotState | undefined;
  content: Content | null;
  portions: readonly SpoolPortion[];
  blockers: readonly Blocker[];
}>;

/**
 * The blockers that still leave it certain that the filament is the right one, and that there is enough of
 * it.
 */
const HARMLESS: ReadonlySet<BlockerCode> = new Set(['runsOut', 'neededLater', 'unlinked']);
export const isUsable = ({ blockers }: Option) => blockers.every(({ code }) => HARMLESS.has(code));

/** Scores an option's blockers. Lower is better, and 0 means none. */
export function costOf({ blockers }: Option): number {
  const cost = (blocker: Blocker) =>
    HARMLESS.has(blocker.code) ? 2 : isHard(blocker) ? 100 : blocker.code === 'material' ? 20 : 10;
  return sumBy(blockers, cost);
}

export class OptionChecker {
  readonly #requirements: Requirements;
  readonly #printer: Printer;
  readonly #slots: readonly SlotState[];
  readonly #amounts: Amounts | null;

  /** @param amounts null for a print that was already started, whose filament is reserved */
  constructor(
    requirements: Requirements,
    printer: Printer,
    slots: readonly SlotState[],
    amounts: Amounts | null,
  ) {
    this.#requirements = requirements;
    this.#printer = printer;
    this.#slots = slots;
    this.#amounts = amounts;
  }

  /** Whether the slot is known to hold some filament. For a tool with a fixed slot, a sensor's report will do. */
  holdsFilament({ linked, unrecorded, content, empty, tray }: SlotState): boolean {
    if (linked ?? unrecorded) return true;
    if (this.#requirements.isFixed) return content !== null || tray?.loaded === true;
    return content !== null && !empty && !isIdleHolder(tray, this.#slots);
  }

  /** Checks what a slot holds, whether or not it can feed the tool. */
  fromSlot(need: ToolNeed, slot: SlotState): Option {
    const { linked, unrecorded, content, inDoubt, tray } = slot;
    const { tool, colour, spool: assigned } = need.entry;
    const { label } = slot;
    // A holder's sensor may sit behind the extruder, so a holder with a linked spool does not count as empty.
    if (slot.empty && !(tray?.external && linked))
      return { need, slot, content, portions: [], blockers: [{ code: 'slotEmpty', tool, slot: label }] };
    const blockers: Blocker[] = [];
    if (linked !== undefined && inDoubt) {
      const has = contradicts(tray, linked.filament) ? reportedContent(tray) : null;
      const recorded = productOf(contentOf(linked.filament));
      blockers.push({ code: 'slotInDoubt', tool, slot: label, linked: recorded, has: has && productOf(has) });
    }
    const trusted = inDoubt ? undefined : (linked?.filament ?? unrecorded);
    const namesSlot = this.#requirements.file !== undefined && this.#slots.length > 1;
    for (const { code, wants, has } of content
      ? contentBlockers(need, content, this.#requirements.isSent)
      : []) {
      // A tray that reports exactly the wanted colour is accepted, whatever the spool's record calls that
      // colour, unless a person has overruled the tray.
      const isReported = code === 'colour' && colour !== null && lowerCase(colour) === tray?.colourHex;
      if (isReported && !(trusted && contradicts(tray, trusted))) continue;
      blockers.push(namesSlot ? { code, wants, has, tool, slot: label } : { code, wants, has });
    }
    if (assigned !== null && assigned !== linked?.spool.id)
      blockers.push({ code: 'otherSpool', spool: assigned });
    if (!linked && !unrecorded) blockers.push({ code: 'unlinked', tool, slot: label });
    if (unrecorded && !isAllowed(this.#printer, unrecorded))
      blockers.push({ code: 'notAllowed', material: unrecorded.material });
    const portions = linked === undefined || inDoubt ? [] : this.#draw(need, linked, blockers);
    return { need, slot, content, portions, blockers };
  }

  /** Checks a spool, wherever it is. */
  fromSpool(need: ToolNeed, found: SpoolWithFilament): Option {
    const { spool, filament } = found;
    const slot = spool.printer === this.#printer.id ? this.#slots[(spool.slot ?? 0) - 1] : undefined;
    if (slot !== undefined) return this.fromSlot(need, slot);
    const content = contentOf(filament);
    const blockers: Blocker[] = contentBlockers(need, content, this.#requirements.isSent);
    if (need.entry.spool !== null && need.entry.spool !== spool.id)
      blockers.push({ code: 'otherSpool', spool: need.entry.spool });
    if (spool.retired) blockers.push({ code: 'retired' });
    if (isPrintingElsewhere(spool, this.#printer.id))
      blockers.push({ code: 'spoolElsewhere', printer: spool.printer ?? '' });
    return { need, slot, content, portions: this.#draw(need, found, blockers), blockers };
  }

  /** Plans to print from a spool, and adds any resulting blockers to `blockers`. */
  #draw(need: ToolNeed, found: SpoolWithFilament, blockers: Blocker[]): readonly SpoolPortion[] {
    const { spool, filament } = found;
    if (!isAllowed(this.#printer, filament))
      blockers.push({ code: 'notAllowed', material: filament.material });
    if (this.#amounts === null) return [{ spool, mg: 0 }];
    const supply = this.#amounts.supply(need, found);
    blockers.push(...supply.blockers);
    return supply.portions;
  }

  /**
   * Adds the blockers of a filament that must first be put into `loadInto`, which is undefined if no slot can take it.
   */
  loadedInto(option: Option, loadInto: SlotState | undefined, found: SpoolWithFilament | undefined): Option {
    const { need, slot, content, portions, blockers } = option;
    const { isSent } = this.#requirements;
    const { tool } = need.entry;
    const into = loadInto?.label ?? null;
    const wants = productOf(content);
    const placed = (...more: Blocker[]) => ({
      need,
      slot,
      loadInto,
      content,
      portions,
      blockers: more.concat(blockers),
    });
    if (slot !== undefined)
      return placed({ code: 'wrongSlot', tool, slot: into, wants, from: slot.label, connected: isSent });
    if (!isSent || found === undefined) return placed();
    const present = loadInto?.content ?? null;
    const isReplaced = loadInto?.linked !== undefined || loadInto?.isStated === true;
    const certain =
      loadInto === undefined ||
      loadInto.empty ||
      isPrintingElsewhere(found.spool, this.#printer.id) ||
      contradicts(loadInto.tray, found.filament) ||
      hasOtherTag(loadInto.tray, found.spool.tag) ||
      (loadInto.linked !== undefined && loadInto.tray?.tag === loadInto.linked.spool.tag) ||
      (present !== null && contentBlockers(need, present, true).some(isHard));
    const has = present !== null && (certain || isReplaced) ? productOf(present) : null;
    const { spool, filament } = found;
    const link =
      !certain &&
      (spool.printer === null || spool.doubt !== null) &&
      mayAlreadyHold(loadInto, filament, spool.tag);
    return placed({ code: 'notLoaded', tool, slot: into, wants, has, certain, ...(link && { link }) });
  }

  /** Explains why a tool has no option at all. */
  noSpool(need: ToolNeed): Blocker {
    const { isFixed, file } = this.#requirements;
    const { tool, material, colour, colourRequired } = need.entry;
    const slot = isFixed ? this.#slots[tool] : undefined;
    if (slot?.empty) return { code: 'slotEmpty', tool, slot: slot.label };
    const has = this.#slots.flatMap((otherSlot) =>
      canFeed(need, otherSlot) && otherSlot.content ? productOf(otherSlot.content) : [],
    );
    const wants = { material, colour: colourRequired ? colour : null };
    return file === undefined || has.length === 0 ? { code: 'noSpool' } : { code: 'noSpool', wants, has };
  }
}

/** Whether a slot whose spool is not known reports filament like this one. */
export const mayAlreadyHold = ({ linked, inDoubt, tray }: SlotState, filament: Filament, tag: string) =>
  (linked === undefined || inDoubt) && resembles(tray, filament) && !hasOtherTag(tray, tag);

export const productOf = (content: Content | null): Product => ({
  material: content?.material ?? null,
  colour: content?.colour ?? null,
});
