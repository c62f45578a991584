/** Starts a print. The printer answers no start and refuses none, so everything is checked beforehand. */
import { faultDetail } from '#shared/contract/printer-status.ts';
import { CREALITY_START_OPTIONS } from '#shared/drivers/creality.ts';
import { resolveStartOptions } from '#shared/drivers/start-options.ts';
import { DriverError, type StartRequest } from '../driver.ts';
import { type Match, matchesFor, showsMatches, traysOf } from './cfs.ts';
import type { Files } from './files.ts';
import type { Session } from './session.ts';

const MAX_MAP_CHECKS = 5;

/** The model's G-code folder, for a printer that does not list its files. */
const folderOf = (model: string | null) =>
  /^(K2(?! SE)|Hi|SPARKX)/.test(model ?? '')
    ? '/mnt/UDISK/printer_data/gcodes'
    : '/usr/data/printer_data/gcodes';

const layoutOf = ({ tracker }: Session) =>
  traysOf(tracker)
    .map(({ label }) => label)
    .join();

export async function startPrint(
  session: Session,
  files: Files,
  model: string | null,
  request: StartRequest,
): Promise<void> {
  const { calibration } = resolveStartOptions(CREALITY_START_OPTIONS, model, request.options);
  const enableSelfTest = calibration === 'on' ? 1 : 0;
  const layout = layoutOf(session);
  try {
    const file = await files.find(request.name);
    if (file === undefined) throw new DriverError('fileMissing');
    const path = file?.path ?? `${folderOf(model)}/${request.name}`;
    const list = await check(session, request, layout);
    if (list === null) {
      session.set({ opGcodeFile: `printprt:${path}`, enableSelfTest });
      return;
    }
    session.set({ colorMatch: { path, list } });
    if (typeof file?.match === 'string') await confirmMap(session, files, request.name, list);
    // A spool may have been taken out, or a print started, meanwhile.
    await check(session, request, layout);
    session.set({ multiColorPrint: { gcode: path, enableSelfTest } });
  } catch (error) {
    // These error codes would tell the caller that the start may have been sent.
    const isLost = error instanceof DriverError && /^(timeout|unreachable|badResponse)$/.test(error.code);
    throw isLost ? new DriverError('notReady', '', { cause: error }) : error;
  }
}

async function check(
  session: Session,
  { trays, ensureInTime }: StartRequest,
  layout: string,
): Promise<Match[] | null> {
  const { state, busyWith, faults } = await session.status();
  if (state === 'error') throw new DriverError('notReady', faultDetail(faults[0]));
  if (state !== 'idle') throw new DriverError('busy', busyWith?.text);
  // A slot's number means another spool once a box has been unplugged.
  if (layoutOf(session) !== layout) throw new DriverError('trayMissing');
  ensureInTime?.();
  return matchesFor(session.tracker, trays);
}

async function confirmMap(session: Session, files: Files, name: string, list: Match[]): Promise<void> {
  for (let checks = 0; checks < MAX_MAP_CHECKS; checks++) {
    await session.wait();
    const [file] = await Promise.all([files.find(name), session.status()]);
    if (file && showsMatches(list, session.tracker.boxes, file)) return;
  }
  throw new DriverError('refused', 'The printer did not take the slots');
}
