/** Adds a printer's reports to the track of a run. Pure. See docs/development/filament.md. */
import { MAX_SKIPPED, type PrinterReport } from '#shared/contract/printer-status.ts';
import { type Mark, MAX_STRETCHES, type Stretch, type Track } from '#shared/domain/prints/usage-schema.ts';
import { isSameValue } from '#shared/domain/canonical.ts';
import { distinct } from '#shared/lib/arrays.ts';

/** A position may go back by this share of the file, as after a power cut, without meaning a restart. */
const SLACK = 0.03;
/** A count that drops by more than this and by more than half was reset. Retractions and unloading never do both. */
const RESET_MM = 50;
/** About four months. A longer elapsed time is ignored as the printer's mistake. */
const MAX_SECONDS = 10_000_000;

const START: Mark = { fileShare: 0, layer: null, progress: null };
const FINISH: Mark = { ...START, fileShare: 1 };
const UNPLACED: Mark = { ...START, fileShare: null };

export const NEW_TRACK: Track = {
  stretches: [],
  skipped: [],
  plateIndex: null,
  mark: null,
  markSeconds: 0,
  counter: null,
  seconds: 0,
  earlierSeconds: 0,
  untimedShare: 0,
  seenAt: null,
  hasGap: false,
  inDoubt: false,
  checkpoints: 0,
  end: null,
};

export type Sample = Readonly<{
  report: PrinterReport;
  /** How the run ended, or null while it goes on. */
  ending: NonNullable<Track['end']>['kind'] | null;
  /** The spool in each slot. Undefined if the spools are not known to have changed. */
  spools?: Stretch['spools'] | undefined;
  /** Epoch ms. */
  at: number;
  /** The report before, if the connection has held since. `share` is the last position before that report's. */
  previous: Readonly<{ report: PrinterReport; secondsAgo: number; share: number }> | null;
  /** Whether `at` is when the run really ended, not just when that was noticed. */
  isTimed?: boolean;
  hasOneTool?: boolean;
  /** How much longer the printer's file is than the library's, because of a snippet in its end code. */
  addedBytes?: number;
}>;

/** Roughly how much of the file lies before a mark. */
export const shareOf = (mark: Mark | null): number => mark?.fileShare ?? mark?.progress ?? 0;

/** The position that a report shows, or null. A stopped print's zero is ignored, because printers reset it then. */
function markOf({
  report,
  ending,
  addedBytes = 0,
}: Pick<Sample, 'report' | 'ending' | 'addedBytes'>): Mark | null {
  if (ending === 'done') return FINISH;
  const { filePosition, layer, progress, progressBasis } = report;
  const position =
    filePosition && Math.min(1, filePosition.byte / Math.max(1, filePosition.sizeBytes - addedBytes));
  const fileShare = position ?? (progressBasis === 'bytes' ? progress : null);
  if (ending !== null)
    return fileShare || progress ? { fileShare: fileShare || null, layer, progress } : null;
  return (fileShare ?? progress) === null ? null : { fileShare, layer, progress };
}

/** Whether a report puts the run clearly before the track's last position. */
export function hasGoneBack({ mark }: Track, sample: Pick<Sample, 'report' | 'ending'>): boolean {
  const next = markOf(sample);
  if (mark === null || next === null || sample.ending === 'done') return false;
  const kind = mark.fileShare !== null && next.fileShare !== null ? 'fileShare' : 'progress';
  return (next[kind] ?? Infinity) < (mark[kind] ?? 0) - SLACK;
}

/** Whether a report of a running print puts it after the track's last position. */
export const isAhead = ({ mark }: Track, report: PrinterReport): boolean =>
  mark === null || shareOf(markOf({ report, ending: null })) > shareOf(mark);

function isRestart(track: Track, sample: Sample, mark: Mark | null): boolean {
  if (!hasGoneBack(track, sample)) return false;
  const { previous, ending } = sample;
  if (previous === null) return true;
  const last = shareOf(track.mark);
  const share = shareOf(mark);
  // The last position was the previous print's, or a single wrong value.
  const wasWrong = previous.share > SLACK ? share >= previous.share : last === 1;
  return ending === null && !wasWrong && share < last / 2;
}

/** A printer passes a file's thumbnails at once, and they can be a tenth of a small part's bytes. */
const isAtStart = ({ elapsedSeconds }: PrinterReport, mark: Mark | null): boolean =>
  shareOf(mark) <= SLACK || (mark?.fileShare !== null && elapsedSeconds !== null && elapsedSeconds <= 1);

/** Returns the track after a report of its run. A second ending may tell more than the first. */
export function follow(track: Track, sample: Sample): Track {
  const { report, ending, previous, at } = sample;
  const reported = markOf(sample);
  const restart = isRestart(track, sample, reported);
  const known = ending !== null && !restart && hasGoneBack(track, sample) ? null : reported;
  const mark = known ?? track.mark;
  const wasPlaced = track.end?.isPlaced === true && track.end.kind !== 'lost';
  const isPlaced = known !== null || (mark !== null && (previous !== null || wasPlaced));
  const skipped = distinct([...track.skipped, ...report.skipped]).slice(0, MAX_SKIPPED);
  const place = ending === null || isPlaced ? (mark ?? START) : UNPLACED;
  const time = timeAfter(track, sample, restart ? null : track.mark, mark, restart);
  const counter = countAfter(track, sample, mark);
  const last = track.stretches.at(-1);
  const hasLostFlow = previous === null && ending === null && report.flow === null && (last?.flow ?? 1) !== 1;
  const isSeen = ending === null || previous !== null;
  const isAfterGap = previous === null && !wasPlaced;
  // The run went on for some time after the last count, unless that count came with an earlier ending.
  const isFirstResult = track.end === null || (track.end.kind === 'lost' && !track.end.isPlaced);
  const isUncounted = track.counter !== null && report.filamentUsedMm === null && isFirstResult;
  const hasOldCount = ending === 'stopped' && previous === null && !isPlaced && isUncounted;
  return {
    ...track,
    seconds: time.seconds,
    earlierSeconds: time.earlierSeconds,
    untimedShare: time.untimedShare,
    stretches: extend(
      track,
      { ...conditionsOf(track, sample, skipped, restart), from: place, to: place },
      sample,
    ),
    skipped,
    plateIndex: report.plateIndex ?? track.plateIndex,
    mark,
    markSeconds: isPlaced ? time.seconds : track.markSeconds,
    counter: counter && placeCount(counter, sample, known),
    coldSeconds: coldSecondsAfter(track, sample),
    seenAt: isSeen ? at : track.seenAt,
    hasGap: track.hasGap || (isAfterGap && (!isSeen || last !== undefined || !isAtStart(report, mark))),
    inDoubt: track.inDoubt || hasLostFlow || hasOldCount || (restart && previous === null),
    end: ending && {
      kind: ending,
      isPlaced,
      layer: report.layer || (track.end?.layer ?? null),
      unseenSeconds: track.seenAt === null ? null : Math.max(0, (at - track.seenAt) / 1_000),
      isLimit: !sample.isTimed,
      isClocked: time.isClocked || (track.end?.isClocked === true && track.end.kind !== 'lost'),
    },
  };
}

type Conditions = Omit<Stretch, 'from' | 'to'>;

/**
 * The conditions after a report. A value that is no longer reported is kept, because most printers forget a print's
 * settings when it ends.
 */
function conditionsOf(track: Track, sample: Sample, names: readonly string[], restart: boolean): Conditions {
  const { report, ending, previous, spools } = sample;
  const last = track.stretches.at(-1);
  const isFlowReset = ending === null && typeof previous?.report.flow === 'number';
  const skipped = report.skipped.map((name) => names.indexOf(name)).filter((index) => index >= 0);
  const toolSlots = report.toolSlots.map((slot, tool) => slot ?? last?.toolSlots[tool] ?? null);
  return {
    restart,
    flow: report.flow ?? (isFlowReset ? null : (last?.flow ?? null)),
    skipped: distinct([...(restart ? [] : (last?.skipped ?? [])), ...skipped]),
    toolSlots: toolSlots.length > 0 ? toolSlots : (last?.toolSlots ?? []),
    feeding: newFeeding(track, sample) ?? last?.feeding ?? null,
    spools: spools ?? last?.spools ?? [],
  };
}

/** The slot that has newly begun to feed, or null. Tool changes are left out, since a print can have thousands. */
function newFeeding({ stretches }: Track, { report, ending, hasOneTool }: Sample): number | null {
  const { trays, filePosition, layer, progress } = report;
  // Before the first layer, the nozzle may still hold the last print's filament.
  const isUnderWay = filePosition === null && layer !== null ? layer > 0 : (progress ?? 0) > 0;
  const [tray, another] = trays.filter(({ feeding }) => feeding);
  if (tray === undefined || another !== undefined || !isUnderWay) return null;
  if (ending !== null && stretches.length === 0) return null;
  return hasOneTool || !stretches.some(({ feeding }) => feeding === tray.slot) ? tray.slot : null;
}

const setupOf = ({ flow, skipped, toolSlots, feeding, spools }: Conditions) => [
  flow ?? 1,
  skipped,
  toolSlots,
  feeding,
  spools,
];

export const isSameSetup = (a: Conditions, b: Conditions): boolean => isSameValue(setupOf(a), setupOf(b));

function extend(
  { stretches, earlierSeconds }: Track,
  next: Stretch,
  { previous, ending }: Sample,
): readonly Stretch[] {
  const before = stretches.at(-2);
  const last = stretches.at(-1);
  if (last === undefined) return [next];
  if (before && last.restart && previous !== null && ending === null) {
    // A printer that is back where it was, in one step, only reported a wrong position, unless its time began again too.
    const ahead = shareOf(next.to) - shareOf(before.to);
    const isBack = ahead >= 0 && ahead <= SLACK && shareOf(next.to) - shareOf(last.to) > 2 * SLACK;
    if (isBack && earlierSeconds === 0 && isSameValue(last.from, last.to))
      return [...stretches.slice(0, -2), { ...before, to: next.to }];
  }
  if (!next.restart && isSameSetup(last, next)) {
    const from = shareOf(next.to) < shareOf(last.from) && next.to !== UNPLACED ? next.to : last.from;
    return [...stretches.slice(0, -1), { ...last, flow: next.flow, from, to: next.to }];
  }
  return stretches.length < MAX_STRETCHES ? [...stretches, next] : [...withoutShortest(stretches), next];
}

/** Drops the shortest stretch, so that a flapping sensor cannot grow the track. Its part then counts as unseen. */
function withoutShortest(stretches: readonly Stretch[]): Stretch[] {
  const lengths = stretches.map(({ from, to, restart, feeding }, index) => {
    const isNews = restart || stretches.findIndex((other) => other.feeding === feeding) === index;
    return shareOf(to) - shareOf(from) + (isNews ? 2 : 0);
  });
  return stretches.toSpliced(lengths.indexOf(Math.min(...lengths)), 1);
}

function countAfter(track: Track, { report, previous }: Sample, mark: Mark | null): Track['counter'] {
  const { counter } = track;
  const mm = report.filamentUsedMm;
  if (mm === null) return counter;
  if (counter === null) return { mm, earlierMm: 0, leap: null };
  if (mm < counter.mm / 2 && (mm === 0 || counter.mm - mm > RESET_MM))
    return { ...counter, mm, earlierMm: Math.min(Number.MAX_VALUE, counter.earlierMm + counter.mm) };
  const step = mm - counter.mm;
  const isLeap = previous !== null && step > (counter.leap?.mm ?? 0);
  return {
    ...counter,
    mm,
    leap: isLeap ? { mm: step, from: track.mark ?? START, to: mark ?? FINISH } : counter.leap,
  };
}

/** Pairs the count with the position. A run that is over may report its last known position with a later count. */
function placeCount(counter: NonNullable<Track['counter']>, { report, ending }: Sample, mark: Mark | null) {
  const fileShare = ending === null && report.filamentUsedMm !== null ? (mark?.fileShare ?? null) : null;
  return fileShare === null
    ? counter
    : { ...counter, placed: { fileShare, mm: counter.mm + counter.earlierMm } };
}

function coldSecondsAfter({ coldSeconds = 0 }: Track, { report, previous }: Sample): number {
  if (report.state !== 'printing' || previous?.report.state !== 'printing') return coldSeconds;
  const nozzles = report.temperatures.filter(({ heater }) => heater === 'nozzle');
  const isCold = nozzles.length > 0 && nozzles.every(({ target }) => target === 0);
  return isCold ? coldSeconds + previous.secondsAgo : 0;
}

/** The run's time after a report. The printer's own time wins; without it, only watched, unpaused time counts. */
function timeAfter(track: Track, sample: Sample, from: Mark | null, to: Mark | null, restart: boolean) {
  const { report, ending, previous } = sample;
  let { seconds, earlierSeconds, untimedShare } = track;
  const elapsed = ending !== null && report.elapsedSeconds === 0 ? null : report.elapsedSeconds;
  const isTold = elapsed !== null && elapsed <= MAX_SECONDS;
  if (isTold) {
    if (restart && elapsed < seconds - earlierSeconds) earlierSeconds = seconds;
    seconds = earlierSeconds + elapsed;
    untimedShare = 0;
  } else if (previous === null) untimedShare += Math.max(0, shareOf(to) - shareOf(from));
  else if (previous.report.state !== 'paused') seconds += previous.secondsAgo;
  return { seconds, earlierSeconds, untimedShare, isClocked: isTold || previous !== null };
}
