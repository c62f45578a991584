/** Command handlers for automatic dispatch. */
import { z } from 'zod';
import { logAccessEvent } from '../access/events.ts';
import { accept, ById, command, edit } from '../handler.ts';
import { factsIn } from '../preflight/facts.ts';
import { allBlockers, preflight } from '../preflight/preflight.ts';
import {
  editConfirmation,
  editConnection,
  isConnected,
  settingsIn,
  STALE_REPORT,
} from '../printers/connected.ts';
import { startJob } from '../prints/start.ts';
import { Id } from '../text.ts';
import { hasLapsed, jobBlock, printerBlock } from './rules.ts';
import { Decision } from './schema.ts';

/** Starts a job for the planner: `job.start`, under stricter conditions. `after` is the `lastPrint` that it saw. */
export const dispatchJob = command(
  { permission: null },
  ById.extend({ printer: Id, after: Id.nullable(), decision: Decision }),
  (draft, { id, after, decision, ...body }, meta) => {
    const [job, printer] = [draft.get('jobs', id), draft.get('printers', body.printer)];
    if (job === undefined || !isConnected(printer)) return STALE_REPORT;
    const { confirmation, lastPrint } = printer.connection;
    const isPermitted =
      lastPrint === after &&
      printerBlock(printer, settingsIn(draft), meta.at) === null &&
      jobBlock(job) === null &&
      allBlockers(preflight(factsIn(draft), job, printer)).length === 0;
    if (!isPermitted) return STALE_REPORT;

    const result = startJob.handle(draft, { id, printer: printer.id, cleared: false, anyway: false }, meta);
    if (!result.ok) return result;
    const print = draft.get('printers', printer.id)?.print ?? '';
    edit(draft, 'prints', print, { decision });
    editConnection(draft, printer.id, { confirmation: confirmation && { ...confirmation, usedBy: print } });
    draft.event = { action: 'job.dispatch', printer: printer.id, note: job.file };
    return result;
  },
);

/** Renews the confirmations of the printers that were seen at `at`, and voids those that have lapsed. */
export const observePrinters = command(
  { permission: null },
  z.object({ seen: z.array(Id).readonly(), unseen: z.array(Id).readonly(), at: z.number() }),
  (draft, { seen, unseen, at }, meta) => {
    for (const id of [...seen, ...unseen]) {
      const confirmation = draft.get('printers', id)?.connection?.confirmation;
      if (confirmation?.voided !== null) continue;
      if (hasLapsed(confirmation, meta.at)) editConfirmation(draft, id, { voided: 'unobserved' });
      // The command may have been delayed, so its own time counts.
      else if (seen.includes(id)) editConfirmation(draft, id, { observedAt: Math.min(at, meta.at) });
    }
    return accept('');
  },
);

/** Unlike the other settings, operators may change this one. Running prints are not affected. */
export const pauseDispatch = command(
  { permission: 'prints.control', summary: 'Pause or resume automatic dispatch for the whole shop.' },
  z.object({ paused: z.boolean() }),
  (draft, { paused }, meta) => {
    const settings = settingsIn(draft);
    if (settings.dispatchPaused !== paused) {
      draft.put('settings', { ...settings, dispatchPaused: paused });
      logAccessEvent(draft, meta, paused ? 'dispatch.pause' : 'dispatch.resume');
    }
    return accept(settings.id);
  },
);
