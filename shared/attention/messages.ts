/** Puts an item into words, for the screens, the tray, notifications and the API. */
import { formatMaterial } from '../contract/blocker-messages.ts';
import { formatAwaited, formatHealthWarning } from '../contract/health-messages.ts';
import { joinFacts } from '../i18n/bidi.ts';
import { distinct } from '../lib/arrays.ts';
import type { Translator } from '../i18n/translator.ts';
import type { AttentionItem, ItemOf } from './item.ts';
import { formatSubmission } from './submission.ts';
import { formatNames, namesOf } from './names.ts';
import { formatOrderItem } from './order-messages.ts';
import { formatPrinterItem, formatProblem } from './printer-messages.ts';
import { isOrderItem, isPrinterItem } from './topics.ts';
import { formatProblems } from '../contract/mixed-messages.ts';

/** An item in words. No field repeats the name of the item's subject. */
export type ItemText = Readonly<{
  /** A few words, such as `Out of filament`. */
  title: string;
  /** The reason or the next step. May be empty. */
  detail: string;
  /** The full name of the print, job, file or folder that it concerns, or empty. */
  file: string;
}>;

const formatHold = (translator: Translator, cause: NonNullable<ItemOf<'held'>['cause']>) =>
  cause.code === 'failedStarts'
    ? translator.t('dispatch.failedStarts', {
        count: cause.count,
        reason: formatProblem(translator, cause.reason),
      })
    : translator.t(`attention.holds.${cause.code}`);

export function formatItem(translator: Translator, item: AttentionItem): ItemText {
  const [title, detail = ''] = titleAndDetail(translator, item);
  return { title, detail: joinFacts(detail, formatDelays(translator, item)), file: fileOf(item) };
}

/** Such as `2 orders will be late: Ada and Ben`. Empty unless the item makes something late. */
function formatDelays(translator: Translator, { delays }: AttentionItem): string {
  const texts = (['orders', 'jobs'] as const).map((kind) => {
    const delayed = delays?.[kind] ?? [];
    const names = formatNames(translator, distinct(namesOf(delayed)));
    return delayed.length > 0 && translator.t(`attention.delays.${kind}`, { count: delayed.length, names });
  });
  return joinFacts(...texts);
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
  if (isPrinterItem(item)) return formatPrinterItem(translator, item);
  if (isOrderItem(item)) return formatOrderItem(translator, item);
  switch (item.kind) {
    case 'accessHeld':
    case 'noForecast':
    case 'staffedHours':
      return [t(`attention.titles.${item.kind}`), t(`attention.details.${item.kind}`)];
    case 'workstationDown':
    case 'joinRequest':
      return [t(`attention.titles.${item.kind}`)];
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
      if (item.returned) {
        const title = t(item.returned.isQueued ? 'mixed.returned.strays' : 'folder.items.notQueued');
        return [title, formatProblems(translator, item.returned).join(' ')];
      }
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
