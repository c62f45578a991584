/** Command handlers for maintenance tasks. */
import { z } from 'zod';
import { createSchema, editSchema, newRecord } from '../fields.ts';
import {
  accept,
  ById,
  command,
  duplicateId,
  edit,
  NO_PARAMS,
  notFound,
  notRetired,
  refuse,
  retired,
} from '../handler.ts';
import { Count, Timestamp } from '../quantities.ts';
import { Id, Note } from '../text.ts';
import { MAX_LOG_ENTRIES, taskFields } from './schema.ts';

export const createTask = command(
  { permission: 'printers.manage', summary: 'Add a maintenance task to a printer.' },
  createSchema(taskFields).extend({
    printer: Id,
    sinceAt: Timestamp.optional().meta({ description: 'When the task was last done. The default is now.' }),
    usedSeconds: Count.default(0).meta({ description: 'Print time since the task was last done.' }),
  }),
  (draft, { id: requestedId, sinceAt, usedSeconds, ...fields }, { at }) => {
    if (requestedId !== undefined && draft.isTaken('tasks', requestedId))
      return duplicateId('tasks', requestedId);
    const printer = draft.get('printers', fields.printer);
    if (printer === undefined) return notFound('printers', fields.printer);
    if (printer.retired) return retired('printers', printer.id);
    const id = requestedId ?? draft.newId('tasks');
    const sinceSeconds = printer.printedSeconds - usedSeconds;
    draft.put(
      'tasks',
      newRecord(taskFields, { ...fields, id, sinceAt: sinceAt ?? at, sinceSeconds, createdAt: at }),
    );
    return accept(id);
  },
);

export const editTask = command(
  { permission: 'printers.manage', summary: 'Update a maintenance task.' },
  editSchema(taskFields),
  (draft, { id, ...fields }) => edit(draft, 'tasks', id, fields),
);

/** Logs the work and restarts both intervals, whether or not the task was due. */
export const completeTask = command(
  {
    permission: 'printers.manage',
    summary: 'Log a maintenance task as done and restart its intervals.',
    sets: ['tasks.log'],
  },
  ById.extend({
    note: Note.default(''),
    sinceAt: z
      .number()
      .optional()
      .meta({ description: "The task's `sinceAt` as you saw it. Refused if the task has been done since." }),
  }),
  (draft, { id, note, sinceAt }, { at, actor: { operator } }) => {
    const task = draft.get('tasks', id);
    if (task === undefined) return notFound('tasks', id);
    if (task.retired) return retired('tasks', id);
    if ((sinceAt ?? task.sinceAt) !== task.sinceAt) return refuse({ code: 'alreadyDone', params: NO_PARAMS });
    const printedSeconds = draft.get('printers', task.printer)?.printedSeconds ?? 0;
    const log = [{ at, note, operator, printedSeconds }, ...task.log].slice(0, MAX_LOG_ENTRIES);
    return edit(draft, 'tasks', id, { sinceAt: at, sinceSeconds: printedSeconds, log });
  },
);

export const retireTask = command(
  {
    permission: 'printers.manage',
    summary: 'Retire a maintenance task. Its log is kept.',
    sets: ['tasks.retired'],
  },
  ById,
  (draft, { id }) =>
    draft.get('tasks', id)?.retired === true
      ? retired('tasks', id)
      : edit(draft, 'tasks', id, { retired: true }),
);

export const restoreTask = command(
  { permission: 'printers.manage', summary: 'Restore a retired maintenance task.', sets: ['tasks.retired'] },
  ById,
  (draft, { id }) =>
    draft.get('tasks', id)?.retired === false
      ? notRetired('tasks', id)
      : edit(draft, 'tasks', id, { retired: false }),
);
