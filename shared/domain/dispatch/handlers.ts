/** Command handlers for automatic dispatch. */
import { z } from 'zod';
import { logAccessEvent } from '../access/actor.ts';
import { willEject } from '../ejection/rules.ts';
import { accept, ById, command, edit } from '../handler.ts';
import { shutdownOf } from '../machines/power.ts';
import { factsIn } from '../preflight/facts.ts';
import { allBlockers, preflight } from '../preflight/preflight.ts';
import { editConfirmation, editConnection, isConnected, STALE_REPORT } from '../machines/connected.ts';
import { doubtIdentity } from '../printers/lookalikes.ts';
import { viewIn } from '../jobs/figures.ts';
import { startJob } from '../prints/start.ts';
import { Id, inIdOrder } from '../text.ts';
import { jobBlock, printerBlock } from '../preflight/automatic.ts';
import { hasLapsed } from '../machines/confirmation.ts';
import { NO_CONSENT } from '../machines/consent.ts';
import { Decision, ObservedBy } from './schema.ts';
import type { Draft } from '../state/draft.ts';
import { hasSettingChanged } from '../settings/handlers.ts';

/**
 * Starts a job for the planner: `job.start`, under stricter conditions. `after` is the printer's `lastPrint` when the
 * plan was made, so that an outdated plan is refused.
 */
export const dispatchJob = command(
  { permission: null },
  ById.extend({ printer: Id, after: Id.nullable(), decision: Decision }),
  (draft, { id, after, decision, ...body }, meta) => {
    const job = draft.get('jobs', id);
    const printer = draft.get('printers', body.printer);
    if (job === undefined || !isConnected(printer)) return STALE_REPORT;
    const { confirmation, consent = NO_CONSENT, lastPrint } = printer.connection;
    const isPermitted =
      lastPrint === after &&
      printerBlock(printer, draft.settings, meta.at) === null &&
      jobBlock(job) === null &&
      allBlockers(preflight(factsIn(draft), job, printer)).length === 0;
    if (!isPermitted) return STALE_REPORT;

    const result = startJob.handle(
      draft,
      { id, printer: printer.id, cleared: false, anyway: false, decision },
      meta,
    );
    if (!result.ok) return result;
    const print = draft.get('printers', printer.id)?.print ?? '';
    // No person has looked at the printer, so the start keeps the old plate confirmation and consent instead
    // of renewing them.
    editConnection(draft, printer.id, {
      confirmation: confirmation && { ...confirmation, usedBy: print },
      consent,
    });
    draft.event = { action: 'job.dispatch', printer: printer.id, note: viewIn(draft, job).name };
    return result;
  },
);

const Ids = z.array(Id).readonly();

/**
 * Renews the plate confirmations of the printers that were `seen` at `at`, and voids those of the `lost` ones, which
 * went unobserved for too long. `ejecting` lists running prints that will eject their part. Seeing such a print shows
 * what is on the plate, so it renews the confirmation even after a gap.
 */
export const observePrinters = command(
  { permission: null },
  z.object({ seen: Ids, lost: Ids, ejecting: Ids.optional(), at: z.number(), observedBy: ObservedBy }),
  (draft, { seen, lost, ejecting = [], at, observedBy }, meta) => {
    for (const id of lost) recordGap(draft, id, 'unobserved');
    for (const id of seen) {
      const confirmation = draft.get('printers', id)?.connection?.confirmation;
      if (confirmation?.voided !== null) continue;
      if (hasLapsed(confirmation, meta.at)) recordGap(draft, id, 'unobserved');
      // The command may have been delayed, so the time of the observation is used, not that of the log entry.
      else editConfirmation(draft, id, { observedAt: Math.min(at, meta.at), observedBy });
    }
    for (const id of ejecting) {
      const print = draft.get('prints', id);
      const confirmation = draft.get('printers', print?.printer)?.connection?.confirmation;
      const isRenewable =
        confirmation?.usedBy === id && (confirmation.voided ?? 'unobserved') === 'unobserved';
      if (isRenewable && print?.attempt?.state === 'printing' && willEject(print))
        editConfirmation(draft, print.printer, {
          observedAt: Math.min(at, meta.at),
          observedBy,
          voided: null,
        });
    }
    return accept('');
  },
);

/**
 * Records that a printer has restarted. The report stays valid if another workstation takes the printer over, so it
 * carries no connection generation.
 */
export const recordRestart = command(
  { permission: null },
  z.object({ printer: Id }),
  (draft, { printer }) => {
    const record = draft.get('printers', printer);
    const phase = record && shutdownOf(record)?.phase;
    // A printer that was without power cannot have printed anything unseen, so its confirmation stays. If a
    // person switched it on, `printer.power` records that.
    if (phase === 'off' || phase === 'switchingOn') doubtIdentity(draft, printer);
    else recordGap(draft, printer, 'restarted');
    return accept(printer);
  },
);

/**
 * Pauses or resumes auto-start. Unlike the other settings, this one is open to operators. Running prints are
 * not affected.
 */
export const pauseDispatch = command(
  { permission: 'prints.control', summary: 'Pause or resume automatic dispatch for the whole shop.' },
  z.object({ paused: z.boolean() }),
  (draft, { paused }, meta) => {
    const { settings } = draft;
    if (settings.dispatchPaused !== paused) {
      draft.put('settings', { ...settings, dispatchPaused: paused });
      logAccessEvent(draft, meta, paused ? 'dispatch.pause' : 'dispatch.resume');
    }
    return accept(settings.id);
  },
);

/**
 * Voids a printer's plate confirmation after a restart or 60 s unobserved, since either can hide a print that someone
 * started at its panel. It may be called more than once for the same gap.
 */
export function recordGap(draft: Draft, id: Id, reason: 'restarted' | 'unobserved'): void {
  doubtIdentity(draft, id);
  if (draft.get('printers', id)?.connection?.confirmation?.voided === null)
    editConfirmation(draft, id, { voided: reason });
  // A self-ejecting print renews a confirmation that was voided as `unobserved`. A restart during the gap must prevent
  // that, so it overwrites the reason.
  else if (reason === 'restarted' && willEject(draft.get('prints', draft.get('printers', id)?.print)))
    editConfirmation(draft, id, { voided: reason });
}

/**
 * Call after each command. Turning printer control off voids every confirmation. So does turning it on, because a
 * restore turns it off without a command.
 */
export function followPrinterControl(draft: Draft): void {
  if (!hasSettingChanged(draft, 'printerControl')) return;
  for (const { id } of [...draft.all('printers')].sort(inIdOrder)) {
    editConfirmation(draft, id, { voided: 'controlOff' });
    // The count of spare plates is reset, because after a restore it may be days old.
    if (draft.settings.printerControl) edit(draft, 'printers', id, { platesLeft: 0 });
  }
}
