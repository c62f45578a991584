/**
 * Logs a control, such as a pause, that was sent directly to a printer. The entry may be made long after the
 * control was sent.
 */
import { z } from 'zod';
import { Principal } from '../access/permissions.ts';
import { accept, command } from '../handler.ts';
import { Id } from '../text.ts';
import { renewConsent } from '../machines/connected.ts';
import { reportedText } from '../machines/schema.ts';

export const SentControl = z.object({
  printer: Id,
  /** A key of `CONTROLS`, perhaps of a later build. */
  action: z.string().max(40),
  /** The print's name for a pause, resume or cancel, and otherwise the control's values. It may be empty. */
  name: reportedText(),
  /** When the control was sent, in epoch ms. */
  at: z.number(),
  /** The sender is part of the command, so that it is still logged if they have since lost their role. */
  operator: z.string().max(80),
  principal: Principal.optional(),
  /** The print for which `job.stop` was submitted too, if no answer to that has arrived. */
  stopping: Id.optional(),
});
export type SentControl = Readonly<z.output<typeof SentControl>>;

const NAMED = ['pause', 'resume', 'cancel'];

export const logControl = command({ permission: null }, SentControl, (draft, sent, meta) => {
  const { printer, action, operator, principal, stopping = '' } = sent;
  const print = draft.getLiveOrArchived('prints', stopping);
  // `job.stop` got through after all, and has its own activity.
  if (print?.attempt?.cancelRequested || draft.get('printers', printer) === undefined) return accept(printer);
  if (action === 'set-speed') renewConsent(draft, printer, 'speed');
  const isNamed = NAMED.includes(action);
  draft.appendToArchive({
    archive: 'activity',
    entity: {
      action: isNamed ? `printer.${action}` : 'printer.control',
      at: Math.min(sent.at, meta.at),
      // An empty change makes the activity appear in the printer's history.
      changes: [{ after: {}, before: {}, id: printer, table: 'printers' }],
      id: String(draft.archiveLength('activity') + 1),
      note: isNamed ? sent.name : `${action} ${sent.name}`.trimEnd(),
      operator,
      ...(principal && { principal }),
      undoes: null,
      workstation: meta.actor.workstation,
    },
  });
  return accept(printer);
});
