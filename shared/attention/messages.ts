/** Puts an item into words, for the screens, the tray, notifications and the API. */
import type { Destinations } from '../domain/inventory/destinations.ts';
import { formatBlocker, formatBlockers, formatMaterial } from '../contract/blocker-messages.ts';
import { formatAwaited, formatHealthWarning } from '../contract/health-messages.ts';
import { formatBusyWith, formatPrinterProblem } from '../contract/printer-messages.ts';
import type { PrinterFault } from '../contract/printer-status.ts';
import { formatStoreItem } from './store-messages.ts';
import { formatFillState, formatPersonalised } from '../contract/personalised-messages.ts';
import { formatSlicingState } from '../contract/slicing-messages.ts';
import { formatStoreProblem } from '../contract/stores.ts';
import { titleOf } from '../domain/catalogue/title.ts';
import { formatWait } from '../dispatch/messages.ts';
import { causeOf, nearestOf } from '../dispatch/waits.ts';
import { NEEDS_CLEARING } from '../domain/machines/schema.ts';
import { ownModelName } from '../domain/machines/models.ts';
import type { AttemptReason } from '../domain/printers/connection-schema.ts';
import { joinFacts } from '../i18n/bidi.ts';
import { attention } from '../i18n/en/attention.ts';
import { distinct } from '../lib/arrays.ts';
import type { Translator } from '../i18n/translator.ts';
import type { AttentionItem, ItemOf, Named } from './item.ts';
import { formatSubmission } from './submission.ts';

/** An item in words. No field repeats the name of the item's subject. */
export type ItemText = Readonly<{
  /** A few words, such as `Out of filament`. */
  title: string;
  /** The reason or the next step. May be empty. */
  detail: string;
  /** The full name of the print, job, file or folder that it concerns, or empty. */
  file: string;
}>;

const MAX_LISTED = 3;

function formatNames({ t, andList }: Translator, names: readonly string[]): string {
  const more = names.length - MAX_LISTED;
  return andList(more > 0 ? [...names.slice(0, MAX_LISTED), t('attention.more', { count: more })] : names);
}

/** Such as `6 for Ada (O-0012) and 18 to stock`. It names every order, since a person sorts the parts by it. */
export function formatDestinations(
  { t, andList, number }: Translator,
  { orders, toStock, toDiscard }: Destinations,
): string {
  const kept = andList([
    ...orders.map(({ order, customer, parts }) =>
      t('packing.forOrder', { number: number(parts), customer, order }),
    ),
    ...(toStock > 0 ? [t('packing.toStock', { number: number(toStock) })] : []),
  ]);
  return joinFacts(kept, toDiscard > 0 && t('stock.discard', { number: number(toDiscard) }));
}

const namesOf = (list: readonly Named[]) => list.map(({ name }) => name);

function formatToSlice(
  translator: Translator,
  { state, material, orders, submission, texts }: ItemOf<'toSlice'>,
): [string, string] {
  const { t } = translator;
  const isSliced = state.code === 'review';
  const progress = formatSlicingState(translator, state, material);
  if (submission === null)
    return [
      t(isSliced ? (texts ? 'personalised.checkPicture' : 'slicing.toReview') : 'slicing.toSlice'),
      joinFacts(
        texts && formatPersonalised(translator, '', texts),
        progress,
        formatNames(translator, distinct(namesOf(orders))),
      ),
    ];
  return [
    t(isSliced ? 'attention.titles.approval' : 'slicing.toSlice'),
    joinFacts(formatSubmission(translator, submission), (!isSliced || state.doubt !== undefined) && progress),
  ];
}

/** Returns a fault in the printer's own words, with its code. */
const quote = (fault: PrinterFault | null) =>
  fault?.text && fault.code ? `${fault.text} (${fault.code})` : fault?.text || (fault?.code ?? '');

/** The problems whose detail is a system error code, such as `ECONNREFUSED`. Only a connection test shows that code. */
const NETWORK_PROBLEMS: readonly AttemptReason['code'][] = ['unreachable', 'badResponse'];

const formatProblem = (translator: Translator, problem: AttemptReason) =>
  formatPrinterProblem(
    translator,
    NETWORK_PROBLEMS.includes(problem.code) ? { ...problem, detail: '' } : problem,
  );

const formatHold = (translator: Translator, cause: NonNullable<ItemOf<'held'>['cause']>) =>
  cause.code === 'failedStarts'
    ? translator.t('dispatch.failedStarts', {
        count: cause.count,
        reason: formatProblem(translator, cause.reason),
      })
    : translator.t(`attention.holds.${cause.code}`);

export function formatItem(translator: Translator, item: AttentionItem): ItemText {
  const [title, detail = ''] = titleAndDetail(translator, item);
  return { title, detail, file: fileOf(item) };
}

function fileOf(item: AttentionItem): string {
  if ('print' in item) return item.print?.name ?? '';
  if (item.kind === 'start' || item.kind === 'notStarted' || item.kind === 'waiting') return item.job.name;
  if (item.kind === 'held' && item.action === 'release') return item.jobs[0]?.name ?? '';
  if ('source' in item) return item.source.name;
  if (item.kind === 'samePart' && item.files.length === 1) return item.files[0]?.name ?? '';
  return item.kind === 'folder' ? item.path : '';
}

/** The subject and the title in one line: `MK4S-1: Out of filament`. */
export function formatHeadline(translator: Translator, item: AttentionItem): string {
  const [title] = titleAndDetail(translator, item);
  const { name } = item.subject;
  return name === '' ? title : translator.t('attention.about', { name, text: title });
}

function titleAndDetail(translator: Translator, item: AttentionItem): [title: string, detail?: string] {
  const { t } = translator;
  switch (item.kind) {
    case 'fault':
      return [t(`attention.faults.${item.fault?.kind ?? 'other'}`), quote(item.fault)];
    case 'runout':
      return [t('attention.faults.runout')];
    case 'paused':
      return [
        t(item.fault?.kind === 'filament' ? 'attention.faults.filament' : 'attention.titles.paused'),
        quote(item.fault) || (item.fault ? t(`live.faults.${item.fault.kind}`) : ''),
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
    case 'controlOff':
    case 'accessHeld':
    case 'dispatchPaused':
    case 'noForecast':
    case 'staffedHours':
      return [t(`attention.titles.${item.kind}`), t(`attention.details.${item.kind}`)];
    case 'workstationDown':
    case 'joinRequest':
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
    case 'readOnly':
      return [
        t('attention.titles.readOnly'),
        item.waitingFor?.names.length
          ? t(item.waitingFor.update ? 'health.help.update' : 'health.help.switchOn', {
              names: formatAwaited(translator, item.waitingFor),
            })
          : '',
      ];
    case 'warning':
      return [
        t(`attention.warnings.${WARNING_TITLES[item.warning.code] ?? 'other'}`),
        formatHealthWarning(translator, item.warning)[item.warning.code === 'diskFull' ? 'help' : 'message'],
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
          // A failure that someone has dealt with leaves an ordinary plate, whose parts must not pass for good ones.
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
        `${t(`ejection.overrun.causes.${item.of}`)} ${t(`ejection.overrun.cures.${item.action}`)}`,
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
    case 'colour': {
      const jobs = formatNames(translator, distinct(namesOf(item.jobs)));
      const wants = formatMaterial(translator, item);
      return item.shade === undefined
        ? [t('attention.titles.colour'), t('attention.noColour', { wants, jobs })]
        : [t('attention.titles.shade'), t('attention.otherShade', { wants, jobs, has: item.shade })];
    }
    case 'approval':
      return [
        t('attention.titles.approval'),
        joinFacts(
          formatSubmission(translator, item.submission),
          item.customer !== item.submission.sender && item.customer,
        ),
      ];
    case 'folder':
      return [t('folder.items.folder'), t(`folder.problems.${item.reason}`)];
    case 'notImported':
      return [t('folder.items.notImported'), t(`folder.reasons.${item.reason}`)];
    case 'notQueued': {
      const [first, second] = item.missing;
      return [t('folder.items.notQueued'), first && t(`folder.missing.${second ? 'both' : first}`)];
    }
    case 'late':
    case 'unfit':
    case 'held':
      if ('cause' in item && item.cause)
        return [t('attention.titles.held'), formatHold(translator, item.cause)];
      return [
        t(`attention.${item.kind}`, { count: item.jobs.length }),
        formatNames(translator, distinct(namesOf(item.jobs))),
      ];
    case 'store':
      return [t('stores.attention.store'), formatStoreProblem(translator, item.failure)];
    case 'storeOrders':
    case 'paymentMethod':
    case 'missedOrders':
      return formatStoreItem(translator, item);
    case 'whichRefunded':
      return [
        t('stores.attention.whichRefunded'),
        t('stores.attention.refundedUnits', { count: item.count }),
      ];
    case 'earlierOrders':
      return [t('stores.attention.earlier'), t('stores.attention.earlierOrders', { count: item.count })];
    case 'unanswered':
    case 'missingParts':
    case 'checkOrder':
    case 'lateOrder':
    case 'readyOrders':
      return formatOrderItem(translator, item);
    case 'toFill':
      return [
        t('personalised.title'),
        joinFacts(
          formatPersonalised(translator, item.part.name, item.texts),
          formatFillState(translator, item.state),
        ),
      ];
    case 'toSlice':
      return formatToSlice(translator, item);
    case 'samePart':
      return formatSuggestion(translator, item);
    case 'newPlates':
      return [
        t('attention.titles.newPlates'),
        t('attention.samePart.newPlates', {
          models: translator.andList(item.models.map(translator.modelName)),
        }),
      ];
    case 'quantity':
      return [
        t('attention.titles.quantity'),
        item.model ? t('attention.slicedFor', { model: translator.modelName(item.model) }) : '',
      ];
    case 'unreachable':
      return [
        t('attention.unreachable', { count: item.printers.length }),
        formatNames(translator, namesOf(item.printers)),
      ];
    case 'stock':
      return [
        t(item.shortages.length > 0 ? 'attention.titles.shortage' : 'attention.titles.stock'),
        formatNames(translator, [
          ...item.shortages.map((one) => {
            const amount = translator.roundedWeight(one.shortMg);
            return `${formatMaterial(translator, one)} (${one.isOnOrder ? t('buying.ordered', { amount }) : amount})`;
          }),
          ...namesOf([...item.filaments, ...item.parts]),
        ]),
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

const WARNING_TITLES: Partial<
  Record<
    string,
    | 'backup'
    | 'backupPlace'
    | 'channel'
    | 'disk'
    | 'diskLow'
    | 'diskFull'
    | 'clock'
    | 'update'
    | 'network'
    | 'alwaysOn'
  >
> = {
  backupFailed: 'backup',
  backupSameDisk: 'backupPlace',
  channelFailing: 'channel',
  diskLow: 'diskLow',
  diskFull: 'diskFull',
  diskStalled: 'disk',
  peerDiskStalled: 'disk',
  dataDamaged: 'disk',
  folderMissing: 'disk',
  clockSkew: 'clock',
  clockImplausible: 'clock',
  outdated: 'update',
  peerOutdated: 'update',
  httpUnavailable: 'network',
  lanUnavailable: 'network',
  publicNetwork: 'network',
  unreachable: 'network',
  maySleep: 'alwaysOn',
  noAutostart: 'alwaysOn',
};

function formatOrderItem(
  translator: Translator,
  item: ItemOf<'unanswered' | 'missingParts' | 'checkOrder' | 'lateOrder' | 'readyOrders'>,
): [string, string] {
  const { t, isolate } = translator;
  switch (item.kind) {
    case 'unanswered':
      return [
        t('attention.unanswered', { count: item.orders.length }),
        joinFacts(
          formatNames(translator, item.names.map(titleOf).map(isolate)),
          item.withheld.length > 0 &&
            t('attention.withheld', { names: formatNames(translator, item.withheld.map(isolate)) }),
        ),
      ];
    case 'missingParts':
      return [t('attention.missingParts', { count: item.count }), t('attention.details.missingParts')];
    case 'checkOrder':
      return [
        t('attention.titles.checkOrder'),
        item.cancelled
          ? t('attention.details.checkCancelled')
          : t('attention.details.checkReopened', {
              shipped: translator.number(item.shipped),
              returned: translator.number(item.returned),
            }),
      ];
    case 'lateOrder':
      return [
        t('attention.titles.lateOrder'),
        item.lateMs ? t('attention.lateBy', { time: translator.duration(item.lateMs) }) : '',
      ];
    case 'readyOrders':
      return [
        t('attention.readyOrders', { count: item.orders.length }),
        formatNames(
          translator,
          item.orders.map(({ name }) => name),
        ),
      ];
  }
}

/** Whether English puts "an" before a model's name. Capitals such as MK or XL are spelt out. */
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

function formatSuggestion(translator: Translator, item: ItemOf<'samePart'>): [string, string] {
  const { t } = translator;
  const { files, models, replaces, copies, no, parts, version } = item;
  const count = files.length;
  if (version === null && replaces === null) {
    const text = t('attention.samePart.plates', { count });
    const names = distinct(models.map(translator.modelName));
    return [t('attention.titles.samePart'), joinFacts(text, formatNames(translator, names))];
  }
  const sentences = [
    no.length === 0 && parts.length === 1 && t('attention.samePart.replaced', { count }),
    copies > 0 && t('attention.samePart.copies', { count: copies }),
    copies === 0 && replaces !== null && t('attention.samePart.replaces', { count, name: replaces }),
    version && version.oldParts > 0 && t('attention.samePart.oldParts', { count: version.oldParts }),
  ];
  return [t('attention.titles.revision'), sentences.filter(Boolean).join(' ')];
}

const hasTitle = (code: string): code is keyof typeof attention.waits => code in attention.waits;

function formatWaitTitle({ t }: Translator, { wait }: ItemOf<'waiting'>): string {
  const cause = causeOf(wait);
  if (cause.code === 'heaters') return t(`attention.heaters.${cause.heater}`);
  return t(hasTitle(cause.code) ? `attention.waits.${cause.code}` : 'attention.titles.waiting');
}

const startsJob = (cure: string): cure is keyof typeof attention.cures => cure in attention.cures;

/** Says why a job does not start, as precisely as the printer or preflight does, and whether the cure starts it. */
function formatWaiting(translator: Translator, item: ItemOf<'waiting'>): string {
  const { action, wait, busyWith, problem } = item;
  const blockers = wait.code === 'heaters' ? [wait] : (nearestOf(wait)?.blockers ?? []);
  const capitalise = (text: string) => text.charAt(0).toLocaleUpperCase(translator.locale) + text.slice(1);
  if (startsJob(action)) {
    const reasons = blockers.map((blocker) => formatBlocker(translator, blocker));
    const reason = busyWith?.text ? translator.isolate(busyWith.text) : capitalise(reasons.join(' · '));
    const isOnlyCause = blockers.every(({ code }) => code === causeOf(wait).code);
    return [reason, isOnlyCause && translator.t(`attention.cures.${action}`)].filter(Boolean).join(' · ');
  }
  if (busyWith !== null) return formatBusyWith(translator, busyWith);
  if (problem !== null) return formatProblem(translator, problem);
  // `now` can be 0, because only waits that have no item show a time.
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
