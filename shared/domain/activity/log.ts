/** Writes a command's entry in the activity log. */
import { collectChanges, type View } from './activity.ts';
import type { ActivityChange } from '../model.ts';
import type { Meta } from '../results.ts';
import type { InternalCommand, SingleCommand } from '../commands.ts';
import { orderTableOf, subjectOf } from './orders.ts';
import type { Draft } from '../state/draft.ts';
import type { Steps } from '../steps.ts';

/** Logs an accepted command, unless it changed nothing. */
export function* logActivity(
  draft: Draft,
  command: SingleCommand | InternalCommand,
  { at, actor }: Meta,
  view: View,
): Steps {
  const { event } = draft;
  if (event === 'unlogged') return;
  const changes = yield* collectChanges(draft, view);
  // An empty change makes the event appear in the printer's history.
  if (event !== null && !changes.some(({ table }) => table === 'printers'))
    changes.push({ after: {}, before: {}, id: event.printer, table: 'printers' });
  const id = String(draft.archiveLength('activity') + 1);
  // An undo finds a ledger's rows through their spool, so the spool is listed even if its weight has stayed
  // the same.
  for (const { table, id: spool } of draft.touched()) {
    const isNamed = table === 'ledgers' && draft.get(table, spool)?.rows.some((row) => row.activity === id);
    if (isNamed && !changes.some((change) => change.table === 'spools' && change.id === spool))
      changes.push({ after: {}, before: {}, id: spool, table: 'spools' });
  }
  const undoes = command.type === 'activity.undo' && typeof command.id === 'string' ? command.id : null;
  // The undo of a count may change only the parts that orders have set aside, which are not logged. An empty
  // change makes it appear anyway.
  const [undone] = changes.length === 0 ? (draft.getArchived('activity', undoes)?.changes ?? []) : [];
  if (undone?.table === 'parts' && draft.hasTouched(['orders']))
    changes.push({ after: {}, before: {}, id: undone.id, table: 'parts' });
  if (changes.length === 0) return;
  draft.appendToArchive({
    archive: 'activity',
    // The keys are already in canonical order.
    entity: {
      action: event?.action ?? command.type,
      at,
      changes,
      id,
      note:
        event?.note ??
        noteOf(command) ??
        orderNameIn(draft, command, changes) ??
        nameIn(draft, command, changes),
      operator: actor.operator,
      ...(actor.principal && { principal: actor.principal }),
      undoes,
      workstation: actor.workstation,
    },
  });
}

/** The id of a file or task means nothing to a reader, so its activities carry its name. Empty for other records. */
function nameIn(
  draft: Draft,
  command: SingleCommand | InternalCommand,
  [change]: readonly ActivityChange[],
): string {
  // The name is read directly, because the log has no change for a file that another sender keeps.
  if (command.type === 'file.delete') return draft.original('files', command.id)?.name ?? '';
  const task = change?.table === 'tasks' ? draft.get('tasks', change.id) : undefined;
  if (task !== undefined) return `${task.name} (${draft.get('printers', task.printer)?.name ?? ''})`;
  if (change?.table !== 'files') return '';
  return (draft.original('files', change.id) ?? draft.get('files', change.id))?.name ?? '';
}

/** The customer of the command's order, or the name of its product or part. Null for other commands. */
function orderNameIn(
  draft: Draft,
  command: SingleCommand | InternalCommand,
  changes: readonly ActivityChange[],
): string | null {
  const table = orderTableOf(command.type);
  if (table === undefined) return null;
  const id = subjectOf({ changes }, command.type)?.id ?? ('id' in command ? String(command.id) : '');
  return (table === 'orders' ? draft.get(table, id)?.customer : draft.get(table, id)?.name) ?? '';
}

/**
 * The note or reason that the operator gave, if the command has one, or the name of a file from a watched
 * folder.
 */
function noteOf(command: SingleCommand | InternalCommand): string | null {
  if (command.type === 'spool.weigh') return command.note;
  if (command.type === 'folder.import') return command.name;
  return 'reason' in command && typeof command.reason === 'string' ? command.reason : null;
}
