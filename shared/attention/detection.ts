/** What failure detection asks of a person: to answer an alarm, or to fix what keeps prints from being watched. */
import { type PrinterStatus, WATCH_PROBLEMS } from '../contract/printer-status.ts';
import { mayBeRun } from '../domain/journal/align.ts';
import { failureFinding } from '../domain/machines/status.ts';
import type { Print, Shop } from '../domain/model.ts';
import { hasOpenAlarm } from '../domain/prints/alarm-schema.ts';
import { itemBase, type AttentionItem, type ItemOf, SHOP } from './item.ts';
import { type PrinterFacts, summarisePrint } from './printer-facts.ts';

/** The finished prints whose alarm nobody has answered, by printer. */
export const finishedWithAlarms = ({ prints }: Shop) =>
  Map.groupBy(
    prints.values().filter((print) => print.outcome === 'done' && hasOpenAlarm(print)),
    ({ printer }) => printer,
  );

const alarmItem = ({ shop, subject }: PrinterFacts, print: Print, stage: ItemOf<'alarm'>['stage']) => ({
  ...itemBase('alarm', stage === 'finished' ? 'task' : 'trouble', subject),
  id: `alarm/${print.id}`,
  action: 'answerAlarm' as const,
  print: summarisePrint(shop, print),
  finding: print.alarm?.finding ?? null,
  stage,
  resumes: false,
});

/** The alarm of a print that the records lack cannot be answered, but the printer's page can stop the print. */
const unrecordedAlarmItem = ({ subject, status }: PrinterFacts): AttentionItem => ({
  ...itemBase('alarm', 'trouble', subject),
  action: 'openPrinter',
  print: null,
  finding: null,
  stage: status?.state === 'paused' ? 'paused' : 'printing',
  resumes: false,
});

/** Asks about each finished print that is still on the plate, or whose parts wait to be counted. */
export const finishedAlarmItems = (facts: PrinterFacts, finished: readonly Print[] = []): AttentionItem[] =>
  finished
    .filter((print) => print === facts.onPlate || (print.madeOf !== null && print.collectedAt === null))
    .map((print) => alarmItem(facts, print, 'finished'));

/**
 * Returns `reported`, the item for the printer's status, together with an item for the running print's alarm.
 * If the alarm caused a pause, its item replaces the one for the pause. An alarm that is in the status but
 * not yet in the records counts too, so that it shows while the shop is read-only.
 */
export function withRunningAlarm(
  facts: PrinterFacts,
  reported: AttentionItem | null,
): (AttentionItem | null)[] {
  const { shop, status, running } = facts;
  const print = shop.prints.get(running?.id);
  if (status?.watch?.state === 'alarm' && !(print && mayBeRun(print, status)))
    return [unrecordedAlarmItem(facts), reported];
  if (print?.outcome !== 'running' || reported?.kind === 'unknownOutcome') return [reported];
  const { alarm, attempt } = print;
  const isPaused = status?.state === 'paused';
  const finding = isPaused ? failureFinding(status) : undefined;
  const mayHavePaused = alarm?.pause === 'due' || alarm?.pause === 'done';
  const isPausedForAlarm =
    reported?.kind === 'paused' &&
    (finding !== undefined || (mayHavePaused && reported.fault?.kind !== 'filament'));
  const others = isPausedForAlarm ? [] : [reported];
  if (alarm?.verdict === 'failed' && attempt?.cancelRequested) return others;
  const isOpen = alarm ? alarm.verdict === null : finding !== undefined || status?.watch?.state === 'alarm';
  if (!isOpen) return [reported];
  const stageIfRunning = alarm?.pause === 'failed' ? 'pauseFailed' : 'printing';
  const item = alarmItem(facts, print, isPaused ? 'paused' : stageIfRunning);
  return [{ ...item, finding: item.finding ?? finding ?? null, resumes: isPausedForAlarm }, ...others];
}

/**
 * Returns one item for each reason why prints are not watched, since a dead detector or a dark room affects
 * many printers at once.
 */
export function unwatchedItems(shop: Shop, statuses: ReadonlyMap<string, PrinterStatus>): AttentionItem[] {
  const printing = [...statuses.values()].filter(
    ({ watch, stale, state }) => watch && !stale && state !== 'paused',
  );
  return WATCH_PROBLEMS.flatMap((reason) => {
    const affected = printing.filter(({ watch }) => watch?.state === reason);
    const printers = affected.flatMap(({ printer }) => shop.printers.get(printer) ?? []);
    if (printers.length === 0) return [];
    const withLightOff = affected.filter(
      ({ controls, light }) => reason === 'dark' && controls.includes('set-light') && light !== true,
    );
    return {
      ...itemBase('unwatched', 'task', SHOP),
      id: `unwatched/${reason}`,
      action: reason === 'detector' ? 'openSettings' : withLightOff.length > 0 ? 'lightOn' : 'openPrinters',
      reason,
      problem: affected[0]?.watch?.detectorProblem ?? null,
      printers: printers.map(({ id, name }) => ({ id, name })),
      lights: withLightOff.map(({ printer }) => printer),
    };
  });
}
