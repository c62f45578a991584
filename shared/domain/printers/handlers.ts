/** Command handlers for printers. */
import { z } from 'zod';
import { checkEjection, followEjectionSettings } from '../ejection/handlers.ts';
import { createSchema, editSchema, newRecord, omitUndefined } from '../fields.ts';
import { type Printer, printerFields } from './schema.ts';
import {
  accept,
  ById,
  command,
  duplicateId,
  edit,
  inUse,
  notFound,
  notRetired,
  refuse,
  retired,
} from '../handler.ts';
import { unload } from '../slots/slots.ts';
import { isAutomatic, needsTrialPrint, newConfirmation } from '../machines/confirmation.ts';
import { NEEDS_CLEARING } from '../machines/schema.ts';
import type { CommandResult } from '../results.ts';
import { lastPrintOn } from '../prints/lookup.ts';
import type { Draft } from '../state/draft.ts';
import { byId, Id } from '../text.ts';
import { editConnection, renewConsent, resetFailuresIfDone } from '../machines/connected.ts';
import { removeConnection } from './connection-handlers.ts';

export const createPrinter = command(
  { permission: 'printers.manage', summary: 'Add a printer.' },
  createSchema(printerFields),
  (draft, { id: requestedId, ...fields }, meta) => {
    if (requestedId !== undefined && draft.get('printers', requestedId))
      return duplicateId('printers', requestedId);
    const id = requestedId ?? draft.newId('printers');
    const printer = newRecord(printerFields, { ...fields, id, name: fields.name || id, createdAt: meta.at });
    const refusal = checkEjection(draft, '', printer, meta);
    if (refusal !== null) return refusal;
    draft.put('printers', printer);
    return accept(id);
  },
);

export const editPrinter = command(
  { permission: 'printers.manage', summary: 'Update a printer.' },
  editSchema(printerFields),
  (draft, { id, ...fields }, meta) => {
    const printer = draft.get('printers', id);
    if (printer === undefined) return notFound('printers', id);
    const refusal = checkEjection(
      draft,
      printer.ejectSnippet,
      { ...printer, ...omitUndefined(fields) },
      meta,
    );
    if (refusal !== null) return refusal;
    if (fields.autoDispatch && !printer.autoDispatch && needsTrialPrint(printer))
      return refuse({ code: 'onTrial', params: { printer: id } });
    const displaced =
      fields.slots === undefined
        ? undefined
        : printer.loaded.slice(fields.slots).find((spool) => spool !== null);
    if (displaced !== undefined) {
      const slot = printer.loaded.indexOf(displaced) + 1;
      return refuse({ code: 'slotTaken', params: { printer: id, slot, spool: displaced } });
    }
    const isStartedByHand = draft.get('prints', printer.print)?.decision === null;
    if (fields.autoDispatch === false && !isStartedByHand) editConnection(draft, id, { confirmation: null });
    edit(draft, 'printers', id, fields.name === '' ? { ...fields, name: id } : fields);
    followEjectionSettings(draft, printer, fields.clears !== undefined);
    return accept(id);
  },
);

/**
 * Confirms that the plate is clear. With automatic dispatch, that permits one start. A clear plate can be confirmed
 * again, which accepts a heater or a prompt that has appeared since.
 */
export const clearPrinter = command(
  { permission: 'prints.control', summary: 'Mark the build plate as clear.', sets: ['printers.state'] },
  ById.extend({
    after: Id.nullish().meta({
      description:
        'The print that was removed, or `connection.lastPrint` if the printer is connected. Refused if another print has followed it. Required with automatic dispatch.',
    }),
    resume: z.boolean().optional().meta({ description: 'Also ends the hold after repeated failures.' }),
  }),
  (draft, { id, after, resume = false }, { at }) => {
    const printer = draft.get('printers', id);
    if (printer === undefined) return notFound('printers', id);
    const { connection, state } = printer;
    const permitsStart = isAutomatic(printer) && printer.print === null;
    const isRepeated = permitsStart && state === 'ready';
    if (state !== NEEDS_CLEARING && !isRepeated)
      return refuse({ code: 'plateClear', params: { printer: id } });
    if (connection?.external) return refuse({ code: 'printing', params: { kind: 'printer', id } });
    const refusal = checkLastPrint(draft, printer, after);
    if (refusal !== null) return refusal;
    draft.put('printers', { ...printer, state: 'ready', cycles: 0 });
    resetFailuresIfDone(draft, printer);
    editConnection(draft, id, {
      failure: null,
      confirmation: permitsStart ? newConfirmation(at, null) : null,
      ...(resume && { failures: 0 }),
    });
    renewConsent(draft, id, 'confirmation');
    if (isRepeated) draft.event = { action: 'printer.confirm', printer: id, note: '' };
    return accept(id);
  },
);

/**
 * Refuses a confirmation that names an earlier print than the last. A delayed or repeated request must not
 * confirm the plate of a later print.
 */
function checkLastPrint(draft: Draft, printer: Printer, after?: Id | null): CommandResult | null {
  const { id, autoDispatch, connection } = printer;
  const isLast =
    connection === null
      ? !after || byId(lastPrintOn(draft, id)?.id ?? after, after) <= 0
      : (after ?? null) === connection.lastPrint;
  if (isLast) return null;
  if (after !== undefined) return refuse({ code: 'plateUsedAgain', params: { printer: id } });
  return autoDispatch ? refuse({ code: 'printNotNamed', params: { printer: id } }) : null;
}

/**
 * Turns maintenance on or off. After it, a manual printer's plate counts as clear, and a connected printer's
 * has to be confirmed. A running print is not affected.
 */
export const maintainPrinter = command(
  { permission: 'printers.manage', summary: 'Turn maintenance mode on or off.', sets: ['printers.state'] },
  ById.extend({ on: z.boolean() }),
  (draft, { id, on }) => {
    const printer = draft.get('printers', id);
    if (printer === undefined) return notFound('printers', id);
    if (printer.retired) return retired('printers', id);
    if (on) return edit(draft, 'printers', id, { state: 'maintenance' });
    const state = printer.connection === null ? 'ready' : NEEDS_CLEARING;
    return printer.state === 'maintenance' ? edit(draft, 'printers', id, { state }) : accept(id);
  },
);

export const retirePrinter = command(
  {
    permission: 'printers.manage',
    summary: 'Retire a printer that has no open jobs.',
    sets: ['printers.retired'],
  },
  ById,
  (draft, { id }, meta) => {
    const printer = draft.get('printers', id);
    if (printer === undefined) return notFound('printers', id);
    if (printer.retired) return retired('printers', id);
    if (printer.openJobs > 0 || printer.print !== null) return inUse('printers', id, 'jobs');
    removeConnection(draft, printer, meta);
    for (const spool of printer.loaded) if (spool !== null) unload(draft, spool, '');
    draft.put('printers', { ...(draft.get('printers', id) ?? printer), retired: true });
    return accept(id);
  },
);

export const restorePrinter = command(
  { permission: 'printers.manage', summary: 'Restore a retired printer.', sets: ['printers.retired'] },
  ById,
  (draft, { id }) => {
    const printer = draft.get('printers', id);
    if (printer === undefined) return notFound('printers', id);
    if (!printer.retired) return notRetired('printers', id);
    draft.put('printers', { ...printer, retired: false });
    return accept(id);
  },
);
