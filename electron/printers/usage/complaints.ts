/** Tells whether the printer has complained about an ejection. Pure. See docs/development/printing.md#ejection. */
import { MAX_COMPLAINTS, type PrinterReport } from '#shared/contract/printer-status.ts';
import { commandsIn } from '#shared/domain/ejection/gcode.ts';
import type { Track } from '#shared/domain/prints/usage-schema.ts';
import type { Plan } from './plan.ts';
import { shareOf } from './track.ts';

/** Commands that slicers send to any firmware. None moves anything or waits, so no ejection depends on them. */
const HARMLESS = [
  // Displays, lights, sounds and reports.
  /^(?:M(?:31|7[35-8]|11[578]|15[05]|300|355|862\.\d)|SET_PRINT_STATS_INFO|TIMELAPSE_TAKE_FRAME)$/,
  // Motion limits, tuning, timeouts and stored settings.
  /^M(?:85|20[013-8]|22[01]|413|420|50[01]|569|572|593|90[067])$/,
  // Fans, chambers and the labels of objects.
  /^(?:M(?:10[67]|14[12]|486)|EXCLUDE_OBJECT_\w+)$/,
];

/** The M-codes that a macro may eject with: they switch a pin or a servo, call a macro, or wait for a temperature. */
const ACTING = /^M(?:42|98|109|116|19[01]|280|81\d)$/;

/** Slicers write Marlin's M-codes for any firmware. In a marked file, nothing tells them from the ejection's own. */
const isSlicers = (command: string, snippet: string) =>
  snippet !== '' && /^M\d+$/.test(command) && !ACTING.test(command);

/** Adds a report's complaints to the track that has followed that report. The track has a list once a console was read. */
export function withComplaints(track: Track, { complaints, filePosition }: PrinterReport): Track {
  if (complaints === null) return track;
  let known = track.complaints ?? [];
  for (const complaint of complaints) {
    const { text, command, byte } = complaint;
    if (HARMLESS.some((pattern) => pattern.test(command ?? ''))) continue;
    const old = known.find((candidate) => candidate.text === text);
    // A complaint that a new connection reads from the console's log has no position.
    const isRepeated = old === undefined || (byte !== null && byte !== old.byte);
    // A complaint overtakes the status, so only a later position shows how far the file had been read.
    const before = filePosition !== null && filePosition.byte > (byte ?? 0) ? shareOf(track.mark) : null;
    if (isRepeated || (old.before === null && before !== null))
      known = [...known.filter((candidate) => candidate !== old), { ...complaint, before }].slice(
        -MAX_COMPLAINTS,
      );
  }
  return known === track.complaints ? track : { ...track, complaints: known };
}

/**
 * Returns the text of a complaint that names one of the snippet's commands, or else of one that may have come after the
 * last layer and is not about the slicer's end code.
 */
export function ejectionComplaint(
  { complaints = [] }: Track,
  plan: Plan,
  snippet: string,
): string | undefined {
  const commands = commandsIn(snippet);
  const named = complaints.find(({ command }) => commands.some(({ name }) => name === command));
  const late = complaints.filter(({ before }) => (before ?? 1) >= (plan.profile?.lastLayerEnd ?? 0));
  return (named ?? late.find(({ command }) => !isSlicers(command ?? '', snippet)))?.text;
}
