/**
 * Starts a print: chooses the printer and spools, checks that the job fits, and reserves the copy's filament
 * on those spools. A printer runs at most one print at a time.
 */
import { z } from 'zod';
import type { CommandResult, Meta } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { newRecord } from '../fields.ts';
import { isOverridable, printerMismatches } from '../jobs/fit.ts';
import { jobForTransition } from '../jobs/handlers.ts';
import { materialsFor, perTool, Tool } from '../jobs/materials.ts';
import type { Job, LibraryFile, Printer, PrintMaterial } from '../model.ts';
import { type Attempt, printFields } from './schema.ts';
import {
  insufficient,
  inventoryOf,
  releaseWaiting,
  reservePrint,
  reserveWaiting,
  waitingCopies,
} from '../jobs/reservations.ts';
import { type SpoolPlan, SpoolPlanner } from '../jobs/spool-plan.ts';
import { ById, command, isResult, notFound, refuse, retired } from '../handler.ts';
import { mount, slotOf } from '../printers/slots.ts';
import { Id } from '../text.ts';
import { reservationsOf, summarise } from './usage.ts';
import { plateOf } from '../jobs/variants.ts';
import { recountParts } from './rejects.ts';
import { isFromV1 } from '../access/jobs.ts';
import { awaitsApproval } from '../jobs/schema.ts';
import {
  CONTROL_OFF,
  editConnection,
  hasPrinterControl,
  resetFailuresIfDone,
} from '../printers/connected.ts';
import { type Traits, uploadFormat } from '../printers/connection.ts';
import { matchModel } from '../printers/models.ts';
import { runningPrints } from './handlers.ts';

const Choice = z.object({ tool: Tool, spool: Id });
type Choice = z.output<typeof Choice>;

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
    /** The spools for any of the materials. The others get their assigned spool, or else a loaded one. */
    spools: perTool(Choice).optional(),
    /** The operator confirms that the build plate is clear. */
    cleared: z.boolean().default(false),
    /** Ignores the job's requirements. The printer must still be free and there must be enough filament. */
    anyway: z.boolean().default(false),
  }),
  (draft, body, meta) => {
    const job = jobForTransition(draft, body.id, ['Queued', 'Running'], 'Running', meta);
    if (isResult(job)) return job;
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
    const ready =
      body.cleared && printer.state === 'plate' ? { ...printer, state: 'ready' as const } : printer;
    const chosen = checkChoices(draft, job, printer, body);
    if (isResult(chosen)) return chosen;
    const plan = new SpoolPlanner(inventoryOf(draft)).plan(job, printer, { chosen });
    return checkPlan(job, ready, plan, body.anyway) ?? createPrint(draft, job, printer, plan, meta);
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

/** Returns a refusal if a connected printer cannot take the job. A job without a library file is only recorded. */
function checkConnection(draft: Draft, job: Job, printer: Printer, meta: Meta): CommandResult | null {
  const { id, connection } = printer;
  if (connection === null) return null;
  if (isFromV1(meta)) return refuse({ code: 'connectedToV1', params: { printer: id } });
  const { fileId } = plateOf(job, printer);
  if (fileId === null) return null;
  if (!hasPrinterControl(draft)) return CONTROL_OFF;
  const file = draft.get('files', fileId);
  if (file === undefined) return refuse({ code: 'fileDeleted', params: { job: job.id } });
  // The job's copy of the model can be edited, so ask the file.
  if (file.printerModel !== null && matchModel(file.printerModel, printer) === 'other') {
    const reasons = [{ code: 'model', wants: [file.printerModel], has: printer.model }] as const;
    return refuse({ code: 'doesNotFit', params: { job: job.id, printer: id, reasons } });
  }
  if (uploadFormat(connection.traits, file.format) !== null) return null;
  return refuse({ code: 'wrongFormat', params: { printer: id, format: file.format } });
}

/**
 * The upload is named like `Bracket-P-0042-m5d4ruo0.gcode`. The time keeps the name unique when a restored backup
 * reuses print ids.
 */
function newAttempt({ name, format }: LibraryFile, traits: Traits, print: Id, at: number): Attempt {
  const words =
    name
      .replace(/(?:\.gcode)?\.\w+$/i, '')
      .slice(0, 24)
      .match(/[A-Za-z0-9]+/g) ?? [];
  const fileName = `${[...words, print, Math.floor(at).toString(36)].join('-')}.${uploadFormat(traits, format) ?? format}`;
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

/** Returns the requested spools, or a refusal if one is unusable or contradicts the job. */
function checkChoices(
  draft: Draft,
  job: Job,
  printer: Printer,
  { spool: first, spools = [] }: Readonly<{ spool?: Id; spools?: readonly Choice[] }>,
): readonly Choice[] | CommandResult {
  const materials = materialsFor(job, printer);
  const chosen = first === undefined ? spools : [...spools, { tool: materials[0]?.tool ?? 0, spool: first }];
  for (const { tool, spool: id } of chosen) {
    const entry = materials.find((material) => material.tool === tool);
    if (entry === undefined) return refuse({ code: 'noSuchTool', params: { job: job.id, tool } });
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

/** Returns a refusal if the print cannot start as planned, otherwise null. */
function checkPlan(
  job: Job,
  printer: Printer,
  { spools, mismatches }: SpoolPlan,
  anyway: boolean,
): CommandResult | null {
  const reasons = [...printerMismatches(job, printer), ...mismatches].filter(({ code }) => code !== 'grams');
  const doesNotFit = refuse({ code: 'doesNotFit', params: { job: job.id, printer: printer.id, reasons } });
  if (reasons.some(({ code }) => code === 'shortfall')) return doesNotFit;
  if (spools.some(({ spool }) => spool === null))
    return refuse({ code: 'choiceRequired', params: { job: job.id, detail: 'spool' } });
  if (reasons.some(({ code }) => !anyway || !isOverridable(code, printer))) return doesNotFit;
  const short = mismatches.find((mismatch) => mismatch.code === 'grams');
  return short === undefined ? null : insufficient(short.spool, short.freeMg, short.wantsMg);
}

/** Loads the plan's spools into the printer and returns the new print's materials. */
function mountSpools(draft: Draft, printer: Id, { spools }: SpoolPlan): readonly PrintMaterial[] {
  const materials = spools.map((mapped) => ({
    ...mapped,
    spool: mapped.spool ?? '',
    usedMg: 0,
    earlier: [],
  }));
  const current = materials.map(({ spool }) => spool);
  // A spool that is only needed after a run-out gives up its slot as a last resort.
  for (const keep of [reservationsOf({ materials }).map(({ spool }) => spool), current])
    for (const spool of current) mount(draft, spool, printer, keep);
  return materials.map((material) => ({ ...material, slot: slotOf(draft, material.spool, printer) }));
}

function createPrint(draft: Draft, job: Job, printer: Printer, plan: SpoolPlan, meta: Meta): CommandResult {
  const { operator, workstation } = meta.actor;
  const id = draft.newId('prints');
  const started: Job = { ...job, status: 'Running', print: id, running: job.running + 1 };
  draft.put('jobs', started);
  // Keeping a record must not put a printer back into service.
  const state = isFromV1(meta) && printer.state === 'maintenance' ? 'maintenance' : 'ready';
  draft.put('printers', { ...printer, print: id, state });
  editConnection(draft, printer.id, { failure: null, confirmation: null });
  resetFailuresIfDone(draft, printer);
  const plate = plateOf(job, printer);
  const upload = printer.connection && draft.get('files', plate.fileId ?? '');
  const materials = mountSpools(draft, printer.id, plan);
  draft.put(
    'prints',
    newRecord(printFields, {
      id,
      job: job.id,
      printer: printer.id,
      ...summarise(materials),
      ...plate,
      recordOnly: plate.fileId === null,
      attempt: upload ? newAttempt(upload, printer.connection.traits, id, meta.at) : null,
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
