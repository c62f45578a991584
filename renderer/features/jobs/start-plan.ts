/** What the start form shows and sends: a slot and spool for each tool, and the reasons against starting. */
import type { NextJob } from '#shared/dispatch/schedule.ts';
import type { CommandInput, SingleInput } from '#shared/domain/commands.ts';
import type { Job, Printer, Shop, Table } from '#shared/domain/model.ts';
import {
  acceptanceKey,
  isHard,
  isUnavailability,
  needsLoading,
  toolsToLink,
} from '#shared/domain/preflight/blockers.ts';
import type { Blocker } from '#shared/domain/preflight/schema.ts';
import { ShopFacts } from '#shared/domain/preflight/facts.ts';
import { isPrintingElsewhere } from '#shared/domain/preflight/filament.ts';
import { jobBlockers } from '#shared/domain/preflight/job-blockers.ts';
import type { Choice, MappedMaterial } from '#shared/domain/preflight/mapping.ts';
import { allBlockers, type Preflight, preflight } from '#shared/domain/preflight/preflight.ts';
import { NEEDS_CLEARING } from '#shared/domain/machines/schema.ts';
import type { Requirements } from '#shared/domain/preflight/requirements.ts';
import type { MachineStatus } from '#shared/domain/machines/status.ts';
import type { SlotState } from '#shared/domain/machines/slot-states.ts';
import { isSubstitute } from '#shared/domain/prints/substitutes.ts';
import { settingsOf } from '#shared/domain/settings/schema.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { toolField } from '../../components/forms/schemas/material-list.ts';
import { weakMemo } from '../../lib/collections.ts';

/** The records, and the connected printers' statuses as of the last change that matters to preflight. */
export type QueueShop = Shop & Readonly<{ statuses?: ReadonlyMap<string, MachineStatus> }>;

/** One way to feed the tools: after loading spools, or from what is loaded. */
type Supply = Readonly<{
  /** Changes with the mapping, so that a choice does not carry over to other spools. */
  key: string;
  mapping: readonly MappedMaterial[];
  /** The number of spools that the person has to load or move first. */
  loads: number;
  /** The spools to load that the printer already reports, so they only have to be linked. */
  links: readonly string[];
  clearPlate: boolean;
  /** The blockers that a person accepts by starting anyway. */
  warnings: readonly Blocker[];
  /** The blockers that cannot be accepted. Nothing starts while there are any. */
  blockers: readonly Blocker[];
  /** Records the loads and starts. It accepts no blocker but `warnings`. */
  command: CommandInput;
  /** Only records the loads. Null unless the printer still reports something else in their slots. */
  recordLoads: CommandInput | null;
}>;

export type StartPlan = Readonly<{
  requirements: Requirements;
  slots: readonly SlotState[];
  /** The ways to feed the tools. If there are two, the person has to choose. */
  supplies: readonly Supply[];
  /** The chosen supply, or else the first. */
  shown: Supply;
  canStart: boolean;
}>;

export const factsOf = weakMemo((shop: QueueShop) => new ShopFacts(shop, shop.statuses));

/** The value of a tool's field that chooses a slot, whatever its spool. */
export const slotValue = (slot: number) => `/${slot}`;

/**
 * Returns null until a printer is chosen.
 * @param values the form's `printer`, `supply` and `acceptParts`, and for each tool a spool or `slotValue`, or else a blank
 * @param next the planner's next jobs, whose spools are suggested
 */
export function planStart(
  shop: QueueShop,
  job: Job,
  values: Partial<Record<string, string>>,
  next?: ReadonlyMap<string, Pick<NextJob, 'job' | 'chosen'>> | null,
): StartPlan | null {
  const printer = shop.printers.get(values.printer);
  if (!printer) return null;
  const facts = factsOf(shop);
  const { requirements } = facts.compatibility(job, printer);
  const chosen = requirements.tools.flatMap(({ entry: { tool } }): Choice[] => {
    const value = values[toolField(tool, 'spool')] ?? '';
    if (value === '') return [];
    return [shop.spools.has(value) ? { tool, spool: value } : { tool, slot: Number(value.slice(1)) }];
  });
  const planned = next?.get(printer.id);
  const wanted = chosen.length === 0 && planned?.job === job.id ? planned.chosen : chosen;
  const withoutShelf = preflight(facts, job, printer, { chosen });
  // A tool for which the records have no spool to offer prints from a slot without one.
  const unrecorded = requirements.tools.flatMap(({ entry }, index): Choice[] => {
    const { tool, spool, slot = null } = { ...entry, ...withoutShelf.mapping[index] };
    const isOffered = facts.finder
      .inShop(entry)
      .some((offer) => !isPrintingElsewhere(offer.spool, printer.id));
    return spool !== null || slot === null || isOffered ? [] : [{ tool, slot }];
  });
  const suggested = preflight(facts, job, printer, { chosen: [...wanted, ...unrecorded], shelf: true });
  const { slots } = facts.about(printer);
  const acceptParts = values.acceptParts === 'yes';
  const first = supplyOf(shop, job, printer, suggested, suggested.mapping.filter(needsLoad), acceptParts);
  const asLoaded =
    first.loads > 0 && [withoutShelf, suggested].find((mapping) => printsAsLoaded(mapping, slots));
  const supplies = asLoaded ? [first, supplyOf(shop, job, printer, asLoaded, [], acceptParts)] : [first];
  const picked = asLoaded ? supplies.find(({ key }) => key === values.supply) : first;
  return { requirements, slots, supplies, shown: picked ?? first, canStart: picked?.blockers.length === 0 };
}

export const needsLoad = ({ spool, slot, loadInto }: MappedMaterial): boolean =>
  spool !== null && (slot === null || loadInto !== null);

const printsAsLoaded = ({ mapping, blockers }: Preflight, slots: readonly SlotState[]) =>
  mapping.every(({ slot }) =>
    slots.some((state) => state.slot === slot && (state.linked ?? state.content ?? state.tray?.loaded)),
  ) && blockers.every((blocker) => !isHard(blocker) || isUnavailability(blocker));

function supplyOf(
  shop: QueueShop,
  job: Job,
  printer: Printer,
  checked: Preflight,
  loads: readonly MappedMaterial[],
  acceptParts: boolean,
): Supply {
  const { mapping, requirements } = checked;
  const moves = new Map<string, number>();
  for (const { spool: id, slot, loadInto } of loads) {
    const spool = shop.spools.get(id);
    if (!spool || loadInto === null || moves.has(spool.id) || isPrintingElsewhere(spool, printer.id))
      continue;
    // A print that is only recorded takes its spools from the shelf by itself.
    if (requirements.isSent || slot !== null) moves.set(spool.id, loadInto);
  }
  const spools = chosenSpools(
    mapping.map((assignment) =>
      assignment.spool === null
        ? assignment
        : { ...assignment, slot: moves.get(assignment.spool) ?? assignment.slot },
    ),
    requirements.isSent,
  );
  const after = afterMoves(shop, printer, moves);
  const isContradicted = [...moves.values()].some(
    (slot) => after.facts.about(after.printer).slots[slot - 1]?.inDoubt,
  );
  const isUnfed = spools.length < mapping.length;
  const all =
    isContradicted || isUnfed
      ? [...checked.blockers, ...checked.manual.filter(needsLoading)]
      : preflight(after.facts, job, after.printer, { chosen: spools }).blockers;
  const reasons = [
    ...jobBlockers(job, requirements, settingsOf(shop)),
    ...all.filter(({ code }) => code !== NEEDS_CLEARING),
  ];
  // Without filament for each tool, there is nothing to accept.
  const isFinal = (blocker: Blocker) =>
    isHard(blocker) || (isUnfed && !isUnavailability(blocker)) || (isContradicted && needsLoading(blocker));
  const warnings = reasons.filter((blocker) => !isFinal(blocker));
  const clearPlate = all.some(({ code }) => code === NEEDS_CLEARING);
  const start: SingleInput = {
    type: 'job.start',
    id: job.id,
    printer: printer.id,
    spools,
    cleared: clearPlate,
    ...(warnings.length > 0 && { anyway: true, seen: warnings.map(acceptanceKey) }),
    ...(acceptParts && isSubstitute(job, warnings) && { acceptParts }),
  };
  const commands = [...moves].flatMap(([id, slot]): SingleInput[] => {
    const move = { type: 'spool.move', id, printer: printer.id, slot, replace: true } as const;
    const replaced = printer.loaded[slot - 1];
    // Otherwise the two would change places, which nobody has confirmed.
    const unloads = replaced && !moves.has(replaced) && shop.spools.get(id)?.printer === printer.id;
    return unloads ? [{ type: 'spool.move', id: replaced }, move] : [move];
  });
  const toLink = toolsToLink(allBlockers(checked));
  return {
    key: JSON.stringify([printer.id, loads.length, spools]),
    mapping,
    loads: new Set(loads.map(({ spool }) => spool)).size,
    links: distinct(
      loads.flatMap(({ tool, spool }) => (spool !== null && toLink.includes(tool) ? spool : [])),
    ),
    clearPlate,
    warnings,
    blockers: reasons.filter(isFinal),
    command: commands.length === 0 ? start : { type: 'batch', commands: [...commands, start] },
    recordLoads: isContradicted ? { type: 'batch', commands } : null,
  };
}

/** The shop as it will be once the spools are recorded in their slots. */
function afterMoves(shop: QueueShop, printer: Printer, moves: Table<number>) {
  if (moves.size === 0) return { facts: factsOf(shop), printer };
  const spools = new Map(shop.spools);
  const loaded = printer.loaded.map((id) => (moves.has(id) ? null : id));
  for (const [id, slot] of moves) {
    const spool = spools.get(id);
    const held = loaded[slot - 1];
    const replaced = held ? spools.get(held) : undefined;
    if (replaced) spools.set(replaced.id, { ...replaced, printer: null, slot: null });
    if (spool) spools.set(id, { ...spool, printer: printer.id, slot, doubt: null });
    loaded[slot - 1] = id;
  }
  const { filaments, jobs, files, parts, printers, statuses } = shop;
  const facts = new ShopFacts({ filaments, jobs, files, parts, spools, printers }, statuses);
  return { facts, printer: { ...printer, loaded: Array.from(loaded, (id) => id ?? null) } };
}

/** The `spools` of a start command, so that the shop uses exactly what the operator saw. */
export const chosenSpools = (mapping: readonly MappedMaterial[], withSlots: boolean) =>
  mapping.flatMap(({ tool, spool, slot }): Choice[] => {
    if (spool === null) return slot === null ? [] : [{ tool, slot }];
    return [{ tool, spool, ...(withSlots && slot !== null && { slot }) }];
  });
