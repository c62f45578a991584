/** What the answers to an alarm can do besides recording it. */
import { obstacleOf } from '#shared/domain/ejection/rules.ts';
import type { Print, Shop } from '#shared/domain/model.ts';
import type { LivePrinter } from '../../store/live/live-state.ts';
import { clearCommand, printOnPlate } from '../dispatch/selectors.ts';

/** A print that was started at the printer can be printed again only if the library has its file. */
export const canPrintAgain = ({ jobs, files }: Shop, { job, fileId }: Print): boolean =>
  job === null ? files.has(fileId) : jobs.get(job)?.completedAt === null;

/**
 * The command that confirms the plate, if only this print's alarm holds a self-clearing printer. Its parts have been
 * ejected, so whoever checks them has nothing left to clear. A mixed plate still has to be sorted.
 */
export function clearAfterEjection(live: LivePrinter, shop: Shop, id: string) {
  const print = printOnPlate(shop, live.printer);
  if (print?.id !== id || obstacleOf(print) !== 'alarm' || print.members.length > 0) return null;
  const command = clearCommand(live, shop);
  return command?.resume ? null : command;
}
