/** A person who keeps one printer busy. They see the machine as it is, and records that may be out of date. */
import type { CommandInput, InternalCommand } from '../../../../shared/domain/commands.ts';
import type { LiveState } from '../../../../shared/domain/model.ts';
import { type AttemptedPrint, hasLiveAttempt } from '../../../../shared/domain/prints/schema.ts';
import { connect } from '../../../../shared/domain/testing/connected.ts';
import { fileId } from '../../../../shared/domain/testing/files.ts';
import { printer, spool } from '../../../../shared/domain/testing/shop-fixture.ts';
import type { Random } from '../../../cluster/raft/testing/random.ts';
import { commandedRun, type Machine, PRINT_MG, SPOOL_MG } from './machine.ts';

/** Creates the machine's printer, spool and job. The files `gcode` and `3mf` must exist. */
export const setUp = ({ id, kind }: Machine): (CommandInput | InternalCommand)[] => [
  printer(id),
  spool(id, { totalMg: SPOOL_MG, remainingMg: SPOOL_MG }),
  { type: 'job.create', id, fileId: fileId(kind === 'bambu' ? '3mf' : 'gcode'), copies: 99 },
  connect(id, { kind }),
];

/** Now and then, does something at the printer itself. */
export function usePanel({ printer, panelRuns }: Machine, random: Random): void {
  printer.settings.printMs = random.pick([1, 400, 1_000, 2_000]);
  printer.settings.prepareMs = random.pick([0, 0, 300]);
  printer.settings.ignoreStarts = random.chance(0.01);
  const action = random.weighted({
    nothing: 400,
    cancel: 2,
    fail: 2,
    pause: 2,
    resume: 100,
    reboot: 2,
    print: 5,
    reprint: 2,
  });
  if (action === 'nothing') return;
  if (action !== 'print' && action !== 'reprint') return void printer[action]();
  if (printer.active !== null || printer.settings.ignoreStarts) return;
  const name = action === 'print' ? `panel-${printer.history.length}` : (printer.run?.file.name ?? '');
  if (action === 'print') printer.store(name, { filamentMm: 0 });
  if (!printer.files.has(name)) return;
  panelRuns.add(printer.history.length + 1);
  printer.start(name);
}

/** @param wantsMore whether to start further prints */
export function nextCommand(
  machine: Machine,
  shop: LiveState,
  random: Random,
  wantsMore: boolean,
): CommandInput | null {
  const { id } = machine;
  const record = shop.printers.get(id);
  const print = shop.prints.get(record?.print ?? '');
  if (hasLiveAttempt(print)) {
    if (print.attempt.state === 'unknown') return random.chance(0.3) ? settle(machine, print) : null;
    return wantsMore && random.chance(0.005) ? { type: 'job.stop', id, print: print.id } : null;
  }
  if (!wantsMore || record?.connection?.external !== null) return null;
  if (shop.jobs.get(id)?.held) return { type: 'job.hold', id, held: false };
  // Sometimes they forget the plate, and the shop must refuse.
  if (record.state === 'plate' && random.chance(0.9)) return { type: 'printer.clear', id };
  return { type: 'job.start', id, printer: id, spool: id, anyway: true };
}

function settle(machine: Machine, { id: print, job: id, attempt }: AttemptedPrint): CommandInput | null {
  const run = commandedRun(machine, attempt.fileName);
  // While the file could not be deleted, a late start remains possible. This person waits.
  if (run === undefined)
    return attempt.reason?.code === 'unreachable' && machine.printer.files.has(attempt.fileName)
      ? null
      : { type: 'job.requeue', id, print };
  if (run.endedAt === null) return null;
  if (run.state === 'done') return { type: 'job.finish', id, print };
  return { type: 'job.fail', id, print, retry: true, usedMg: Math.round(run.progress * PRINT_MG) };
}
