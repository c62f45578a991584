/** Formats notification titles and bodies. */
import type { AttentionItem } from '#shared/attention/item.ts';
import { formatItem } from '#shared/attention/messages.ts';
import { productName } from '#shared/contract/refusal-messages.ts';
import { formatShopHealth } from '#shared/contract/health-messages.ts';
import type { Shop } from '#shared/domain/model.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { sanitiseLine } from '../native-text.ts';
import { viewJob } from '#shared/domain/jobs/figures.ts';
import type { AppNotification } from './types.ts';
import { printerNames } from '#shared/domain/printers/names.ts';
import { hasOpenAlarm } from '#shared/domain/prints/alarm-schema.ts';
import { nameOfPrint } from '#shared/domain/prints/names.ts';
import { usageQuestions } from '#shared/domain/prints/questions.ts';
import { formatLine } from '../attention.ts';

export type NotificationText = Readonly<{ title: string; body: string }>;

const MAX_TITLE_LENGTH = 60;
const MAX_BODY_LENGTH = 200;
const MAX_NAME_LENGTH = 48;

/** The records that name printers, prints and the filament on a spool. */
type Names = Pick<Shop, 'filaments' | 'printers' | 'jobs' | 'parts' | 'files'>;

export function formatNotification(
  translator: Translator,
  notification: AppNotification,
  shop: Names,
): NotificationText {
  const { title, body } = formatRaw(translator, notification, shop);
  return { title: sanitiseLine(title, MAX_TITLE_LENGTH), body: sanitiseLine(body, MAX_BODY_LENGTH) };
}

function formatRaw(translator: Translator, notification: AppNotification, shop: Names): NotificationText {
  const { filaments, printers } = shop;
  const { t } = translator;
  switch (notification.kind) {
    case 'lost':
      return {
        title: t('desktop.notices.lost'),
        body: t('desktop.notices.lostText', {
          message: formatShopHealth(translator, notification.health).message,
        }),
      };
    case 'back':
      return {
        title: t('desktop.notices.back'),
        body: formatShopHealth(translator, notification.health).message,
      };
    case 'joinRequest':
      return {
        title: t('desktop.notices.joinRequest'),
        body: t('desktop.notices.joinRequestText', { name: sanitiseName(notification.name) }),
      };
    case 'attention':
      return formatAlarms(translator, notification.items);
    case 'finished': {
      const file = sanitiseName(viewJob(shop, notification.job).name);
      const { printer } = notification;
      return {
        title: t(notification.hasOpenAlarm ? 'alarms.titles.finished' : 'desktop.notices.finished'),
        body:
          printer === null
            ? file
            : t('desktop.notices.endedOn', { file, printer: sanitiseName(printerNames(printers)(printer)) }),
      };
    }
    case 'outside': {
      const { print } = notification;
      const outcome = print.outcome === 'running' ? 'unknown' : print.outcome;
      return {
        title: t(
          outcome === 'done' && hasOpenAlarm(print)
            ? 'alarms.titles.finished'
            : `desktop.notices.outcomes.${outcome}`,
        ),
        body: t(`desktop.notices.${usageQuestions(print).length > 0 ? 'endedUnchecked' : 'endedOn'}`, {
          file: sanitiseName(nameOfPrint(shop, print) || t('history.unnamed')),
          printer: sanitiseName(printerNames(printers)(print.printer)),
        }),
      };
    }
    case 'low': {
      const { id, filament, printer, remainingMg, totalMg } = notification.spool;
      const product = filaments.get(filament);
      const params = {
        spool: sanitiseName(product === undefined ? id : productName(product)),
        remaining: translator.roundedWeight(remainingMg),
        total: translator.roundedWeight(totalMg),
      };
      return {
        title: t('desktop.notices.low'),
        body:
          printer === null
            ? t('desktop.notices.lowText', params)
            : t('desktop.notices.lowOn', {
                ...params,
                printer: sanitiseName(printerNames(printers)(printer)),
              }),
      };
    }
    case 'summary':
      return { title: t('desktop.notices.summary'), body: formatSummary(translator, notification) };
  }
}

function formatAlarms(translator: Translator, items: readonly AttentionItem[]): NotificationText {
  const [only] = items;
  if (only === undefined || items.length > 1)
    return {
      title: translator.t('attention.needYou', { count: items.length }),
      body: items.map((item) => formatLine(translator, item)).join(' · '),
    };
  const { detail, file } = formatItem(translator, only);
  return { title: formatLine(translator, only), body: [detail, file].filter(Boolean).join(' · ') };
}

function formatSummary(
  { t }: Translator,
  { finished, low }: Extract<AppNotification, { kind: 'summary' }>,
): string {
  const prints = t('desktop.notices.prints', { count: finished });
  const spools = t('desktop.notices.spools', { count: low });
  if (finished > 0 && low > 0) return t('desktop.notices.both', { prints, spools });
  return t('desktop.notices.only', { detail: low > 0 ? spools : prints });
}

function sanitiseName(name: string): string {
  return sanitiseLine(name, MAX_NAME_LENGTH);
}
