/**
 * Turns a print's ending into a plate confirmation, and counts cycles and plates.
 * See docs/development/printing.md#ejection.
 */
import { z } from 'zod';
import { can, usesV1 } from '../access/permissions.ts';
import { isAutomatic, plateState } from '../machines/confirmation.ts';
import { accept, ById, command, edit, forbidden, notFound, refuse } from '../handler.ts';
import type { Print, Printer } from '../model.ts';
import {
  type ConnectedPrinter,
  editConnection,
  occupyPlate,
  printerAt,
  STALE_REPORT,
} from '../machines/connected.ts';
import { hasOpenAlarm } from '../prints/alarm-schema.ts';
import type { AttemptedPrint } from '../prints/schema.ts';
import { Count } from '../quantities.ts';
import type { CommandResult, Meta } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { byId, Id } from '../text.ts';
import { withEjection } from './duration.ts';
import { hasKnownPath, statedObstacle } from './reach.ts';
import { ejectionObstacle, ejectionsLeft, type FilePlate, hasSkipped, planEjection } from './rules.ts';
import { KnownCommands, type Obstacle } from './schema.ts';
import { snippetFault } from './snippet.ts';

export const refillPrinter = command(
  {
    permission: 'prints.control',
    summary:
      'Record that a self-clearing printer was checked and its stack of plates refilled. This restarts its count of cycles, but does not confirm the plate.',
    sets: ['printers.platesLeft', 'printers.cycles'],
  },
  ById.extend({
    plates: Count.optional().meta({ description: 'The spare plates now. By default, a full stack.' }),
  }),
  (draft, { id, plates }) => {
    const printer = draft.get('printers', id);
    if (printer === undefined) return notFound('printers', id);
    const size = printer.stackSize ?? 0;
    if ((plates ?? 0) > size) return refuse({ code: 'stackTooSmall', params: { printer: id, size } });
    draft.event = { action: 'printer.refill', printer: id, note: '' };
    return edit(draft, 'printers', id, { platesLeft: plates ?? size, cycles: 0 });
  },
);

/**
 * Checks an edit of a printer's ejection. The cleared area must not be empty. A changed snippet must be safe and come
 * from an admin, since it runs unattended after every print.
 * @param oldSnippet the snippet before the change
 * @param printer as it would be after the change
 */
export function checkEjection(
  draft: Draft,
  oldSnippet: string,
  printer: Printer,
  meta: Meta,
): CommandResult | null {
  const { principal } = meta.actor;
  for (const axis of ['X', 'Y'] as const)
    if (
      printer.clears === 'area' &&
      (printer[`clearsFrom${axis}Mm`] ?? 0) >= (printer[`clearsTo${axis}Mm`] ?? Infinity)
    )
      return refuse({ code: 'emptyArea', params: { axis } });
  if (printer.ejectSnippet === oldSnippet) return null;
  if (principal !== undefined && (usesV1(principal) || !can(draft.access, principal, 'settings.manage')))
    return forbidden('settings.manage');
  const fault = snippetFault(printer);
  return fault && refuse({ code: 'badSnippet', params: fault });
}

/**
 * Records the G-code commands that a printer has, so that every workstation checks its snippet, and inserts
 * it into a file, in the same way.
 */
export const recordCommands = command(
  { permission: null },
  z.object({ printer: Id, generation: Count, commands: KnownCommands }),
  (draft, { printer, generation, commands }) => {
    if (printerAt(draft, printer, generation) === undefined) return STALE_REPORT;
    draft.event = 'unlogged';
    editConnection(draft, printer, { commands });
    reviewNextStart(draft, printer);
    return accept(printer);
  },
);

/**
 * Call this after a printer has been edited. A new snippet resets the ejection's timing, and the answer about
 * what it clears.
 * @param isAnswered whether the same edit says what the ejection clears
 */
export function followEjectionSettings(draft: Draft, before: Printer, isAnswered: boolean): void {
  const { id, stackSize, platesLeft, ejectSnippet, ejectSeconds } =
    draft.get('printers', before.id) ?? before;
  if (ejectSnippet !== before.ejectSnippet)
    edit(draft, 'printers', id, {
      ejectSeconds: { ...ejectSeconds, snippet: null },
      ...(!isAnswered && { clears: null }),
    });
  edit(draft, 'printers', id, { platesLeft: Math.min(platesLeft, stackSize ?? 0) });
  reviewNextStart(draft, id);
}

/**
 * Checks a start that has not been sent against the current ejection settings, and against whether its file is still
 * marked as ejecting. If the start no longer holds, a person has to confirm the plate.
 */
function reviewNextStart(draft: Draft, id: Id): void {
  const printer = draft.get('printers', id);
  if (printer === undefined) return;
  const last = draft.get('prints', printer.connection?.lastPrint);
  // The last print has already been counted against the cycles and the plates, so it is added back.
  const left = { cycles: printer.maxCycles - printer.cycles + 1, plates: 1 };
  const noLongerCounts =
    last?.attempt?.ejection?.cleared && obstacleOfSettings(draft, printer, last, left) !== null;
  if (noLongerCounts || !printer.selfClearing) withdrawConfirmation(draft, id);
  const next = draft.get('prints', printer.print);
  const addedText = next?.attempt?.state === 'uploading' && next.attempt.ejection?.addedText;
  if (addedText && addedText !== planEjection(printer, plateOf(draft, next))?.addedText)
    editConnection(draft, id, { confirmation: null });
}

function plateOf(draft: Draft, { fileId, plateIndex }: Print): FilePlate {
  const file = draft.get('files', fileId);
  return { file, plate: file?.plates.find(({ index }) => index === plateIndex) };
}

/**
 * Why a print that was sent to eject its part no longer counts as clearing the plate, now that the printer's
 * settings or the file's `ejects` mark have changed.
 */
function obstacleOfSettings(draft: Draft, printer: Printer, print: Print, left = ejectionsLeft(printer)) {
  const { file, plate } = plateOf(draft, print);
  if (print.attempt?.ejection?.source === 'file' && !file?.ejects) return 'notMarked';
  // The snippet that was sent cannot change any more, but a person may since have said that it clears a
  // smaller area.
  const isSnippet = print.attempt?.ejection?.source === 'snippet';
  const isNarrowed = isSnippet && printer.clears === 'area' && !hasKnownPath(printer);
  const marked = file && { ...file, ejects: true, inheritsEjection: !isSnippet && file.inheritsEjection };
  const obstacle = ejectionObstacle(printer, { file: marked, plate }, left);
  return obstacle ?? (isNarrowed ? statedObstacle(printer, plate) : null);
}

/** Takes one plate off the stack's count, for a run that changed the plate, or may have. */
export function takePlateFromStack(draft: Draft, id: Id): void {
  const platesLeft = draft.get('printers', id)?.platesLeft ?? 0;
  if (platesLeft > 0) edit(draft, 'printers', id, { platesLeft: platesLeft - 1 });
}

/**
 * Counts an ejection as a confirmation that the plate is clear. Call it once the printer's report has ended a
 * print as done. The confirmation that permitted the print's start has been renewed ever since
 * (`printer.observe`), and now permits the next start.
 * @param printer the printer before the print ended. `running` is the print at that time.
 * @param ending as in `print.end`
 */
export function confirmByEjection(
  draft: Draft,
  printer: ConnectedPrinter,
  running: AttemptedPrint,
  at: number,
  { ejectSeconds: seconds, lostConsole }: Readonly<{ ejectSeconds?: number; lostConsole?: boolean }>,
): void {
  const { id, connection } = printer;
  const ended = draft.get('prints', running.id);
  if (ended?.attempt?.ejection?.obstacle !== null) return;
  const obstacle = obstacleAtEnd(draft, printer, running, ended, at) ?? (lostConsole ? 'unobserved' : null);
  const ejection = { ...ended.attempt.ejection, obstacle, cleared: obstacle === null };
  edit(draft, 'prints', ended.id, { attempt: { ...ended.attempt, ejection } });
  if (obstacle !== null || connection.confirmation === null) return;
  edit(draft, 'printers', id, { state: 'ready', cycles: printer.cycles + 1 });
  if (seconds !== undefined)
    edit(draft, 'printers', id, { ejectSeconds: withEjection(printer, ejection.source, seconds) });
  const confirmation = isAutomatic(printer)
    ? { ...connection.confirmation, usedBy: null, byEjection: true as const }
    : null;
  editConnection(draft, id, { confirmation, failures: 0 });
}

function obstacleAtEnd(
  draft: Draft,
  printer: Printer,
  running: AttemptedPrint,
  ended: Print,
  at: number,
): Obstacle | null {
  const { state, cancelRequested } = running.attempt;
  if (ended.stoppedAtEnd) return 'stopped';
  if (ended.failureReason !== '') return 'complaint';
  if (hasOpenAlarm(ended)) return 'alarm';
  if (hasSkipped(running) || hasSkipped(ended)) return 'skipped';
  if (cancelRequested || printer.fault !== null || !draft.settings.printerControl) return 'interrupted';
  // If the file restarted while the printer was unobserved, it may have been printed twice, and nobody saw
  // the first part leave the bed.
  const { hasGap, stretches = [] } = ended.reading?.track ?? {};
  const isRepeated = hasGap && stretches.some(({ restart }) => restart);
  const plate = state === 'unknown' || isRepeated ? 'unobserved' : plateState(printer, at, running.id);
  if (plate !== 'free') return plate === 'unobserved' ? plate : 'interrupted';
  return obstacleOfSettings(draft, printer, running);
}

function followMark(draft: Draft, file: Id): void {
  const usesFile = (print: Id | null | undefined) => draft.get('prints', print)?.fileId === file;
  const printers = [...draft.all('printers')].filter(
    ({ print, connection }) => usesFile(print) || usesFile(connection?.lastPrint),
  );
  for (const id of printers.map((printer) => printer.id).sort(byId)) reviewNextStart(draft, id);
}

/**
 * Call after each command. It takes back the confirmation from an ejection if the print turns out to have failed or
 * skipped an object, or its file is no longer marked as ejecting.
 */
export function reviewEjections(draft: Draft): void {
  for (const { table, id, before } of draft.touched())
    if (table === 'files' && before && before.ejects !== draft.get(table, id)?.ejects) followMark(draft, id);
  for (const { table, id } of draft.touched()) {
    const print = table === 'prints' ? draft.get(table, id) : undefined;
    if (!print?.attempt?.ejection?.cleared || (print.outcome === 'done' && !hasSkipped(print))) continue;
    const printer = draft.get('printers', print.printer);
    if (printer?.connection?.lastPrint !== id) continue;
    // After a rejection, the plate is not marked as occupied, because undoing the rejection could not clear it again.
    if (hasSkipped(print) && printer.print === null && printer.cycles > 0) occupyPlate(draft, printer.id, id);
    else withdrawConfirmation(draft, printer.id);
  }
}

/**
 * Withdraws a confirmation that came from an ejection, unless the start that it permitted may have been sent. A
 * person's confirmation stays.
 */
function withdrawConfirmation(draft: Draft, id: Id): void {
  const confirmation = draft.get('printers', id)?.connection?.confirmation;
  const state = draft.get('prints', confirmation?.usedBy)?.attempt?.state ?? 'uploading';
  if (confirmation?.byEjection && state === 'uploading') editConnection(draft, id, { confirmation: null });
}
