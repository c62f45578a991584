/** Chooses the slot and spool for each tool of a plate, among the options that `options.ts` checks. */
import { distinctBy } from '../../lib/arrays.ts';
import { colourDistance } from '../filaments/matching.ts';
import type { Job, Print, Printer } from '../model.ts';
import { contentOf, isBlank, type SlotState, type SpoolWithFilament } from '../machines/slot-states.ts';
import type { SpoolReservation } from '../prints/schema.ts';
import { freeOn } from '../spools/schema.ts';
import type { Id } from '../text.ts';
import { Amounts } from './amounts.ts';
import { isHard } from './blockers.ts';
import type { Blocker } from './schema.ts';
import type { ShopFacts } from './facts.ts';
import { contentBlockers, isAllowed } from './filament.ts';
import { filamentSuits, hasColour } from '../jobs/suitability.ts';
import { costOf, isUsable, mayAlreadyHold, type Option, OptionChecker, productOf } from './options.ts';
import { canFeed, type Requirements, type ToolNeed } from './requirements.ts';

/** Where one material will come from. Slots count from 1. */
export type MappedMaterial = Readonly<{
  tool: number;
  weightMg: number;
  /** The spool to charge. Null if no spool is suitable, or if `slot` has none, or none that can be trusted. */
  spool: Id | null;
  /** The slot that holds the filament. Null if it is not in this printer yet. */
  slot: number | null;
  /** Where the spool has to be put first. Null if it is in place, or if no slot can take it. */
  loadInto: number | null;
  /** The amount to take from `spool`. */
  plannedMg: number;
  /** The spools that supply the rest, if `spool` will run out. */
  next: readonly SpoolReservation[];
  /** A person loads this spool into `slot` when the print pauses. */
  byHand?: true;
}>;

export type Mapping = Readonly<{
  /** One entry for each material, in tool order. */
  mapping: readonly MappedMaterial[];
  /** Number of spools to load or move first. */
  changes: number;
  /** Number of materials that do not get their preferred colour. */
  otherColours: number;
  blockers: readonly Blocker[];
}>;

/** A person's choice for a tool. If it has both a spool and a slot, the spool is to feed from that slot. */
export type Choice = Readonly<{ tool: number; spool?: Id | undefined; slot?: number | undefined }>;

export type MappingOptions = Readonly<{
  /** A person's choices. Other materials get their assigned spool, or else what is loaded. */
  chosen?: readonly Choice[];
  /** Also considers spools that would have to be loaded first. */
  shelf?: boolean;
  /** Checks the mapping of a print that was already started. Its filament is reserved, so amounts are not checked. */
  print?: Pick<Print, 'id' | 'materials' | 'fileId' | 'plateIndex'>;
}>;

/** The most filaments that are tried for a material that is not loaded. Bounds the cost of a long queue. */
const MAX_SHELF_CANDIDATES = 64;

/**
 * Caches each tool's best spool from the shelf. It is the same for most printers, and a long queue asks for every one
 * of them.
 */
const shelfOptions = new WeakMap<ToolNeed, Option | undefined>();

export const mapTools = (...args: ConstructorParameters<typeof Mapper>): Mapping =>
  new Mapper(...args).complete();

class Mapper {
  readonly #facts: ShopFacts;
  readonly #requirements: Requirements;
  readonly #job: Job;
  readonly #printer: Printer;
  readonly #options: MappingOptions;
  readonly #slots: readonly SlotState[];
  readonly #amounts: Amounts;
  readonly #checker: OptionChecker;
  readonly #accepted: Option[] = [];
  /** The spools that a blocker already suggests moving to another slot. */
  readonly #spares: Id[] = [];

  constructor(
    facts: ShopFacts,
    requirements: Requirements,
    job: Job,
    printer: Printer,
    options: MappingOptions,
  ) {
    this.#facts = facts;
    this.#requirements = requirements;
    this.#job = job;
    this.#printer = printer;
    this.#options = options;
    this.#slots = facts.about(printer).slots;
    this.#amounts = new Amounts(facts, requirements, job, printer);
    this.#checker = new OptionChecker(
      requirements,
      printer,
      this.#slots,
      options.print ? null : this.#amounts,
    );
  }

  complete(): Mapping {
    const { tools, jobPlate, isFixed } = this.#requirements;
    for (const need of tools) if (!need.byHand) this.#accept(this.#asStarted(need) ?? this.#asChosen(need));
    let isShort = false;
    if (this.#accepted.length < tools.length) {
      isShort = !this.#facts.allocation.coversNextCopy(this.#job);
      // The file for this printer may need less than the job's own.
      const hasStock = !isShort || jobPlate.materials !== this.#job.materials;
      if (hasStock && !isFixed) this.#mapLoaded();
      for (const need of this.#unmapped())
        if (!need.byHand) this.#accept(this.#bestOption(need, hasStock) ?? this.#fromBlank(need));
      for (const need of tools) if (need.byHand) this.#accept(this.#forLater(need, hasStock));
    }
    return this.#result(isShort);
  }

  #asStarted(need: ToolNeed): Option | undefined {
    if (this.#options.print === undefined) return undefined;
    const { tool } = need.entry;
    const { slot: number = null, spool = '' } =
      this.#options.print.materials.find((material) => material.tool === tool) ?? {};
    const slot = this.#slots[(number ?? 0) - 1];
    if (slot !== undefined && (spool === '' || spool === slot.linked?.spool.id))
      return this.#place(this.#checker.fromSlot(need, slot));
    const label = slot?.label ?? String(number ?? tool + 1);
    return {
      need,
      slot: undefined,
      content: null,
      portions: [],
      blockers: [{ code: 'slotChanged', tool, slot: label }],
    };
  }

  #asChosen(need: ToolNeed): Option | undefined {
    const choice = this.#options.chosen?.find(({ tool }) => tool === need.entry.tool);
    const slot = this.#slots[(choice?.slot ?? 0) - 1];
    const found = this.#facts.finder.get(choice?.spool ?? (slot ? null : need.entry.spool));
    if (found === undefined) return slot && this.#place(this.#checker.fromSlot(need, slot));
    return this.#place(this.#checker.fromSpool(need, found), slot);
  }

  /**
   * Finds the spool that a person will load during the print. If no spool is on record, the print may go
   * ahead without one.
   */
  #forLater(need: ToolNeed, hasStock: boolean): Option {
    const { tool, spool } = need.entry;
    const { chosen, print } = this.#options;
    const choice = (print?.materials ?? chosen)?.find((material) => material.tool === tool);
    const found = this.#facts.finder.get(choice?.spool ?? spool);
    const offered = print ? [] : this.#inShop(need);
    const option = found ? this.#checker.fromSpool(need, found) : this.#bestOf(need, offered);
    const blockers: Blocker[] = hasStock || print ? [] : [{ code: 'noSpool' }];
    return { need, content: null, portions: [], blockers, ...option, slot: undefined };
  }

  /**
   * Maps materials to loaded filament without blockers: required colours first, then the nearest colours, then spools
   * on record, then the file's own filament profile. Different colours share a spool only as a last resort, in `#bestOption`.
   */
  #mapLoaded(): void {
    const pairs = [];
    for (const need of this.#unmapped())
      for (const { spool, slot, distance } of this.#loadedFor(need)) {
        if (slot === undefined || !canFeed(need, slot) || this.#isReloaded(slot)) continue;
        const otherProfile = Number(slot.tray?.profileId !== need.stated?.profileId);
        const runsOut = spool ? Number(freeOn(spool) < need.entry.weightMg) : 0.5;
        pairs.push({ need, slot, distance, otherProfile, runsOut });
      }
    pairs.sort(
      (a, b) =>
        strictness(b.need) - strictness(a.need) ||
        a.distance - b.distance ||
        b.need.entry.weightMg - a.need.entry.weightMg ||
        a.runsOut - b.runsOut ||
        a.otherProfile - b.otherProfile,
    );
    for (const { need, slot } of pairs) {
      if (this.#optionFor(need)) continue;
      const option = this.#checker.fromSlot(need, slot);
      if (option.blockers.length === 0 && !this.#isShared(option)) this.#accept(option);
    }
  }

  #loadedFor({ entry }: ToolNeed) {
    const spools = this.#facts.finder
      .loadedIn(this.#printer, entry)
      .map(({ spool, distance }) => ({ spool, slot: this.#slots[(spool.slot ?? 0) - 1], distance }));
    const unrecorded = this.#slots.flatMap((slot) => {
      const { unrecorded: filament } = slot;
      if (!filament || !filamentSuits(entry, filament)) return [];
      return {
        spool: null,
        slot,
        distance: entry.colour === null ? 0 : colourDistance(entry.colour, filament),
      };
    });
    return [...spools, ...unrecorded];
  }

  /**
   * Lets a person print from a slot whose filament nobody has described. A shop that keeps spool records is
   * advised to load a known spool instead.
   */
  #fromBlank(need: ToolNeed): Option | undefined {
    if (this.#options.shelf && this.#facts.keepsSpools) return undefined;
    const slots = this.#slots.filter(
      (slot) => canFeed(need, slot) && isBlank(slot, this.#slots) && !this.#isReloaded(slot),
    );
    return this.#cheapest(slots.map((slot) => this.#checker.fromSlot(need, slot)));
  }

  /**
   * A tool's best option: the right filament in a slot that feeds it, then the right filament elsewhere, and
   * then the least wrong filament in such a slot.
   */
  #bestOption(need: ToolNeed, hasStock: boolean): Option | undefined {
    const { isFixed, file } = this.#requirements;
    // A tool that the printer lacks has its own blocker.
    if (isFixed && need.entry.tool >= this.#slots.length) return undefined;
    const { shelf = false } = this.#options;
    const loaded = this.#facts.finder.loadedIn(this.#printer, need.entry);
    const isSuitable = ({ linked }: SlotState) => loaded.some(({ spool }) => spool === linked?.spool);
    // A job without a file is offered only the spools that suit it, since nothing suggests that a person
    // wants to print it from another.
    const slots = this.#slots.filter(
      (slot) =>
        canFeed(need, slot) &&
        this.#checker.holdsFilament(slot) &&
        !this.#isReloaded(slot) &&
        (file !== undefined || slot.linked === undefined || isSuitable(slot)),
    );
    const misplaced = loaded.filter(({ spool }) => !slots.some(({ linked }) => linked?.spool === spool));
    const isAllWrong =
      loaded.length === 0 &&
      slots.every(({ linked, inDoubt, tray }) => linked && !inDoubt && !tray?.colourHex);
    const fromShelf = shelf && hasStock && isAllWrong ? this.#fromShelf(need) : undefined;
    if (fromShelf !== undefined && isUsable(fromShelf)) return this.#place(fromShelf);

    const best = this.#cheapest(slots.map((slot) => this.#checker.fromSlot(need, slot)));
    const isOnlyAQuestion = ({ code }: Blocker) => code === 'unlinked' || code === 'slotInDoubt';
    if (best?.blockers.every(isOnlyAQuestion) && !this.#isShared(best)) return best;
    // A tool with a fixed slot prints whatever that slot holds, so another spool is suggested only with the option
    // `shelf`.
    if (best === undefined || !isFixed || shelf) {
      const other = this.#bestOf(need, shelf && hasStock ? misplaced.concat(this.#inShop(need)) : misplaced);
      if (other && (best === undefined || (isUsable(other) && this.#cost(other) < this.#cost(best))))
        // An unusable spool from the shelf is not chosen. Only its blockers are kept, to explain why there is none.
        return isUsable(other) || other.slot ? this.#place(other) : { ...other, content: null, portions: [] };
    }
    if (best === undefined || (!isFixed && this.#slots.length > 1 && best.blockers.some(isHard)))
      return undefined;
    const spare = misplaced.find(({ spool }) => spool.doubt === null && !this.#spares.includes(spool.id));
    if (spare === undefined) return best;
    this.#spares.push(spare.spool.id);
    const withSpare = (blocker: Blocker) =>
      blocker.code === 'material' || blocker.code === 'colour'
        ? { ...blocker, spare: productOf(contentOf(spare.filament)) }
        : blocker;
    return { ...best, blockers: best.blockers.map(withSpare) };
  }

  #inShop(need: ToolNeed) {
    return this.#facts.finder.inShop(need.entry).slice(0, MAX_SHELF_CANDIDATES);
  }

  #fromShelf(need: ToolNeed): Option | undefined {
    const isCacheable = this.#accepted.length === 0 && this.#printer.materials.length === 0;
    if (isCacheable && shelfOptions.has(need)) return shelfOptions.get(need);
    const option = this.#bestOf(need, this.#inShop(need));
    if (isCacheable) shelfOptions.set(need, option);
    return option;
  }

  #bestOf(need: ToolNeed, spools: readonly SpoolWithFilament[]): Option | undefined {
    const options: Option[] = [];
    for (const found of spools) {
      const option = this.#checker.fromSpool(need, found);
      // A spool that another tool prints from cannot be moved.
      if (option.slot && this.#isReserved(option.slot, need)) continue;
      // If a spool's slot is about to get another spool, it can be moved, but cannot feed from where it is.
      if (option.slot && this.#isReloaded(option.slot) && canFeed(need, option.slot)) continue;
      options.push(option);
      if (this.#cost(option) === 0 || !isAllowed(this.#printer, found.filament)) break;
    }
    return this.#cheapest(options);
  }

  /** Whether another tool's spool is to take the place of what the slot holds. */
  #isReloaded(slot: SlotState): boolean {
    return this.#accepted.some(({ loadInto }) => loadInto === slot);
  }

  #isReserved(slot: SlotState, need: ToolNeed): boolean {
    const { isFixed, tools } = this.#requirements;
    const isNeeded = (other: ToolNeed) =>
      other !== need &&
      canFeed(other, slot) &&
      slot.content !== null &&
      contentBlockers(other, slot.content, false).length === 0;
    return this.#accepted.some((option) => option.slot === slot) || (isFixed && tools.some(isNeeded));
  }

  #cheapest(options: readonly Option[]): Option | undefined {
    if (options.length < 2) return options[0];
    const distance = ({ need: { entry }, content }: Option) =>
      entry.colour === null
        ? 0
        : colourDistance(entry.colour, { colour: content?.colour ?? '', hex: content?.hex ?? null });
    return options.reduce((best, option) =>
      (this.#cost(option) - this.#cost(best) || distance(option) - distance(best)) < 0 ? option : best,
    );
  }

  #cost(option: Option): number {
    return costOf(option) + 3 * Number(this.#isShared(option));
  }

  /**
   * Adds the slot to load, and any blockers, if the option's filament is not yet in a slot that feeds the
   * tool.
   */
  #place(option: Option, chosen?: SlotState): Option {
    const { need, slot } = option;
    if (slot !== undefined && canFeed(need, slot) && (chosen ?? slot) === slot) return option;
    const { isFixed } = this.#requirements;
    const found = this.#facts.finder.get(option.portions[0]?.spool.id ?? null);
    const taken = this.#accepted.map((other) => other.loadInto ?? other.slot);
    const isChosen = (otherSlot: SlotState) =>
      this.#options.chosen?.some(
        (choice) =>
          choice.tool !== need.entry.tool &&
          (choice.slot
            ? choice.slot === otherSlot.slot
            : otherSlot.linked && choice.spool === otherSlot.linked.spool.id),
      );
    const free = this.#slots.filter(
      (otherSlot) => !taken.includes(otherSlot) && otherSlot !== slot && (isFixed || !isChosen(otherSlot)),
    );
    const loadInto = chosen && canFeed(need, chosen) ? chosen : slotToLoad(need, free, found);
    return this.#checker.loadedInto(option, loadInto, found);
  }

  /** Whether the option's filament also feeds a material whose colour differs, or may differ. */
  #isShared(option: Option): boolean {
    const source = ({ slot, portions }: Option) => slot ?? portions[0]?.spool.id;
    const { colour } = option.need.entry;
    return this.#accepted.some(
      (other) =>
        other !== option &&
        source(other) !== undefined &&
        source(other) === source(option) &&
        (colour === null || other.need.entry.colour !== colour),
    );
  }

  #optionFor(need: ToolNeed): Option | undefined {
    return this.#accepted.find((option) => option.need === need);
  }

  #unmapped(): readonly ToolNeed[] {
    return this.#requirements.tools.filter((need) => this.#optionFor(need) === undefined);
  }

  #accept(option: Option | undefined): void {
    if (option === undefined) return;
    this.#accepted.push(option);
    this.#amounts.take(option.portions);
  }

  /**
   * Builds the mapping from the accepted options.
   * @param isShort whether the stock does not cover the next copy. The job's shortfall then replaces the
   * blockers about too little filament.
   */
  #result(isShort: boolean): Mapping {
    const { tools, isFixed } = this.#requirements;
    const blockers: Blocker[] = [];
    const toLoad = new Set<Id | number>();
    let otherColours = 0;
    // Widened, because TypeScript does not see the assignment in the callback.
    let isLacking = false as boolean;
    const mapping = tools.map((need): MappedMaterial => {
      const { tool, weightMg, colour, colourRequired } = need.entry;
      const option = this.#optionFor(need);
      const { slot, loadInto, content = null, portions: [first, ...rest] = [] } = option ?? {};
      const isMissing = isFixed && tool >= this.#slots.length;
      blockers.push(...this.#doubts(need, option));
      for (const blocker of option?.blockers ?? (isMissing ? [] : [this.#checker.noSpool(need)])) {
        const isExplained = isShort && (blocker.code === 'grams' || blocker.code === 'noSpool');
        isLacking ||= isExplained;
        if (!isExplained || 'has' in blocker) blockers.push(blocker);
      }
      if (option && this.#isShared(option)) blockers.push({ code: 'sharedSpool' });
      if (!need.byHand && (slot === undefined || loadInto !== undefined)) toLoad.add(first?.spool.id ?? tool);
      if (colour !== null && !colourRequired && content && !hasColour(colour, content)) otherColours += 1;
      return {
        tool,
        weightMg,
        spool: first?.spool.id ?? null,
        slot: slot?.slot ?? null,
        loadInto: loadInto?.slot ?? null,
        plannedMg: first?.mg ?? 0,
        next: rest.map(({ spool, mg }) => ({ spool: spool.id, plannedMg: mg })),
        ...(need.byHand && { slot: 1, byHand: true }),
      };
    });
    const shortfalls = isLacking ? this.#facts.allocation.shortfalls(this.#job) : [];
    blockers.unshift(...shortfalls.map((shortfall) => ({ code: 'shortfall' as const, ...shortfall })));
    return { mapping, changes: toLoad.size, otherColours, blockers: distinctBlockers(blockers) };
  }

  /**
   * If a tool has no usable filament although the records have some in a slot, this returns the blockers
   * saying that the slot is in doubt.
   */
  #doubts(need: ToolNeed, option: Option | undefined): Blocker[] {
    const { chosen, print } = this.#options;
    if (print || chosen?.some(({ tool }) => tool === need.entry.tool)) return [];
    if (option && (option.loadInto || isUsable(option))) return [];
    const { isSent } = this.#requirements;
    const wouldSuit = ({ linked }: SlotState) =>
      linked !== undefined && contentBlockers(need, contentOf(linked.filament), isSent).length === 0;
    return this.#slots
      .filter((slot) => slot.inDoubt && canFeed(need, slot) && wouldSuit(slot))
      .flatMap((slot) =>
        this.#checker.fromSlot(need, slot).blockers.filter(({ code }) => code === 'slotInDoubt'),
      );
  }
}

/** Prefers a slot that may hold the spool already, then a vacant one, then the last. A spool holder is a last resort. */
function slotToLoad(need: ToolNeed, slots: readonly SlotState[], found: SpoolWithFilament | undefined) {
  const usable = slots.filter((slot) => canFeed(need, slot));
  const internal = usable.filter(({ tray }) => !tray?.external);
  const candidates = internal.length > 0 ? internal : usable;
  return (
    (found && candidates.find((slot) => mayAlreadyHold(slot, found.filament, found.spool.tag))) ??
    candidates.find(({ linked, content }) => linked === undefined && content === null) ??
    candidates.at(-1)
  );
}

const strictness = ({ entry: { colour, colourRequired } }: ToolNeed) =>
  colourRequired ? 2 : colour === null ? 0 : 1;

const distinctBlockers = (blockers: readonly Blocker[]) =>
  blockers.length < 2 ? blockers : distinctBy(blockers, (blocker) => JSON.stringify(blocker));
