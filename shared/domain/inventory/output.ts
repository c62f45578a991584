/**
 * Compares what a job makes with what its order or its minimum stock asked for. The job's own fields are not trusted,
 * since they can be edited.
 */
import { distinct } from '../../lib/arrays.ts';
import { actorCan } from '../access/actor.ts';
import { isSameValue } from '../canonical.ts';
import { edit, forbidden, refuse } from '../handler.ts';
import { goodPartsOn } from '../jobs/parts.ts';
import { isOwned, type JobMaterial } from '../jobs/schema.ts';
import { filamentSuits, suitsByTray, trayColour } from '../jobs/suitability.ts';
import { jobPlateWithFile } from '../jobs/plates.ts';
import { type Content, contentOf, type SpoolWithFilament } from '../machines/slot-states.ts';
import type { Job, JobView, Print, Printer, PrintMaterial } from '../model.ts';
import { canBeSameMaterial, entryOf, libraryOf } from '../parts/plates.ts';
import { isSamePlate, type MadeOf, type PartChoice } from '../parts/schema.ts';
import { madeOf, sameAs, suiting } from '../parts/stock.ts';
import { viewIn } from '../jobs/figures.ts';
import { factsIn } from '../preflight/facts.ts';
import { recountJobs } from '../prints/assignment.ts';
import { isFullyShipped, otherPartOf } from '../prints/substitutes.ts';
import type { CommandResult, Meta } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';
import { wantedBy } from '../catalogue/colours.ts';
import { findOwnedJob } from './owned-jobs.ts';
import { minimumsIn, usableIn } from './stock.ts';
import { mixedContents } from '../prints/members.ts';

/** What the job's order or minimum stock asks for. */
const choiceFor = (draft: Draft, job: Job): PartChoice | undefined =>
  draft.get('orders', job.order)?.items.find(({ jobs }) => jobs.includes(job.id)) ??
  (job.part === null || job.stockKey === null
    ? undefined
    : minimumsIn(draft, job.part).get(job.stockKey)?.choice);

/**
 * Whether parts of this material and colour will do for the job's order or minimum stock. An operator may
 * have allowed any colour.
 */
function isWanted(draft: Draft, job: Job, made: MadeOf): boolean {
  const choice = choiceFor(draft, job);
  const allowsAnyColour = job.anyColour && job.ownColourRule;
  if (choice && !allowsAnyColour) return usableIn(draft, choice, job.anyColour)(made);
  const wanted = choice ? wantedBy(libraryOf(draft), choice, job.anyColour) : job.materials;
  return suiting(wanted.map((entry) => (allowsAnyColour ? { ...entry, colourRequired: false } : entry)))(
    made,
  );
}

const filamentOf = (draft: Draft, spool: Id | null) =>
  draft.get('filaments', draft.get('spools', spool)?.filament);

/**
 * A job's material as it will certainly be printed: in the filament's colour if that is known, or else in the required
 * colour, or else in an unknown one.
 */
function printedIn(entry: JobMaterial, content?: Content | null) {
  const { material, colour, colourRequired } = entry;
  const colours = content?.colour ? content : { colour: colourRequired ? colour : null, hex: null };
  return { ...entry, ...colours, material: content?.material ?? material };
}

const spoolsOf = ({ earlier, spool }: PrintMaterial) =>
  [...earlier.filter(({ usedMg }) => usedMg > 0).map((share) => share.spool), spool].filter(Boolean);

/** What a print's parts are made of: its spools, or else what its slots report, or else what its job asked for. */
function madeBy(draft: Draft, print: Print, job: Job, isLoaded: boolean): MadeOf {
  const facts = factsIn(draft);
  const printer = draft.get('printers', print.printer);
  const slots = printer && isLoaded ? facts.about(printer).slots : [];
  const { materials } = jobPlateWithFile(facts.records, job, print);
  return madeOf(
    materials.flatMap((entry, position) => {
      const used = print.materials[position];
      const contents = (used ? spoolsOf(used) : [])
        .flatMap((spool) => facts.finder.get(spool) ?? [])
        .map((found) => (isOnlyByTray(entry, found, printer) ? null : contentOf(found.filament)));
      if (contents.length === 0) return printedIn(entry, slots[(used?.slot ?? 0) - 1]?.content);
      // A part that was finished in another material is not what was asked for.
      const otherMaterials = contents.filter(
        (content) => !canBeSameMaterial(content?.material ?? null, entry.material),
      );
      return (otherMaterials.length > 0 ? otherMaterials : contents).map((content) =>
        printedIn(entry, content),
      );
    }),
  );
}

/**
 * Whether a spool suits only because of the colour that its tray reports. Its parts then count as having the
 * colour that was asked for.
 */
const isOnlyByTray = (entry: JobMaterial, found: SpoolWithFilament, printer: Printer | undefined) =>
  !filamentSuits(entry, found.filament) && suitsByTray(entry, found.filament, trayColour(printer, found));

const filamentsIn = (draft: Draft, { materials }: Print) =>
  materials.map((material) => distinct(spoolsOf(material).map((spool) => filamentOf(draft, spool)?.id)));

/** Judges the print's material and colours again if it is new, or has another job or other filaments. */
function withFilaments(draft: Draft, before: Print, print: Print, job: Job): Print {
  const earlierMadeOf = before.job === job.id ? before.madeOf : null;
  const filaments = filamentsIn(draft, print);
  // If a person corrects an ended print so that no spool is charged, its parts keep their material and
  // colours.
  const isUncharged = print.outcome !== 'running' && filaments.flat().length === 0;
  if (earlierMadeOf && (isUncharged || isSameValue(filaments, filamentsIn(draft, before)))) return print;
  const made = madeBy(draft, print, job, before.outcome === 'running');
  if (earlierMadeOf && sameAs(earlierMadeOf)(made)) return print;
  // A new print is a substitute only if its start said so. Otherwise auto-start would repeat for ever a print
  // that preflight passes.
  const canBeSubstitute = before === print ? print.substitute : !isFullyShipped(draft, before);
  return { ...print, madeOf: made, substitute: canBeSubstitute && !isWanted(draft, job, made) };
}

/**
 * Updates a print's number of parts, and whether it is a substitute, from its plate. A print that was started outside
 * PrintRaft may be matched to its plate late, and a plate may move to another part while it prints or counts as failed.
 */
function withPlate(draft: Draft, before: Print, print: Print, job: Job): Print {
  const isIdentified = !isSamePlate(before, print) && print.rejects.length === 0;
  const isFoundGood = goodPartsOn(before) === 0 && goodPartsOn(print) > 0;
  if (!isIdentified && !isFoundGood && before.outcome !== 'running') return print;
  if (print.members.length > 0) return print;
  const mixed = isIdentified && print.collectedAt === null && mixedContents(draft, job, print);
  if (mixed) return { ...print, ...mixed };
  const otherPart = otherPartOf(draft, print, job);
  const entry = isIdentified ? entryOf(otherPart ?? draft.get('parts', job.part), print) : undefined;
  return {
    ...print,
    parts: entry?.quantity ?? print.parts,
    substitute: print.substitute || Boolean(otherPart),
  };
}

/**
 * Sets a print's `madeOf` and `substitute` when its job, spools or plate have changed. Call this after each
 * command.
 */
export function reviewOutput(draft: Draft): void {
  for (const touched of [...draft.touched()]) {
    const print = touched.table === 'prints' && draft.getLiveOrArchived('prints', touched.id);
    if (!print) continue;
    const { before = print } = touched;
    // An undo restores `madeOf` and `substitute` itself.
    if (print.madeOf !== before.madeOf) continue;
    const job = findOwnedJob(draft, print.job);
    const next = job
      ? withPlate(draft, before, withFilaments(draft, before, print, job), job)
      : { ...print, madeOf: null, substitute: false };
    if (isSameValue(next, print)) continue;
    recountJobs(draft, print, next);
    // The job is put on hold, because a printer that feeds from the wrong slot would otherwise make substitutes all
    // night.
    const isUnattended = print.decision !== null && before.outcome === 'running' && print.outcome === 'done';
    if (job && isUnattended && next.substitute) edit(draft, 'jobs', job.id, { held: true });
  }
}

const PLATE_FIELDS = ['file', 'fileId', 'plateIndex', 'printerModel', 'nozzleUm', 'materials'] as const;

/** Call after `job.edit`. Returns a refusal if the job would now print something that was not asked for, otherwise null. */
export function checkOwnedEdit(draft: Draft, meta: Meta): CommandResult | null {
  for (const touched of draft.touched()) {
    if (touched.table !== 'jobs') continue;
    const before = viewIn(draft, touched.before);
    const job = viewIn(draft, draft.get('jobs', touched.id));
    if (!job || !before || !isOwned(job)) continue;
    const isChanged = (name: keyof JobView) => !isSameValue(before[name], job[name]);
    // These can be edited only on a job that has lost its file. On any other, the part and its plate decide
    // them.
    if (job.fileId === null && (isChanged('part') || isChanged('partsPerPlate')))
      return refuse({ code: 'partFileDeleted', params: { name: before.name } });
    if (!PLATE_FIELDS.some(isChanged) && !isChanged('anyColour')) continue;
    if (!actorCan(draft, meta, 'jobs.manage')) return forbidden('jobs.manage');
    const made = job.materials.map((entry) => {
      const filament = filamentOf(draft, entry.spool);
      return printedIn(entry, filament && contentOf(filament));
    });
    if (!isWanted(draft, job, madeOf(made)))
      return refuse({ code: 'ownedFilament', params: { job: job.id } });
  }
  return null;
}
