/**
 * Compares the books with what really left each spool, print by print, so that errors cannot cancel out. It never asks
 * the product's meter. See docs/development/testing.md.
 */
import { SCALE_TOLERANCE_MG } from '#shared/domain/journal/statement.ts';
import type { LiveState, Print } from '#shared/domain/model.ts';
import { isUncertain } from '#shared/domain/prints/usage.ts';
import { usageQuestions } from '#shared/domain/prints/questions.ts';
import { sum } from '#shared/lib/arrays.ts';
import type { Run } from '../../../printers/simulator/printer.ts';
import { totalMm } from '../../../printers/simulator/program.ts';
import { ESTIMATE_SECONDS, MG_PER_MM, type Reel, SPOOL_MG } from './catalogue.ts';
import type { Machine } from './machine.ts';
import { evidenceOf } from './usage-evidence.ts';

const TOLERANCE = 0.02;
const ROUNDING_MG = 100;
/** The most that one percent of a file takes, as a share of its filament. A stop or a skipped object is placed no better. */
const PERCENT_SHARE = 0.018;
/** No estimate may exceed this many times the whole file. */
const MAX_ESTIMATE = 1.5;
/** A printer advances in steps of two seconds, which may put both ends out, and times are rounded. */
const TOLERANCE_SECONDS = 5;

/** A weighing cannot tell which print took what is missing. */
const WEIGHED = "unknowable: weighed with another print's error";

const grams = (mg: number) => `${(mg / 1_000).toFixed(1)} g`;

export const fileOf = ({ attempt, outside }: Print): string | null =>
  attempt?.fileName ?? outside?.file ?? null;

export const takenMg = (runs: readonly Run[], spool: string): number =>
  MG_PER_MM * totalMm(runs.flatMap(({ usage }) => usage.filter((one) => (one.spool as Reel).id === spool)));

type Verdict = Readonly<{
  /** What each spool was charged too much. */
  errors: ReadonlyMap<string, number>;
  violations: string[];
  /** Why a difference is no violation. */
  notes: string[];
  /** The spools whose error only another print's error can excuse. */
  weighed?: readonly string[];
}>;

export type Books = Readonly<{
  shop: LiveState;
  machines: readonly Machine[];
  /** By spool, what Spoolman clients may have reported twice. */
  repeatedMg: ReadonlyMap<string, number>;
  /** By spool, what it fed between a weighing and its entry. Nothing tells that from a wrong record. */
  fedSinceWeighed: ReadonlyMap<string, number>;
  /** By spool, what it fed just before a weighing, and the printer had yet to report. */
  fedBeforeWeighed: ReadonlyMap<string, number>;
  /** The times at which a workstation was frozen, by the printers' clock. */
  freezes: readonly Readonly<{ from: number; to: number }>[];
}>;

/** Call once all prints have ended. */
export function checkUsage(books: Books) {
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
  const runs = machines.flatMap(({ printer }) => printer.history);
  for (const { id, remainingMg } of shop.spools.values()) {
    const errors = verdicts.map((verdict) => verdict.errors.get(id) ?? 0);
    const errorMg = SPOOL_MG - remainingMg - takenMg(runs, id);
    const [weighedMg = 0, otherMg = 0] = [true, false].map((isWeighed) =>
      sum(
        errors.map((mg, n) => (Boolean(verdicts[n]?.weighed?.includes(id)) === isWeighed ? Math.abs(mg) : 0)),
      ),
    );
    const lateMg = books.fedSinceWeighed.get(id) ?? 0;
    const earlyMg = books.fedBeforeWeighed.get(id) ?? 0;
    if (weighedMg > otherMg + lateMg + earlyMg + ROUNDING_MG + (books.repeatedMg.get(id) ?? 0))
      violations.push(`wrong usage: weighing ${id} put a print out by ${grams(weighedMg)}`);
    // A weighing may have put any of them right.
    const overMg = sum(errors.filter((mg) => mg > 0)) + earlyMg;
    const underMg = sum(errors.filter((mg) => mg < 0)) - lateMg;
    if (errorMg < underMg - ROUNDING_MG)
      violations.push(`not deducted: ${grams(underMg - errorMg)} from ${id}`);
    else if (errorMg > overMg + ROUNDING_MG + (books.repeatedMg.get(id) ?? 0))
      violations.push(`double deduction: ${grams(errorMg - overMg)} from ${id}`);
    else if (errorMg > overMg + ROUNDING_MG) notes.push('unknowable: repeated report');
  }
  for (const { id, printedSeconds } of shop.printers.values()) {
    const seconds = sum(
      prints.map(({ printer, duration }) => (printer === id ? (duration?.seconds ?? 0) : 0)),
    );
    if (seconds !== printedSeconds)
      violations.push(`wrong hours: ${printedSeconds} s on ${id}, for ${seconds} s of prints`);
  }
  const errorGrams = (prefix: string) =>
    sum(
      verdicts
        .filter((verdict) => verdict.notes[0]?.startsWith(prefix))
        .flatMap(({ errors }) => [...errors.values()].map((mg) => Math.abs(mg) / 1_000)),
    );
  const totals = {
    grams: Math.round((MG_PER_MM * sum(runs.map(({ filamentUsedMm }) => filamentUsedMm))) / 1_000),
    'grams that are wrong, and flagged': Math.round(errorGrams('flagged')),
    'grams that are wrong, and unknowable': Math.round(errorGrams('unknowable')),
  };
  return { violations, notes, grams: totals };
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
  const cost = (verdicts: Verdict[]) =>
    sum(
      verdicts.map(
        ({ violations, errors }) => 1e9 * violations.length + sum([...errors.values()].map(Math.abs)),
      ),
    );
  return pairings.sort((a, b) => cost(a) - cost(b))[0] ?? [];
}

function errorsOf(runs: readonly Run[], print?: Print): Map<string, number> {
  const usage = print?.usage ?? [];
  const fed = runs.flatMap((run) => run.usage.map(({ spool }) => (spool as Reel).id));
  const bookedMg = (id: string) => sum(usage.map(({ spool, usedMg }) => (spool === id ? usedMg : 0)));
  return new Map(
    [...fed, ...usage.flatMap(({ spool }) => spool ?? [])].map((id) => [
      id,
      bookedMg(id) - takenMg(runs, id),
    ]),
  );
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
  const errors = errorsOf([], print);
  const name = fileOf(print);
  const isRestart = (run: Run) => run.file.name === name && evidenceOf(machine).hasUnseenRestart(run);
  return print.outcome === 'unknown' && machine.printer.history.some(isRestart)
    ? { errors, notes: ['unknowable: unseen restart'], violations: [] }
    : { errors, notes: [], violations: [`print without a run: ${print.id} of ${name} on ${machine.id}`] };
}

function judgeMissing(machine: Machine, run: Run): Verdict {
  const { id } = machine;
  const evidence = evidenceOf(machine);
  const errors = errorsOf([run]);
  const isMerged = mayShareWithReprint(machine, run);
  if (evidence.isEvident(run) && !isMerged)
    return {
      errors,
      notes: [],
      violations: [`run without a print: run ${run.id} of ${run.file.name} on ${id}`],
    };
  const kind = isMerged || evidence.isAnonymousReprint(run) ? 'reprint' : 'run';
  return { errors, notes: [`unknowable: unseen ${kind}`], violations: [] };
}

function judgePrint(machine: Machine, run: Run, print: Print, books: Books): Verdict {
  const errors = errorsOf([run], print);
  const violations: string[] = [];
  const notes: string[] = [];
  const subject = `${print.id} on ${machine.id}, run ${run.id} of ${run.file.name} (${run.state})`;
  const excuse = excuseFor(machine, run, print, errors);
  if (excuse === undefined) {
    const booked = print.usage.map(({ spool, usedMg, source }) => `${grams(usedMg)} ${source} on ${spool}`);
    const truth = run.usage.map(({ spool, mm }) => `${grams(mm * MG_PER_MM)} from ${(spool as Reel).id}`);
    violations.push(
      `wrong usage: ${subject} booked ${booked.join(', ')}, but took ${truth.join(', ') || 'nothing'}`,
    );
  } else notes.push(excuse);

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
  if (violations.length > 0 && mayShareWithReprint(machine, run))
    return { errors, violations: [], notes: ['unknowable: shared with an unseen reprint'] };
  // Without a file, nothing shows that a slot has fed between two reports, and weighing another spool does not either.
  const hasFile = print.materials.some(({ weightMg }) => weightMg > 0);
  // Nor does it if the weighing was misled, and so seemed to account for the print.
  const isMisled = print.usage.some(
    ({ spool, source }) =>
      source === 'weighed' && spool !== null && (errors.get(spool) ?? 0) > SCALE_TOLERANCE_MG,
  );
  const known = [...errors.keys()].filter(
    (id) => (hasFile && !isMisled) || print.usage.some(({ spool }) => spool === id),
  );
  return { errors, violations, notes, weighed: excuse === WEIGHED ? known : [] };
}

/**
 * Names why a print's figures may stand. Undefined if they may not. A difference is excused only as far as nobody could
 * have known better:
 *
 * - A run, skipped object, flow change, restart or backup was not evident. An unseen reprint may share a print with the
 *   run before it, and an unseen restart may split its run in two.
 * - The counter went wrong, and the place where the print stopped is not evident.
 * - The right amount went to an earlier spool of the slot, because neither a person nor the tray told of the new one.
 * - A stop, a skip or a backup is out by less than one percent of the file, or two for a stop after a skip.
 * - A weighed figure is out by no more than the spool's other prints are.
 */
function excuseFor(
  machine: Machine,
  run: Run,
  print: Print,
  errors: ReadonlyMap<string, number>,
): string | undefined {
  const { usage } = print;
  const evidence = evidenceOf(machine);
  // A person may have accepted figures that were flagged.
  const questions = usageQuestions({ ...print, reviewed: false });
  const fileMg = totalMm(run.program.steps) * MG_PER_MM;
  const trueMg = run.filamentUsedMm * MG_PER_MM;
  const bookedMg = sum(usage.map(({ usedMg }) => usedMg));
  const allowedMg = (mg: number, leastMg: number) => Math.max(TOLERANCE * mg, leastMg);
  const areAll = (fits: (id: string, mg: number) => boolean) => [...errors].every(([id, mg]) => fits(id, mg));
  const isWithin = (leastMg: number) =>
    areAll((id, mg) => Math.abs(mg) <= allowedMg(takenMg([run], id), leastMg)) &&
    Math.abs(bookedMg - trueMg) <= allowedMg(trueMg, leastMg);
  if (isWithin(ROUNDING_MG)) return 'right prints';
  const isPlain =
    run.state === 'done' &&
    run.usage.length === new Set(run.usage.map(({ tool }) => tool)).size &&
    run.skipped.size === 0;
  const resolutionMg = isPlain
    ? ROUNDING_MG
    : PERCENT_SHARE * fileMg * (run.state !== 'done' && run.skipped.size > 0 ? 2 : 1);
  if (isWithin(resolutionMg)) return 'unknowable: position within a percent';
  if (bookedMg > MAX_ESTIMATE * Math.max(fileMg, trueMg)) return undefined;
  if (usage.length === 0 ? questions.length > 0 : usage.some(({ source }) => isUncertain(source)))
    return 'flagged amounts';
  const hidden = evidence.hiddenChange(run);
  if (hidden !== undefined) return `unknowable: unseen ${hidden}`;
  if (usage.some(({ source }) => source === 'weighed'))
    return questions.includes('spool') ? 'flagged spools' : WEIGHED;

  // What remains is the right amount on the wrong spool, or on none.
  if (Math.abs(bookedMg - trueMg) > allowedMg(trueMg, resolutionMg)) return undefined;
  if (questions.includes('reportedSpool')) return 'flagged spools';
  const isOvercharged = (id: string, mg: number) => mg > allowedMg(takenMg([run], id), resolutionMg);
  if (areAll((id, mg) => !isOvercharged(id, mg)))
    return usage.some(({ spool, usedMg }) => spool === null && usedMg > 0) ? 'flagged spools' : undefined;
  const hasLookalike = (id: string) =>
    run.usage.some(({ spool }) => evidence.passesFor(run, spool as Reel, id));
  return areAll((id, mg) => !isOvercharged(id, mg) || hasLookalike(id))
    ? 'unknowable: unreported spool'
    : undefined;
}
