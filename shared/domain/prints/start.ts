/**
 * Starts a print: chooses the printer and spools, checks that the job fits, and reserves the copy's filament
 * on those spools. A printer runs at most one print at a time.
 */
import { z } from 'zod';
import type { CommandResult, Meta } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { newConfirmation } from '../machines/confirmation.ts';
import { Decision } from '../dispatch/schema.ts';
import { planEjection } from '../ejection/rules.ts';
import { newRecord } from '../fields.ts';
import { keepColours } from '../jobs/colours.ts';
import { jobForTransition } from '../jobs/handlers.ts';
import { perTool, Tool } from '../jobs/materials.ts';
import type { Job, LibraryFile, Printer, PrintMaterial } from '../model.ts';
import { type Attempt, printFields, reservationsOf } from './schema.ts';
import { insufficientFilament, releaseWaiting, reservePrint, reserveWaiting } from '../jobs/reservations.ts';
import { awaitsApproval, isCovered, waitingCopies } from '../jobs/schema.ts';
import { acceptanceKey, isHard } from '../preflight/blockers.ts';
import type { Blocker, BlockerCode } from '../preflight/schema.ts';
import { factsIn, jobPlateFor } from '../preflight/facts.ts';
import { isPrintingElsewhere } from '../preflight/filament.ts';
import { viewIn } from '../jobs/figures.ts';
import { NEEDS_CLEARING } from '../machines/schema.ts';
import type { Choice } from '../preflight/mapping.ts';
import { mappedContent, type Preflight, preflight } from '../preflight/preflight.ts';
import { ById, command, isResult, notFound, refuse, retired } from '../handler.ts';
import { load, mount, slotOf, unload } from '../slots/slots.ts';
import { Slots } from '../quantities.ts';
import { Id } from '../text.ts';
import { withMaterialTotals } from './usage.ts';
import { countingPartsFor } from '../jobs/files.ts';
import type { JobPlate } from '../jobs/plates.ts';
import { awaitsSlicing, libraryOf } from '../parts/plates.ts';
import { isSubstitute } from './substitutes.ts';
import { recountParts } from './rejects.ts';
import { isFromV1 } from '../access/actor.ts';
import { CONTROL_OFF, editConnection, renewConsent, resetFailuresIfDone } from '../machines/connected.ts';
import type { Traits } from '../printers/connection-schema.ts';
import { uploadFormat } from '../machines/sliced-for.ts';
import { runningPrints } from './lookup.ts';
import { mixedContents } from './members.ts';

const ToolChoice = z.object({ tool: Tool, spool: Id.optional(), slot: Slots.optional() });

export const startJob = command(
  {
    permission: 'prints.control',
    summary: 'Start printing a copy. Specify the printer and spool if the job does not determine them.',
    sets: ['jobs.status', 'printers.print'],
  },
  ById.extend({
    /** Required if the job is not assigned to a printer. */
    printer: Id.optional(),
    /** The spool for the first material. */
    spool: Id.optional(),
    /** The spool or slot for any of the tools. The others get their assigned spool, or else what is loaded. */
    spools: perTool(ToolChoice).optional(),
    /** The operator confirms that the build plate is clear. */
    cleared: z.boolean().default(false),
    /** Accepts the soft blockers, such as another colour. The hard ones cannot be overridden. */
    anyway: z.boolean().default(false),
    /** Counts the parts for the job's order even if they are in another material or colour. */
    acceptParts: z.boolean().optional(),
    /** Limits `anyway` to the blockers that a person has seen, by their `key`. */
    seen: z.array(z.string().max(2_000)).max(200).optional(),
    decision: Decision.optional().meta({
      description: 'Why automatic dispatch proposed this start. If given, the start is treated as automatic.',
    }),
  }),
  (draft, body, meta) => {
    const job = jobForTransition(draft, body.id, ['Queued', 'Running'], 'Running', meta);
    if (isResult(job)) return job;
    const covering = isCovered(job) ? draft.get('prints', job.coveredBy.at(-1)) : undefined;
    if (covering) return refuse({ code: 'covered', params: { job: job.id, printer: covering.printer } });
    if (waitingCopies(job) === 0)
      return refuse({ code: 'invalidTransition', params: { job: job.id, from: job.status, to: 'Running' } });
    if (awaitsApproval(job)) return refuse({ code: 'unapproved', params: { job: job.id } });
    if (runningPrints(draft, job).some(({ attempt }) => attempt?.cancelsJob))
      return refuse({ code: 'jobEnded', params: { job: job.id } });
    if (job.held) return refuse({ code: 'held', params: { job: job.id } });
    const printer = choosePrinter(draft, job, body.printer);
    if (isResult(printer)) return printer;
    const refusal = checkConnection(draft, job, printer, meta);
    if (refusal !== null) return refusal;
    if (printer.print !== null) {
      const running = draft.get('prints', printer.print);
      return refuse({ code: 'printerBusy', params: { printer: printer.id, job: running?.job ?? '' } });
    }
    const chosen = checkChoices(draft, job, printer, body);
    if (isResult(chosen)) return chosen;
    const checked = preflight(factsIn(draft), job, printer, { chosen });
    const refused = isFromV1(meta)
      ? checkRecord(job, printer, checked)
      : checkStart(job, printer, checked, body);
    return refused ?? createPrint(draft, job, printer, checked, body, meta);
  },
);

function choosePrinter(draft: Draft, job: Job, requested: Id | undefined): Printer | CommandResult {
  if (job.printer !== null && requested !== undefined && requested !== job.printer)
    return refuse({ code: 'notOfJob', params: { job: job.id, kind: 'printer', id: requested } });
  const id = job.printer ?? requested;
  if (id === undefined) return refuse({ code: 'choiceRequired', params: { job: job.id, detail: 'printer' } });
  const printer = draft.get('printers', id);
  if (printer === undefined) return notFound('printers', id);
  return printer.retired ? retired('printers', id) : printer;
}

/** Returns a refusal if a connected printer cannot take the job. A job without a library file is only recorded, unless its file is yet to be sliced. */
function checkConnection(draft: Draft, job: Job, printer: Printer, meta: Meta): CommandResult | null {
  const { id, connection } = printer;
  if (connection === null) return null;
  if (isFromV1(meta)) return refuse({ code: 'connectedToV1', params: { printer: id } });
  const { fileId } = jobPlateFor(libraryOf(draft), job, printer);
  if (fileId === null) {
    const { name, part } = viewIn(draft, job);
    return part !== null && awaitsSlicing(libraryOf(draft), { part })
      ? refuse({ code: 'notSlicedYet', params: { name } })
      : null;
  }
  if (!draft.settings.printerControl) return CONTROL_OFF;
  return draft.get('files', fileId) ? null : refuse({ code: 'fileDeleted', params: { job: job.id } });
}

/**
 * The upload is named like `Bracket-P-0042-m5d4ruo0.gcode`. The time keeps the name unique when a restored backup
 * reuses print ids.
 */
function newAttempt(
  { name, format }: LibraryFile,
  traits: Traits,
  print: Id,
  at: number,
  hasSnippet: boolean,
): Omit<Attempt, 'accepted'> {
  const words =
    name
      .replace(/(?:\.gcode)?\.\w+$/i, '')
      .slice(0, 24)
      .match(/[A-Za-z0-9]+/g) ?? [];
  // A snippet can be added to a 3MF, but binary G-code and a UFP have to be unpacked to plain G-code first.
  const extension = uploadFormat(traits, hasSnippet && format !== '3mf' ? 'gcode' : format) ?? format;
  const fileName = `${[...words, print, Math.floor(at).toString(36)].join('-')}.${extension}`;
  return {
    state: 'uploading',
    fileName,
    runId: null,
    sentAt: null,
    began: false,
    cancelRequested: false,
    cancelsJob: false,
    reason: null,
  };
}

type Requested = Readonly<{ spool?: Id | undefined; spools?: readonly Choice[] | undefined }>;

/** Expands `spool`, the shorthand for the first tool. */
export const choicesOf = ({ materials }: JobPlate, { spool, spools = [] }: Requested): readonly Choice[] =>
  spool === undefined ? spools : [...spools, { tool: materials[0]?.tool ?? 0, spool }];

/** Returns the requested spools, or a refusal if one is unusable or contradicts the job. */
function checkChoices(
  draft: Draft,
  job: Job,
  printer: Printer,
  requested: Requested,
): readonly Choice[] | CommandResult {
  const jobPlate = jobPlateFor(libraryOf(draft), job, printer);
  const chosen = choicesOf(jobPlate, requested);
  for (const { tool, spool: id, slot = 1 } of chosen) {
    const entry = jobPlate.materials.find((material) => material.tool === tool);
    if (entry === undefined) return refuse({ code: 'noSuchTool', params: { job: job.id, tool } });
    if (slot > printer.slots)
      return refuse({ code: 'noSuchSlot', params: { printer: printer.id, slots: printer.slots } });
    if (id === undefined) continue;
    if (chosen.some((other) => other.tool === tool && other.spool !== id))
      return refuse({ code: 'materialsConflict', params: { field: 'spool' } });
    if (entry.spool !== null && entry.spool !== id)
      return refuse({ code: 'notOfJob', params: { job: job.id, kind: 'spool', id } });
    const spool = draft.get('spools', id);
    if (spool === undefined) return notFound('spools', id);
    if (spool.retired) return retired('spools', id);
  }
  return chosen;
}

type Acceptance = Readonly<{ anyway?: boolean; seen?: readonly string[] | undefined }>;

const accepts = ({ anyway = false, seen }: Acceptance, blocker: Blocker) =>
  anyway && !isHard(blocker) && (seen?.includes(acceptanceKey(blocker)) ?? true);

/** Returns a refusal if a person cannot start the print as they have asked, otherwise null. */
export function checkStart(
  job: Job,
  printer: Printer,
  { mapping, blockers }: Preflight,
  { cleared = false, ...acceptance }: Acceptance & Readonly<{ cleared?: boolean }>,
): CommandResult | null {
  const reasons = blockers.filter(({ code }) => !(cleared && (code === NEEDS_CLEARING || code === 'prompt')));
  const left = reasons.filter((blocker) => !accepts(acceptance, blocker));
  const isUnfed = mapping.some(({ spool, slot }) => spool === null && slot === null);
  if (left.length === 0 && !isUnfed) return null;
  if (left.length > 0 && left.every((blocker) => blocker.code === 'noSpool' && blocker.has === undefined))
    return refuse({ code: 'choiceRequired', params: { job: job.id, detail: 'spool' } });
  const [short] = left;
  if (short?.code === 'grams' && left.every(({ code }) => code === 'grams'))
    return insufficientFilament(short.spool, short.freeMg, short.wantsMg);
  return refuse({ code: 'doesNotFit', params: { job: job.id, printer: printer.id, reasons } });
}

const REFUSED_IN_V1: ReadonlySet<BlockerCode> = new Set(['busy', 'retired', 'noSpool', 'shortfall', 'grams']);

/**
 * Like `checkStart`, for `/api/v1`. That API only keeps records, so it requires no more than a free printer
 * and enough filament.
 */
function checkRecord(job: Job, printer: Printer, checked: Preflight): CommandResult | null {
  const blockers = checked.blockers.filter(({ code }) => REFUSED_IN_V1.has(code));
  return checkStart(job, printer, { ...checked, blockers }, {});
}

/** Loads the mapping's spools into the printer and returns the new print's materials. */
function mountSpools(
  draft: Draft,
  printer: Printer,
  { mapping, requirements }: Preflight,
): readonly PrintMaterial[] {
  const materials = mapping.map(({ loadInto, ...mapped }) => {
    const spool = draft.get('spools', mapped.spool);
    const hasPlace =
      loadInto !== null && mapped.slot === null && (requirements.isFixed || requirements.isSent);
    if (spool && hasPlace && !isPrintingElsewhere(spool, printer.id)) {
      unload(draft, draft.get('printers', printer.id)?.loaded[loadInto - 1], '');
      load(draft, spool.id, printer.id, loadInto);
    }
    // A spool that a person will load during this print is taken out of an idle printer, so that no print
    // starts on it there.
    const isIdleElsewhere = spool?.printer && spool.printer !== printer.id && spool.printingMg === 0;
    if (mapped.byHand && isIdleElsewhere) unload(draft, spool.id, '');
    return { ...mapped, spool: mapped.spool ?? '', usedMg: 0, earlier: [] };
  });
  const current = materials.flatMap(({ spool, byHand }) => (byHand ? [] : spool));
  // A spool that is needed only after another runs out keeps its slot, unless there is no other room.
  for (const keep of [reservationsOf({ materials }).map(({ spool }) => spool), current])
    for (const spool of current) mount(draft, spool, printer.id, keep);
  return materials.map((material) =>
    material.spool === '' || material.byHand
      ? material
      : { ...material, slot: slotOf(draft, material.spool, printer.id) },
  );
}

/**
 * Only the printer's owner sees the filament sensors, so `anyway` also accepts an empty one, unless `seen` leaves that
 * out.
 */
const EMPTY_SENSOR: Blocker = { code: 'noFilament' };

function createPrint(
  draft: Draft,
  job: Job,
  printer: Printer,
  checked: Preflight,
  acceptance: Acceptance &
    Readonly<{ cleared: boolean; acceptParts?: boolean | undefined; decision?: Decision | undefined }>,
  meta: Meta,
): CommandResult {
  const { operator, workstation } = meta.actor;
  const id = draft.newId('prints');
  const { jobPlate } = checked.requirements;
  const contentOf = mappedContent(factsIn(draft), printer, checked);
  const substitute = isSubstitute(job, checked.blockers) && !(acceptance.acceptParts && job.order !== null);
  const kept = viewIn(draft, isFromV1(meta) ? job : keepColours(job, jobPlate, id, contentOf));
  const started: Job = {
    ...countingPartsFor(draft, kept, jobPlate),
    status: 'Running',
    print: id,
    running: job.running + 1,
  };
  draft.put('jobs', started);
  // A start through `/api/v1` only keeps a record, so it must not end a printer's maintenance.
  const state = isFromV1(meta) && printer.state === 'maintenance' ? 'maintenance' : 'ready';
  const cycles = acceptance.cleared ? 0 : printer.cycles;
  draft.put('printers', { ...printer, print: id, state, cycles });
  resetFailuresIfDone(draft, printer);
  const upload = printer.connection && draft.get('files', jobPlate.fileId);
  editConnection(draft, printer.id, {
    failure: null,
    confirmation: upload ? newConfirmation(meta.at, id) : null,
  });
  if (upload) renewConsent(draft, printer.id, 'confirmation');
  const materials = mountSpools(draft, printer, checked);
  const accepted = [...checked.blockers, EMPTY_SENSOR]
    .filter((blocker) => accepts(acceptance, blocker))
    .map(acceptanceKey);
  const ejection = planEjection({ ...printer, cycles }, checked.requirements);
  draft.put(
    'prints',
    newRecord(printFields, {
      id,
      job: job.id,
      printer: printer.id,
      ...withMaterialTotals(materials),
      fileId: jobPlate.fileId,
      plateIndex: jobPlate.plateIndex,
      parts: jobPlate.partsPerPlate,
      ...(jobPlate.member && mixedContents(draft, job, jobPlate)),
      estimateSeconds: jobPlate.estimateSeconds,
      substitute,
      decision: acceptance.decision ?? null,
      recordOnly: jobPlate.fileId === null,
      attempt: upload
        ? {
            ...newAttempt(upload, printer.connection.traits, id, meta.at, ejection?.source === 'snippet'),
            accepted,
            ...(ejection && { ejection }),
          }
        : null,
      startedAt: meta.at,
      operator,
      workstation,
    }),
  );
  releaseWaiting(draft, job);
  reserveWaiting(draft, started);
  reservePrint(draft, { materials });
  return recountParts(draft, job.id, meta.at);
}
