/**
 * Raises a print's alarm, and records whether it was right. A print has at most one. Any workstation that
 * sees the print may report, so the commands do not check which workstation owns the printer. See
 * docs/development/printing.md#failure-detection.
 */
import { z } from 'zod';
import { ById, command, edit, NO_PARAMS, notFound, refuse } from '../handler.ts';
import { STALE_REPORT } from '../machines/connected.ts';
import { CameraFinding } from '../machines/schema.ts';
import type { Print } from '../model.ts';
import type { Draft } from '../state/draft.ts';
import { Id } from '../text.ts';
import { type PrintAlarm, SeenBy } from './alarm-schema.ts';
import { SKIPPED } from './rejects.ts';

const OfPrint = z.object({ print: Id });

/** Notes that the detector has scored a picture of the print. */
export const noteWatched = command({ permission: null }, OfPrint, (draft, { print: id }) => {
  draft.event = 'unlogged';
  return edit(draft, 'prints', id, { watched: true });
});

export const AlarmReport = OfPrint.extend({
  seenBy: SeenBy,
  finding: CameraFinding.optional(),
  photoAt: z.int().nonnegative().nullable(),
});

/** A second report of an alarm can only add the picture that the first one lacked. */
export const raiseAlarm = command(
  { permission: null },
  AlarmReport,
  (draft, { print: id, seenBy, finding = null, photoAt }, { at }) => {
    const print = draft.get('prints', id);
    if (print?.alarm) {
      draft.event = 'unlogged';
      return edit(draft, 'prints', id, {
        alarm: { ...print.alarm, photoAt: print.alarm.photoAt ?? photoAt },
      });
    }
    if (print?.outcome !== 'running') return STALE_REPORT;
    const pauses = draft.get('printers', print.printer)?.pauseOnAlarm && draft.settings.printerControl;
    draft.event = { action: 'print.alarm', printer: print.printer, note: '' };
    return edit(draft, 'prints', id, {
      alarm: { at, seenBy, finding, photoAt, pause: pauses ? 'due' : null, verdict: null },
    });
  },
);

/** Notes that the printer has paused for its alarm, or that its workstation has given up. */
export const notePause = command(
  { permission: null },
  OfPrint.extend({ pause: z.enum(['done', 'failed']) }),
  (draft, { print: id, pause }) => {
    const alarm = draft.get('prints', id)?.alarm;
    if (alarm?.pause !== 'due') return STALE_REPORT;
    draft.event = 'unlogged';
    return edit(draft, 'prints', id, { alarm: { ...alarm, pause } });
  },
);

export const dismissAlarm = command(
  {
    permission: 'prints.control',
    summary:
      "Mark a print's alarm as false. The print raises no further alarm, and its parts count. A paused printer needs `resume` too.",
    sets: ['prints.alarm'],
  },
  ById,
  (draft, { id }) => {
    const print = draft.get('prints', id);
    if (print === undefined) return notFound('prints', id);
    if (print.alarm?.verdict !== null) return refuse({ code: 'alreadyDone', params: NO_PARAMS });
    draft.event = { action: 'print.dismissAlarm', printer: print.printer, note: '' };
    return edit(draft, 'prints', id, { alarm: { ...print.alarm, verdict: 'fine' } });
  },
);

/**
 * Sets the verdict of each changed print's alarm, since saying what became of a print also answers its alarm.
 * Call it after each command.
 * @param isStated whether a person has stated the outcome in this command
 */
export function judgeAlarms(draft: Draft, isStated: boolean): void {
  for (const { table, id, before } of draft.touched()) {
    if (table !== 'prints') continue;
    const print = draft.get(table, id);
    if (!print?.alarm) continue;
    const isCalledGood = isStated && print.outcome === 'done' && before?.outcome !== 'done';
    const verdict = verdictOn(print, isCalledGood ? 'fine' : print.alarm.verdict);
    edit(draft, 'prints', id, { alarm: { ...print.alarm, verdict } });
  }
}

function verdictOn({ outcome, resolution, rejects }: Print, verdict: PrintAlarm['verdict']) {
  if (resolution?.outcome === 'failed') return 'failed';
  // If a person has found the alarm false, a later heater fault or cracked part does not make it true.
  if (outcome === 'failed' || rejects.some(({ reason }) => reason !== SKIPPED)) return verdict ?? 'failed';
  // A print that was judged failed has finished before it could be stopped, or the answer was undone. The
  // alarm is open again.
  return verdict === 'failed' ? null : verdict;
}
