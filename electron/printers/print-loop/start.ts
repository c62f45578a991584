/** Sends the start of an attempt whose file is on the printer. */
import type { ConnectedPrinter } from '#shared/domain/machines/connected.ts';
import type { Shop } from '#shared/domain/model.ts';
import type { AttemptedPrint } from '#shared/domain/prints/schema.ts';
import { type Driver, DriverError, START_REFUSALS } from '../drivers/driver.ts';
import { NotCommitted, notCommitted } from '../outbox/outbox.ts';
import { blockedBy, preflightFailure } from './attempt-reasons.ts';
import type { LoopPorts } from './loop-ports.ts';
import { type AttemptMemory, type Facts, reconcile, TIMING, whyNotSend } from './reconciler.ts';
import { resetSpeed } from './speed.ts';
import { traysFor } from './tray-settings.ts';

export type Context = Facts &
  Readonly<{ printer: ConnectedPrinter; print: AttemptedPrint | null; memory: AttemptMemory }>;

type Loop = Readonly<{
  ports: LoopPorts;
  driver: Driver;
  /** Returns the facts as they are now, or null unless this workstation is the owner. */
  observe: () => Context | null;
  /** Fetches a fresh report. Rejects with DriverError. */
  refresh: () => Promise<void>;
}>;

function filamentsOf({ files }: Shop, { fileId, plateIndex }: AttemptedPrint) {
  const file = files.get(fileId);
  const plate = file?.plates.find(({ index }) => index === plateIndex);
  return plate?.filaments.map((filament) => ({ nozzleUm: file?.nozzleUm ?? undefined, ...filament })) ?? [];
}

/**
 * The only place that starts a print. Only the call that committed `starting` may send the start command, so no later
 * call or process can send it again.
 */
export async function startAttempt(
  loop: Loop,
  print: AttemptedPrint,
  { connection, report, memory }: Context,
): Promise<void> {
  const { ports, driver, observe, refresh } = loop;
  const { shop, submit, now, shopTime } = ports;
  try {
    await resetSpeed(driver, report);
    await refresh();
  } catch (cause) {
    if (cause instanceof DriverError && now() - memory.enteredAt >= TIMING.ready) memory.failure = cause;
    throw cause;
  }
  const before = observe();
  if (before?.memory !== memory || reconcile(before)?.type !== 'start') return;
  memory.failure = preflightFailure(shop(), print, before.report);
  if (memory.failure !== null) return;

  const proposedAt = now();
  const proposedTime = shopTime();
  memory.unsent = true;
  const subject = { print: print.id, generation: connection.generation };
  const result = await submit({
    type: 'print.advance',
    ...subject,
    from: 'uploading',
    to: 'starting',
    replacedMap: driver.mapReplacedBy?.(traysFor(print, before.report)),
  }).catch(notCommitted);
  if (!result.ok) {
    const { refusal } = result;
    if (refusal.code === 'doesNotFit') memory.failure = blockedBy(refusal.params.reasons);
    throw new NotCommitted();
  }

  await refresh();
  // Nothing may be awaited between this check and the start.
  const after = observe();
  if (after?.memory !== memory) return;
  memory.failure =
    whyNotSend(after, before.latestRun, proposedAt) ??
    preflightFailure(shop(), after.print ?? print, after.report);
  if (memory.failure !== null) return;
  memory.unsent = false;
  const ensureInTime = () => {
    // On some systems, the monotonic clock stands still during sleep.
    if (Math.max(now() - proposedAt, shopTime() - proposedTime) <= TIMING.write) return;
    memory.unsent = true;
    throw new DriverError('timeout');
  };
  try {
    await driver.start({
      name: print.attempt.fileName,
      plateIndex: print.plateIndex ?? 1,
      trays: traysFor(after.print ?? print, after.report),
      filaments: filamentsOf(shop(), print),
      options: after.connection.startOptions,
      ensureInTime,
    });
  } catch (cause) {
    if (cause instanceof DriverError && START_REFUSALS.includes(cause.code)) memory.failure = cause;
    else throw cause;
  }
}
