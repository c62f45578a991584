/**
 * Decides whether a job's plate can print on a printer, and from which slots. The screens, the planner, `job.start` and
 * the owner's last check all ask here, and nothing else decides what fits. See docs/development/printing.md#preflight.
 */
import { filamentSuits } from '../jobs/suitability.ts';
import { jobPlateWithFile } from '../jobs/plates.ts';
import type { Job, Printer } from '../model.ts';
import { type Content, contentOf, unrecordedIn } from '../machines/slot-states.ts';
import type { TrayFacts } from '../machines/schema.ts';
import type { AttemptedPrint } from '../prints/schema.ts';
import { recordBlockers } from './availability.ts';
import { acceptanceKey, severityOf } from './blockers.ts';
import type { Blocker } from './schema.ts';
import type { ShopFacts } from './facts.ts';
import { type Mapping, type MappingOptions, mapTools } from './mapping.ts';
import { canFeed, type Requirements, type ToolNeed } from './requirements.ts';

export type Preflight = Omit<Mapping, 'blockers'> &
  Readonly<{
    requirements: Requirements;
    /** The hard and soft blockers. If there are none, a person can start the print without a warning. */
    blockers: readonly Blocker[];
    /** What prevents only an automatic start. */
    manual: readonly Blocker[];
  }>;

export function preflight(
  facts: ShopFacts,
  job: Job,
  printer: Printer,
  options: MappingOptions = {},
): Preflight {
  const { print } = options;
  const { requirements, blockers: incompatible } = facts.compatibility(
    job,
    printer,
    print && jobPlateWithFile(facts.records, job, print),
  );
  const mapped = mapTools(facts, requirements, job, printer, options);
  const all: Blocker[] = recordBlockers(printer, print?.id);
  // The live status is ignored if the records already say that the printer is busy, or if PrintRaft only
  // records this print.
  if (requirements.isSent && !all.some(({ code }) => code === 'busy'))
    all.push(
      ...facts.about(printer).statusBlockers,
      ...settlingSlots(facts, printer, requirements, mapped),
      ...emptySensors(facts, printer, requirements),
    );
  if (job.printer !== null && job.printer !== printer.id)
    all.unshift({ code: 'otherPrinter', printer: job.printer });
  const blockers: Blocker[] = [];
  const manual: Blocker[] = [];
  // If the file was sliced for another polymer, no filament would help, so the blockers about spools are left out.
  const isWrongPolymer = incompatible.some(({ code }) => code === 'slicedMaterial');
  for (const blocker of all.concat(
    print ? incompatible.filter(({ code }) => code !== 'mixedPlate') : incompatible,
    isWrongPolymer ? [] : mapped.blockers,
  ))
    (severityOf(blocker) === 'manual' ? manual : blockers).push(blocker);
  const { mapping, changes, otherColours } = mapped;
  return { requirements, mapping, changes, otherColours, blockers, manual };
}

/** Returns what each tool of a mapping would print from, or null if that is unknown. */
export const mappedContent =
  (facts: ShopFacts, printer: Printer, { mapping }: Pick<Mapping, 'mapping'>) =>
  (tool: number): Content | null => {
    const { spool = null, slot, byHand } = mapping.find((assignment) => assignment.tool === tool) ?? {};
    const found = facts.finder.get(spool);
    if (found) return contentOf(found.filament);
    return byHand ? null : (facts.about(printer).slots[(slot ?? 0) - 1]?.content ?? null);
  };

/**
 * Blocks a start while a slot that it might use has changed and the records do not show that yet. `apply`
 * would map the tools by the slot's old contents.
 */
function settlingSlots(
  facts: ShopFacts,
  printer: Printer,
  { tools }: Requirements,
  { mapping }: Mapping,
): Blocker[] {
  const { unsettled, statusBlockers } = facts.about(printer);
  const suits = ({ entry }: ToolNeed, slot: number) => {
    const unrecorded = unrecordedIn(printer)[slot - 1];
    return unrecorded
      ? filamentSuits(entry, unrecorded)
      : facts.finder
          .loadedIn(printer, entry)
          .some(({ spool }) => spool.slot === slot && spool.doubt === null);
  };
  const mightUse = ({ slot, loaded }: TrayFacts) =>
    mapping.some((mapped) => mapped.slot === slot) ||
    tools.some((need) => loaded !== false && canFeed(need, { slot }) && suits(need, slot));
  const tray = statusBlockers.length === 0 ? unsettled.find(mightUse) : undefined;
  return tray ? [{ code: 'settling', slot: tray.label }] : [];
}

/**
 * Blocks the tools whose sensor sees no filament. Firmware pauses only when a sensor changes during a print, so a print
 * that begins without filament would run to its end.
 */
export function emptySensors(
  facts: ShopFacts,
  printer: Printer,
  { tools, isFixed }: Requirements,
): Blocker[] {
  // A printer that maps tools reports its sensor only while every tool feeds from the spool holder.
  return facts
    .about(printer)
    .emptyTools.filter((tool) => !isFixed || tools.some(({ entry }) => entry.tool === tool))
    .map((tool) => ({ code: 'noFilament', ...(isFixed && printer.slots > 1 && { tool }) }));
}

/** Everything that prevents an automatic start. */
export const allBlockers = ({ blockers, manual }: Preflight): readonly Blocker[] => blockers.concat(manual);

/** Checks a print again before its start is sent. Returns the blockers that have appeared since it was started. */
export function newBlockers(facts: ShopFacts, job: Job, printer: Printer, print: AttemptedPrint): Blocker[] {
  const result = preflight(facts, job, printer, { print });
  return (print.decision === null ? result.blockers : allBlockers(result)).filter(
    // `settling` is ignored, because this check reads the live status and need not wait for the records.
    (blocker) => blocker.code !== 'settling' && !print.attempt.accepted.includes(acceptanceKey(blocker)),
  );
}
