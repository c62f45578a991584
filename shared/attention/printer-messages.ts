/** The texts of the items about printers. */
import type { Destinations } from '../domain/inventory/destinations.ts';
import { formatBlocker, formatBlockers, formatMaterial } from '../contract/blocker-messages.ts';
import { formatDetectorProblem } from '../contract/detector.ts';
import { formatBusyWith, formatPrinterProblem } from '../contract/printer-messages.ts';
import type { PrinterFault } from '../contract/printer-status.ts';
import { formatWait } from '../dispatch/messages.ts';
import { causeOf, nearestOf } from '../dispatch/waits.ts';
import { NEEDS_CLEARING } from '../domain/machines/schema.ts';
import { ownModelName } from '../domain/machines/models.ts';
import { orderNumberOf } from '../domain/orders/number.ts';
import type { AttemptReason } from '../domain/printers/connection-schema.ts';
import { joinFacts } from '../i18n/bidi.ts';
import { attention } from '../i18n/en/attention.ts';
import { distinct } from '../lib/arrays.ts';
import type { Translator } from '../i18n/translator.ts';
import type { ItemOf } from './item.ts';
import type { PrinterItem } from './topics.ts';
import { formatNames, namesOf } from './names.ts';

/**
 * Says where a plate's parts go: `6 for Ada (O-0012) and 18 to stock`. No order is left out, since a person sorts the
 * parts by this text.
 */
export function formatDestinations(
  { t, andList, number }: Translator,
  { orders, toStock, toDiscard }: Destinations,
): string {
  const kept = andList([
    ...orders.map(({ order: id, externalId, customer, parts }) =>
      t('packing.forOrder', { number: number(parts), customer, id: orderNumberOf({ id, externalId }) }),
    ),
    ...(toStock > 0 ? [t('packing.toStock', { number: number(toStock) })] : []),
  ]);
  return joinFacts(kept, toDiscard > 0 && t('stock.discard', { number: number(toDiscard) }));
}

/**
 * Returns what the printer's camera has detected, or else the fault in the printer's own words. The fault's
 * code follows.
 */
function formatFaultText({ t }: Translator, fault: PrinterFault | null): string {
  if (fault === null) return '';
  const text = fault.finding ? t(`live.findings.${fault.finding}`) : fault.text;
  return text && fault.code ? `${text} (${fault.code})` : text || fault.code;
}

/**
 * The problems whose detail is a system error code, such as `ECONNREFUSED`. Today hides the code, and a
 * connection test shows it.
 */
const NETWORK_PROBLEMS: readonly AttemptReason['code'][] = ['unreachable', 'badResponse'];

export const formatProblem = (translator: Translator, problem: AttemptReason) =>
  formatPrinterProblem(
    translator,
    NETWORK_PROBLEMS.includes(problem.code) ? { ...problem, detail: '' } : problem,
  );

export function formatPrinterItem(
  translator: Translator,
  item: PrinterItem,
): [title: string, detail?: string] {
  const { t } = translator;
  switch (item.kind) {
    case 'fault':
      return [t(`attention.faults.${item.fault?.kind ?? 'other'}`), formatFaultText(translator, item.fault)];
    case 'alarm': {
      const seen = t(item.finding ? `live.findings.${item.finding}` : 'alarms.seenByDetector');
      const title = t(item.stage === 'finished' ? 'alarms.titles.finished' : 'alarms.titles.running');
      return [title, `${seen} ${t(`alarms.stages.${item.stage}`)}`];
    }
    case 'unwatched':
      return [
        t(`alarms.unwatched.titles.${item.reason}`),
        joinFacts(
          t('alarms.unwatched.printers', { names: formatNames(translator, namesOf(item.printers)) }),
          item.reason === 'detector'
            ? formatDetectorProblem(translator, item.problem ?? 'unreachable')
            : t(`alarms.unwatched.fixes.${item.reason}`),
        ),
      ];
    case 'runout':
      return [t('attention.faults.runout')];
    case 'paused':
      return [
        t(item.fault?.kind === 'filament' ? 'attention.faults.filament' : 'attention.titles.paused'),
        formatFaultText(translator, item.fault) || (item.fault ? t(`live.faults.${item.fault.kind}`) : ''),
      ];
    case 'question':
      return [t('attention.titles.question'), item.text];
    case 'offline':
      if (item.action === 'retire')
        return [t('attention.titles.duplicate'), formatProblem(translator, item.problem)];
      return [
        t(item.print ? 'attention.titles.lost' : 'attention.titles.offline'),
        item.newAddress === null
          ? formatProblem(translator, item.problem)
          : t('attention.newAddress', { address: item.newAddress.replace(/^\w+:\/\/|\?.*/g, '') }),
      ];
    case 'unknownOutcome':
    case 'notStarted':
      return [t(`attention.titles.${item.kind}`), item.reason ? formatProblem(translator, item.reason) : ''];
    case 'waiting':
      return [formatWaitTitle(translator, item), formatWaiting(translator, item)];
    case 'model':
      return formatModelQuestion(translator, item);
    case 'notReady':
      return [t('attention.titles.notReady'), formatProblem(translator, item.problem)];
    case 'failed':
      return [t(`attention.titles.${item.outcome}`), item.reason];
    case 'plug':
      return [
        t(`power.attention.titles.${item.reason}`),
        item.problem
          ? formatProblem(translator, item.problem)
          : t(`power.attention.${item.reason === 'notUp' ? 'notUp' : 'noEffect'}`),
      ];
    case 'failures':
      return [t('attention.titles.failures'), t('attention.failures', { count: item.count })];
    case 'identity':
    case 'toolMap':
    case 'controlOff':
    case 'dispatchPaused':
      return [t(`attention.titles.${item.kind}`), t(`attention.details.${item.kind}`)];
    case 'overdue':
    case 'start':
      return [t(`attention.titles.${item.kind}`)];
    case 'oldVersion':
      return [
        t('stock.oldVersion.title'),
        item.toDiscard > 0
          ? t('stock.oldVersion.discards', { count: item.toDiscard })
          : t('stock.oldVersion.replaced'),
      ];
    case 'spoolChange':
      return formatSpoolChange(translator, item);
    case NEEDS_CLEARING:
      return [
        item.obstacle === 'complaint'
          ? t('ejection.failed')
          : t(item.unconfirmed ? 'attention.titles.confirm' : 'attention.titles.plate'),
        [
          item.unconfirmed &&
            item.unconfirmed !== 'missing' &&
            t(`attention.unconfirmed.${item.unconfirmed}`),
          // A failed or cancelled print is still labelled after a person has dealt with the failure, so that
          // nobody takes its parts for good ones.
          item.stopped && t(`printers.page.outcome.${item.stopped}`),
          item.obstacle && item.obstacle !== 'complaint' && t(`ejection.obstacles.${item.obstacle}`),
          item.reason && translator.isolate(item.reason),
          item.noFilament && t('attention.noFilament'),
          item.substitute && t('jobs.substitute.mark'),
          item.destinations
            ? formatDestinations(translator, item.destinations)
            : formatNames(translator, item.customers),
          item.spoolFirst && t('attention.spoolFirst'),
        ]
          .filter(Boolean)
          .join(' · '),
      ];
    case 'overrun':
      return [
        t(`ejection.overrun.titles.${item.of}`),
        `${t(`ejection.overrun.causes.${item.of}`)} ${t(`ejection.overrun.fixes.${item.action}`)}`,
      ];
    case 'reach':
      return [t('ejection.reach.title'), t('ejection.reach.detail')];
    case 'shortPush':
      return [t('ejection.shortPush.title'), t('ejection.shortPush.detail')];
    case 'stack':
      return item.platesLeft === 0
        ? [t('ejection.stack.empty')]
        : [t('ejection.stack.low'), t('ejection.stack.left', { count: item.platesLeft })];
    case 'slots':
      return [
        t('attention.titles.slots'),
        item.slots.map((slot) => formatSlot(translator, slot)).join(' · '),
      ];
    case 'unreachable':
      return [
        t('attention.unreachable', { count: item.printers.length }),
        formatNames(translator, namesOf(item.printers)),
      ];
    case 'usage':
      return [
        t(`usage.check.${item.question}`),
        item.count > 1 ? t('attention.morePrints', { count: item.count - 1 }) : '',
      ];
    case 'maintenance':
      return [t('attention.titles.maintenance'), item.task.name];
  }
}

/** Matches the model names that take "an" in English. Capitals are read as letters: "an MK4", "an XL". */
const TAKES_AN = /^(?:[AEIO]|Ul|[FHLMNRSX](?![a-zAEIOU]))/;

function formatModelQuestion(
  translator: Translator,
  { suggestions, jobs }: ItemOf<'model'>,
): [string, string] {
  const { t } = translator;
  const [first, second] = suggestions;
  if (first === undefined) return [t('attention.model.which'), t('attention.model.why')];
  const model = ownModelName(first);
  const files = formatNames(translator, distinct(namesOf(jobs)));
  return [
    second
      ? t('attention.model.which')
      : t(`attention.model.${TAKES_AN.test(model) ? 'isAn' : 'isA'}`, { model }),
    t('attention.model.waiting', { files }),
  ];
}

const hasTitle = (code: string): code is keyof typeof attention.waits => code in attention.waits;

function formatWaitTitle({ t }: Translator, { wait }: ItemOf<'waiting'>): string {
  const cause = causeOf(wait);
  if (cause.code === 'heaters') return t(`attention.heaters.${cause.heater}`);
  return t(hasTitle(cause.code) ? `attention.waits.${cause.code}` : 'attention.titles.waiting');
}

const startsJob = (action: string): action is keyof typeof attention.fixes => action in attention.fixes;

/**
 * Says why a job does not start, in the words of the printer or of preflight, and whether the item's button
 * would start it.
 */
function formatWaiting(translator: Translator, item: ItemOf<'waiting'>): string {
  const { action, wait, busyWith, problem } = item;
  const blockers = wait.code === 'heaters' ? [wait] : (nearestOf(wait)?.blockers ?? []);
  const capitalise = (text: string) => text.charAt(0).toLocaleUpperCase(translator.locale) + text.slice(1);
  if (startsJob(action)) {
    const reasons = blockers.map((blocker) => formatBlocker(translator, blocker));
    const reason = busyWith?.text ? translator.isolate(busyWith.text) : capitalise(reasons.join(' · '));
    const isOnlyCause = blockers.every(({ code }) => code === causeOf(wait).code);
    return [reason, isOnlyCause && translator.t(`attention.fixes.${action}`)].filter(Boolean).join(' · ');
  }
  if (busyWith !== null) return formatBusyWith(translator, busyWith);
  if (problem !== null) return formatProblem(translator, problem);
  // `now` can be 0: it is used only to show a time, and the waits that have a time never get an item.
  return capitalise(formatBlockers(translator, blockers)) || formatWait(translator, wait, 0);
}

function formatSpoolChange(translator: Translator, item: ItemOf<'spoolChange'>): [string, string] {
  const { t, andList } = translator;
  const spools = andList(item.loads.map(({ name }) => name));
  const file = item.job.name;
  return [t(`attention.titles.${item.action}`), t('attention.spoolsFor', { spools, file })];
}

function formatSlot(
  translator: Translator,
  { label, reason, recorded, reported }: ItemOf<'slots'>['slots'][number],
) {
  const { t } = translator;
  const text = t(`attention.slots.${reason}`, {
    recorded: recorded ? formatMaterial(translator, recorded) : '',
    reported: reported ? formatMaterial(translator, reported) : t('live.tray.undescribed'),
  });
  return label === null ? text : t('attention.about', { name: label, text });
}
