/** Checks that every evident run is one print, with the right duration and no pass too many. See docs/development/testing.md. */
import type { LiveState, Print } from '#shared/domain/model.ts';
import { isUncertain } from '#shared/domain/prints/usage.ts';
import { sum } from '#shared/lib/arrays.ts';
import type { Run } from '../../../printers/simulator/printer.ts';
import { ESTIMATE_SECONDS } from './catalogue.ts';
import type { Machine } from './machine.ts';
import { evidenceOf } from './usage-evidence.ts';

/** A printer advances in steps of two seconds, which may put both ends out, and times are rounded. */
const TOLERANCE_SECONDS = 5;

export const fileOf = ({ attempt, outside }: Print): string | null =>
  attempt?.fileName ?? outside?.file ?? null;

/** `notes` say why a difference is no violation. */
type Verdict = Readonly<{ violations: string[]; notes: string[] }>;

type Books = Readonly<{
  shop: LiveState;
  machines: readonly Machine[];
  /** The times at which a workstation was frozen, by the printers' clock. */
  freezes: readonly Readonly<{ from: number; to: number }>[];
}>;

/** Call once all prints have ended. */
export function checkRuns(books: Books): Verdict {
  const { shop, machines } = books;
  const prints = [...shop.prints.values()].filter(({ startedAt, endedAt }) => startedAt !== endedAt);
  const verdicts = machines.flatMap((machine) => {
    const own = prints.filter(({ printer }) => printer === machine.id);
    const files = new Set([...machine.printer.history.map(({ file }) => file.name), ...own.map(fileOf)]);
    return [...files].flatMap((name) => {
      const runs = machine.printer.history.filter(({ file }) => file.name === name);
      return judgeFile(
        machine,
        runs,
        own.filter((print) => fileOf(print) === name),
        books,
      );
    });
  });
  const violations = verdicts.flatMap((verdict) => verdict.violations);
  const notes = verdicts.flatMap((verdict) => verdict.notes);
  for (const { id, printedSeconds } of shop.printers.values()) {
    const seconds = sum(
      prints.map(({ printer, duration }) => (printer === id ? (duration?.seconds ?? 0) : 0)),
    );
    if (seconds !== printedSeconds)
      violations.push(`wrong hours: ${printedSeconds} s on ${id}, for ${seconds} s of prints`);
  }
  return { violations, notes };
}

/** Pairs the runs of one file with its prints in the way that fits best, since not every printer tells them apart. */
function judgeFile(
  machine: Machine,
  runs: readonly Run[],
  prints: readonly Print[],
  books: Books,
): Verdict[] {
  const [run, ...others] = runs;
  if (run === undefined) return prints.map((print) => judgeExtra(machine, print));
  const pairings = prints.map((print) => [
    judgePrint(machine, run, print, books),
    ...judgeFile(
      machine,
      others,
      prints.filter((other) => other !== print),
      books,
    ),
  ]);
  if (runs.length > prints.length)
    pairings.push([judgeMissing(machine, run), ...judgeFile(machine, others, prints, books)]);
  const cost = (verdicts: Verdict[]) => verdicts.flatMap(({ violations }) => violations).length;
  return pairings.sort((a, b) => cost(a) - cost(b))[0] ?? [];
}

/** A reprint passes for the run before it, if nobody saw that one, or saw the reprint begin. */
function mayShareWithReprint(machine: Machine, run: Run): boolean {
  const next = machine.printer.history[run.id];
  const evidence = evidenceOf(machine);
  if (evidence.isHiddenUpload(run)) return true;
  return next !== undefined && evidence.isAnonymousReprint(next) && !evidence.isEvident(next);
}

/** A restart that nobody saw passes for the loss of one run and the start of another. */
function judgeExtra(machine: Machine, print: Print): Verdict {
  const name = fileOf(print);
  const isRestart = (run: Run) => run.file.name === name && evidenceOf(machine).hasUnseenRestart(run);
  return print.outcome === 'unknown' && machine.printer.history.some(isRestart)
    ? { notes: ['unknowable: unseen restart'], violations: [] }
    : { notes: [], violations: [`print without a run: ${print.id} of ${name} on ${machine.id}`] };
}

function judgeMissing(machine: Machine, run: Run): Verdict {
  const { id } = machine;
  const evidence = evidenceOf(machine);
  const isMerged = mayShareWithReprint(machine, run);
  if (evidence.isEvident(run) && !isMerged)
    return {
      notes: [],
      violations: [`run without a print: run ${run.id} of ${run.file.name} on ${id}`],
    };
  const kind = isMerged || evidence.isAnonymousReprint(run) ? 'reprint' : 'run';
  return { notes: [`unknowable: unseen ${kind}`], violations: [] };
}

function judgePrint(machine: Machine, run: Run, print: Print, books: Books): Verdict {
  const violations: string[] = [];
  const notes: string[] = [];
  const subject = `${print.id} on ${machine.id}, run ${run.id} of ${run.file.name} (${run.state})`;
  const { seconds = NaN, source = 'unknown' } = print.duration ?? {};
  const { startedAt, elapsedMs } = run;
  const endedAt = run.endedAt ?? Infinity;
  // Whether preparing and pauses count depends on the printer.
  const least = Math.min(elapsedMs, endedAt - startedAt) / 1_000;
  const most = Math.max(elapsedMs, endedAt - startedAt) / 1_000;
  const isNear = (slack: number) => seconds >= least - slack && seconds <= most + slack;
  const frozen = sum(
    // The last report may arrive one of the printer's steps after the end.
    books.freezes.map(({ from, to }) =>
      from <= endedAt + 2_000 && to >= startedAt ? (to - from) / 1_000 : 0,
    ),
  );
  const { kind } = machine.build;
  const isUntimed = kind === 'bambu' || elapsedMs < 1_000 || (kind === 'octoprint' && run.state !== 'done');
  const allowed = TOLERANCE_SECONDS + (isUncertain(source) ? ESTIMATE_SECONDS : 0);
  if (isNear(TOLERANCE_SECONDS)) notes.push('right durations');
  else if (isNear(allowed)) notes.push('flagged durations');
  else if (isUntimed && isNear(allowed + frozen)) notes.push('unknowable: frozen timer');
  else
    violations.push(`wrong duration: ${subject} has ${seconds} s ${source}, but took ${least} to ${most} s`);
  // A print that is charged twice for a part of its file is marked as "about", so the weights do not show it.
  if (
    print.reading?.track?.stretches.some(({ restart }) => restart) &&
    !evidenceOf(machine).hasRestarted(run)
  )
    violations.push(`restart that never happened: ${subject}`);
  if (violations.length > 0 && mayShareWithReprint(machine, run))
    return { violations: [], notes: ['unknowable: shared with an unseen reprint'] };
  return { violations, notes };
}
