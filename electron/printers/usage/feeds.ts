/** Works out which slot and spool fed each tool in each stretch of a run. Pure. */
import type { PrinterReport } from '#shared/contract/printer-status.ts';
import { colourMatches } from '#shared/domain/filaments/matching.ts';
import type { Journal, Row } from '#shared/domain/journal/schema.ts';
import type { LiveState, Printer } from '#shared/domain/model.ts';
import type { ConnectedPrinter } from '#shared/domain/machines/connected.ts';
import { type Machine, UNKNOWN_MACHINE } from '#shared/domain/machines/schema.ts';
import { type SlotState, slotStates } from '#shared/domain/machines/slot-states.ts';
import { reportedMachine } from '#shared/domain/machines/status.ts';
import type { Stretch, Track } from '#shared/domain/prints/usage-schema.ts';
import { type EmptiedTray, withEmptied } from '../print-loop/emptied-trays.ts';
import { extruded, type Plan, type PlannedFilament } from './plan.ts';
import { shareOf } from './track.ts';

/** How far from its reported position a tool may be at work, as a share of the file. */
const NEARBY = 0.02;
export const EMPTY = '';

export type Feed = Readonly<{ slot: number | null; spool: string | null }>;

export function slotsOf(shop: LiveState, printer: Printer, machine?: Machine | null): readonly SlotState[] {
  return slotStates(printer, machine ?? printer.connection?.machine ?? UNKNOWN_MACHINE, (id) => {
    const spool = shop.spools.get(id);
    const filament = shop.filaments.get(spool?.filament);
    return spool && filament && { spool, filament };
  });
}

/** Converts slot states to a stretch's `spools`: a spool id, `EMPTY`, or null if the spool is unknown. */
export function spoolsIn(slots: readonly SlotState[]): Stretch['spools'] {
  return slots.map(({ linked, tray, empty, inDoubt }) => {
    // An external holder may read empty with a spool on it, because its sensor may sit behind the extruder.
    if (empty && !tray?.external) return EMPTY;
    return linked === undefined || (empty ? linked.spool.doubt !== null : inDoubt) ? null : linked.spool.id;
  });
}

/**
 * Returns the spools that were in the slots during a run that nobody saw. They are `inDoubt` if only timestamps show
 * that one was loaded before the run, since a clock may have been changed in between.
 * @param at when the run ended or, unless `isTimed`, the earliest time at which it can have. Epoch ms.
 */
export function spoolsOfUnseenRun(
  journal: Journal | undefined,
  slots: readonly SlotState[],
  { at, isTimed }: Readonly<{ at: number; isTimed: boolean }>,
): Readonly<{ spools: Stretch['spools']; inDoubt: boolean }> {
  const moves = journal?.rows.filter((row) => 'slot' in row) ?? [];
  const isUnread = ({ position }: Row) => position > (journal?.readUpTo ?? 0);
  const spools = spoolsIn(slots).map((spool, index) => {
    const next = moves.find((row) => row.slot === index + 1 && row.at > at);
    if (next === undefined) return spool;
    const wasThere = isTimed && next.kind === 'unload' && next.isTimed && isUnread(next);
    return wasThere ? next.spool : spool === EMPTY ? EMPTY : null;
  });
  const inDoubt = moves.some((row) => row.kind === 'load' && isUnread(row) && spools.includes(row.spool));
  return { spools, inDoubt };
}

export type Feeds = Readonly<{
  /** For each stretch, the feed of each tool, by tool number. */
  feeds: readonly ReadonlyMap<number, Feed>[];
  /** The tools whose slot or spool is a guess. */
  guessed: ReadonlySet<number>;
}>;

/** @param places where each stretch begins */
export function feedsOf(
  track: Track,
  plan: Plan,
  places: readonly number[],
  slots: readonly SlotState[],
  toolMapping: Machine['toolMapping'],
): Feeds {
  const { stretches } = track;
  const guessed = new Set<number>();
  const current = new Map<number, number>();
  for (const filament of plan.filaments) {
    const slot =
      filament.slot ?? (toolMapping === 'fixed' && !filament.spool ? fixedSlot(filament, slots) : null);
    if (slot !== null) current.set(filament.tool, slot);
  }
  const maps = stretches.map((stretch, index) => {
    const { feeding, toolSlots } = stretch;
    const before = stretches[index - 1];
    for (const { tool } of plan.filaments) {
      const slot = toolSlots[tool] ?? null;
      if (slot !== null && slot !== before?.toolSlots[tool]) current.set(tool, slot);
    }
    if (feeding !== null && feeding !== before?.feeding && ![...current.values()].includes(feeding)) {
      const fed = toolsFedBy(feeding, stretches.slice(index), places[index] ?? 0, current, plan, slots);
      for (const tool of fed.tools) current.set(tool, feeding);
      if (!fed.isSure && (track.hasGap || plan.profile === null))
        for (const tool of fed.tools) guessed.add(tool);
      if (fed.tools.length === 0) for (const { tool } of plan.filaments) guessed.add(tool);
    }
    return new Map(current);
  });

  const feeds = stretches.map(() => new Map<number, Feed>());
  for (const filament of plan.filaments) {
    const { tool } = filament;
    let first = maps.find((map) => map.has(tool))?.get(tool) ?? null;
    // The slot that the print was started with may have fed it until some time before the first report.
    if (track.hasGap && first !== (filament.slot ?? first)) guessed.add(tool);
    if (!filament.slot && mayHaveRunOut(track)) guessed.add(tool);
    if (first === null && !filament.spool) {
      const loaded = slots.filter(({ empty, content, tray }) => !empty && (content !== null || tray?.loaded));
      first = (loaded.length === 1 ? loaded[0] : likelySlot(filament, loaded))?.slot ?? null;
      // A slot that is empty now may have fed earlier. Its spool is unlinked if it has a tag.
      const isUnwatched = track.hasGap || track.seenAt === null;
      const wasLoaded = slots.some(
        ({ slot, empty, linked, tray }) =>
          empty &&
          (linked !== undefined || tray?.external === false) &&
          (isUnwatched || stretches.some(({ spools }) => spools[slot - 1] !== EMPTY)),
      );
      if ((loaded.length > 1 || wasLoaded) && first !== null) guessed.add(tool);
    }
    // A tool leaves its slot when that runs out. If it comes back and the spool seems the same, a refill went unnoticed.
    const visits = maps
      .map((map, index) => ({ slot: map.get(tool), index }))
      .filter(({ slot, index }) => slot !== maps[index - 1]?.get(tool));
    const sources = visits.flatMap(({ slot, index }) => (slot ? (spoolAt(track, slot, index) ?? []) : []));
    if (new Set(sources).size < sources.length) guessed.add(tool);
    feeds.forEach((feed, index) => {
      const slot = maps[index]?.get(tool) ?? first;
      let spool = slot === null ? filament.spool || null : spoolAt(track, slot, index);
      // The spool that a print was started with is the best guess for a beginning that nobody saw.
      if (spool === null && filament.spool && slot === filament.slot && track.seenAt === null) {
        spool = filament.spool;
        guessed.add(tool);
      }
      // Few people record a change by hand, so the slot may still name another colour's spool, or be in doubt.
      if (plan.inTurn?.length && (spool === null || plan.inTurn.includes(spool)))
        spool = filament.spool || null;
      // The tube holds little, so a print that went on unwatched from an empty slot was probably given another spool.
      const isEmpty = stretches[index]?.spools[(slot ?? 0) - 1] === EMPTY;
      if (track.hasGap && isEmpty && !isPoint(stretches[index])) guessed.add(tool);
      feed.set(tool, { slot, spool });
    });
  }
  return { feeds, guessed };
}

/** Whether a slot was found empty after a beginning that nobody saw, so that the run may have started from it. */
function mayHaveRunOut({ stretches: [first, second], hasGap }: Track): boolean {
  if (!hasGap || first === undefined || shareOf(first.from) <= NEARBY) return false;
  return second?.spools.some((spool, index) => spool === EMPTY && first.spools[index] !== EMPTY) ?? false;
}

/**
 * The slot that feeds a tool on a printer without tool mapping, or null. Firmware ignores a change to a tool that it
 * lacks. If a printer lists no slots, the slot numbers are only the shop's own.
 */
function fixedSlot({ tool }: PlannedFilament, slots: readonly SlotState[]): number | null {
  const [only, another] = slots.filter(({ linked }) => linked);
  if (tool === 0 && only && !another && only.tray === undefined) return only.slot;
  return slots.length === 1 ? 1 : tool < slots.length ? tool + 1 : null;
}

const looksLike = ({ colourHex }: PlannedFilament, slot: SlotState | undefined) =>
  colourHex !== null &&
  typeof slot?.content?.colour === 'string' &&
  colourMatches(colourHex, { colour: slot.content.colour, hex: slot.content.hex });

function likelySlot(filament: PlannedFilament, loaded: readonly SlotState[]): SlotState | undefined {
  const alike = loaded.filter((slot) => looksLike(filament, slot));
  const same = alike.filter(({ content }) => content?.material === filament.material);
  return [same, alike, loaded.filter(({ linked }) => linked)].find(({ length }) => length === 1)?.[0];
}

/**
 * The tools that a slot has begun to feed, where the printer does not say: the next new tool of the file, or else those
 * whose own slot has run out.
 */
function toolsFedBy(
  slot: number,
  later: readonly Stretch[],
  place: number,
  current: ReadonlyMap<number, number>,
  plan: Plan,
  slots: readonly SlotState[],
): Readonly<{ tools: readonly number[]; isSure: boolean }> {
  const { filaments, profile } = plan;
  if (filaments.length === 1) return { tools: filaments.map(({ tool }) => tool), isSure: true };
  const atWork = extruded(plan, place - NEARBY, place + NEARBY);
  const unfed = filaments.filter(({ tool }) => !current.has(tool) && atWork.has(tool));
  const alike = unfed.filter((filament) => looksLike(filament, slots[slot - 1]));
  const firstUse = ({ tool }: PlannedFilament) => profile?.toolChanges.values.indexOf(tool) ?? tool;
  const [next, another] = (alike.length > 0 ? alike : unfed).toSorted((a, b) => firstUse(a) - firstUse(b));
  if (next) return { tools: [next.tool], isSure: another === undefined };
  // An empty slot is committed only once it has settled.
  const emptied = [...current].find(
    ([tool, own]) => atWork.has(tool) && later.some(({ spools }) => spools[own - 1] === EMPTY),
  );
  return { tools: [...current].flatMap(([tool, own]) => (own === emptied?.[1] ? tool : [])), isSure: true };
}

/**
 * The spool that fed from `slot` in stretch `index`, or null. A spool that has run out still feeds what is in the tube.
 * An unknown spool is taken to be the one that is later linked to the slot, unless the slot is emptied first.
 */
function spoolAt({ stretches, end }: Track, slot: number, index: number): string | null {
  const spools = stretches.map((stretch) => stretch.spools[slot - 1] ?? null);
  // A spool that is found after an unobserved ending may have been loaded since.
  if (end && (end.unseenSeconds ?? 0) > 0 && spools.length > 1 && isPoint(stretches.at(-1)))
    spools[spools.length - 1] = spools.at(-2) ?? null;
  const earlier = spools.slice(0, index + 1).findLastIndex((spool) => spool !== EMPTY);
  const from = earlier >= 0 ? earlier : spools.findIndex((spool) => spool !== EMPTY);
  return spools.slice(Math.max(0, from)).find((spool) => spool !== null) || null;
}

const isPoint = (stretch: Stretch | undefined) =>
  stretch?.from.fileShare === stretch?.to.fileShare && stretch?.from.progress === stretch?.to.progress;

/** The machine to meter with. A loaded tray counts at once, but an empty one only when settled, since sensors flap. */
export function meteredMachine(
  printer: ConnectedPrinter,
  report: PrinterReport,
  emptied: readonly EmptiedTray[],
): Machine {
  const committed = printer.connection.machine;
  const machine = withEmptied(null, committed, emptied) ?? committed;
  const loaded = reportedMachine(report)?.trays.filter((tray) => tray.loaded !== false) ?? [];
  const trays = machine.trays.map(
    (old) => loaded.find(({ slot, label }) => slot === old.slot && label === old.label) ?? old,
  );
  return { ...machine, trays };
}

/**
 * Keeps a slot's spool unknown while its tray is running empty. The records may name a spool that had already left it.
 */
export function untilEmptied(spools: Stretch['spools'], { stretches }: Track, { trays }: PrinterReport) {
  const before = stretches.at(-1)?.spools ?? [];
  return spools.map((spool, index) => {
    const tray = trays.find(({ slot }) => slot === index + 1);
    const isEmptying = tray?.loaded === false && !tray.external && spool !== EMPTY;
    return isEmptying && before[index] === null ? null : spool;
  });
}
