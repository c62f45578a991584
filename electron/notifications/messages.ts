/** The JSON that webhooks and MQTT subscribers receive. It is a public format: see docs/guide/notifications.md. */
import type { AttentionItem, ItemKind } from '#shared/attention/item.ts';
import { orderNumberOf } from '#shared/domain/orders/number.ts';
import { attentionItems } from '#shared/attention/items.ts';
import { formatHeadline, formatItem } from '#shared/attention/messages.ts';
import { formatNames } from '#shared/attention/names.ts';
import type { PrinterStatus } from '#shared/contract/printer-status.ts';
import type { Printer, Shop, State } from '#shared/domain/model.ts';
import { summariseJob } from '#shared/domain/notifications/outbox.ts';
import type { EventType, ShopEvent } from '#shared/domain/notifications/schema.ts';
import { viewJob } from '#shared/domain/jobs/figures.ts';
import { getPrinterState } from '#shared/domain/printers/state.ts';
import { nameOfPrint } from '#shared/domain/prints/names.ts';
import { settingsOf } from '#shared/domain/settings/schema.ts';
import type { Language } from '#shared/i18n/language.ts';
import { createTranslator, type Translator } from '#shared/i18n/translator.ts';

/** The `attention` of a printer's event and state. It sums up the kinds of item that stop a printer. */
const ATTENTIONS = {
  fault: 'error',
  runout: 'paused',
  paused: 'paused',
  question: 'question',
  alarm: 'question',
  offline: 'offline',
  unknownOutcome: 'unknown',
  failed: 'failed',
  notStarted: 'failed',
  failures: 'failed',
  waiting: 'waiting',
  plate: 'waiting',
  stack: 'waiting',
  reach: 'waiting',
  spoolChange: 'waiting',
  slots: 'waiting',
  held: 'waiting',
} as const;
type Attention = (typeof ATTENTIONS)[keyof typeof ATTENTIONS];

export const attentionOf = (item: AttentionItem): Attention =>
  item.kind === 'alarm' && item.stage === 'paused'
    ? 'paused'
    : ((ATTENTIONS as Partial<Record<ItemKind, Attention>>)[item.kind] ?? 'error');

/** The data that only alarms have. They never enter the log, so the outbox's schema leaves it out. */
type AlarmData = Readonly<{
  item: AttentionItem;
  attention: Attention;
  /** Why a print did not start. */
  reason: string;
  /** In a chat: the names of the other printers that have the same alarm. */
  others: readonly string[];
}>;

export type Event = Pick<ShopEvent, 'id' | 'at'> &
  Readonly<{ type: EventType | 'test'; data: ShopEvent['data'] & Partial<AlarmData> }>;
export type Message = Omit<Event, 'at'> & Readonly<{ timestamp: string; shop: string; text: string }>;

const translators: Partial<Record<Language, Translator>> = {};
export const translatorFor = (language: Language): Translator =>
  (translators[language] ??= createTranslator({ language, locale: language }));

export function toMessage(event: Event, shop: string, language: Language): Message {
  const { id, type, at, data } = event;
  const translator = translatorFor(language);
  const more = data.more && translator.t('channels.messages.more', { number: translator.number(data.more) });
  const { detail, file } = data.item ? formatItem(translator, data.item) : { detail: data.detail, file: '' };
  const others =
    data.others && translator.t('channels.messages.others', { names: translator.andList(data.others) });
  const questions = data.questions
    ?.map((question) => translator.t(`history.questions.${question}`))
    .join(' ');
  const muted = data.muted && translator.t('channels.messages.muted');
  const alarm = data.alarm && translator.t('alarms.unanswered');
  const plate =
    data.obstacle &&
    translator.t('ejection.notClear', { reason: translator.t(`ejection.obstacles.${data.obstacle}`) });
  const text = [describe(translator, event), alarm, plate, detail, others ?? file, questions, more, muted]
    .filter(Boolean)
    .join('\n');
  return { id, type, timestamp: new Date(at).toISOString(), shop, text, data };
}

/** ntfy takes 4,096 bytes. This leaves room for the last line and for JSON's escapes. */
const MAX_DIGEST_BYTES = 3_500;

/** Joins the messages about several events into one, and counts those that do not fit. */
export function toDigest(events: readonly [Event, ...Event[]], shop: string, language: Language): Message {
  const messages = events.map((event) => toMessage(event, shop, language));
  let bytes = 0;
  const lines = messages
    .map(({ text }) => text)
    .filter((text) => (bytes += Buffer.byteLength(text) + 2) <= MAX_DIGEST_BYTES);
  const { t, number } = translatorFor(language);
  const rest = messages.length - lines.length;
  if (rest > 0) lines.push(t('channels.messages.more', { number: number(rest) }));
  return { ...toMessage(events[0], shop, language), text: lines.join('\n') };
}

function describe(translator: Translator, { type, data }: Event): string {
  const { t, roundedWeight } = translator;
  const { printer, job, order, print, spool, task, item } = data;
  const name = printer?.name ?? '';
  if (item?.kind === 'readOnly') return t('channels.messages.readOnly', { name: item.subject.name });
  if (type === 'printer.attention' || type === 'shop.attention')
    return item ? formatHeadline(translator, item) : name;
  if (type === 'order.ready')
    return t('channels.messages.order.ready', {
      number: order ? orderNumberOf(order) : '',
      name: order?.customer ?? '',
    });
  if (type === 'job.pending' && order)
    return t('channels.messages.order.pending', { number: orderNumberOf(order), name: order.customer });
  const located = (subject: string) =>
    printer ? t('channels.messages.onPrinter', { subject, name }) : subject;
  const file = job?.name || print?.name || t('history.unnamed');
  const customers = data.customers ? formatNames(translator, data.customers) : job?.customer;
  const work = customers ? `${file} (${customers})` : file;
  return t(`channels.messages.${type}`, {
    name,
    job: type === 'job.finished' ? located(work) : work,
    spool: located(spool?.name ?? ''),
    weight: roundedWeight(spool?.remainingMg ?? 0),
    task: task?.name ?? '',
  });
}

/** Whether an event is an alarm, which skips the backlog. A failure that is found only later is no longer urgent. */
export const isUrgent = ({ type, data }: Pick<Event, 'type' | 'data'>): boolean =>
  data.item !== undefined || (type === 'print.failed' && !data.late);

export const printerTopic = (prefix: string, id: string) => `${prefix}/printers/${encodeURIComponent(id)}`;

/** Returns the retained MQTT payloads, by topic. A retired printer's is empty. */
export function stateTopics(
  shop: State,
  prefix: string,
  name: string,
  statuses: ReadonlyMap<string, PrinterStatus>,
): Map<string, string> {
  const topics = new Map<string, string>();
  const printers = { printing: 0, free: 0, plate: 0, maintenance: 0 };
  const stops = attentionItems({ shop, statuses, health: null, now: Date.now() }).filter(
    ({ severity }) => severity === 'trouble',
  );
  for (const [id, printer] of shop.printers) {
    const stop = stops.find(({ subject }) => subject.id === id);
    const state = getPrinterState(printer);
    if (state !== 'retired') printers[state] += 1;
    const payload =
      state === 'retired' ? '' : JSON.stringify(printerState(shop, printer, statuses.get(id), stop));
    topics.set(printerTopic(prefix, id), payload);
  }
  const openJobs = shop.jobs.size - shop.index.finishedCount('jobs');
  const { dispatchPaused } = settingsOf(shop);
  return topics.set(`${prefix}/shop`, JSON.stringify({ name, printers, openJobs, dispatchPaused }));
}

const round = (value: number | null | undefined, factor = 1) =>
  typeof value === 'number' ? Math.round(value * factor) : null;

/** Returns a printer's MQTT state. Its readings are rounded, so that noise causes few messages. */
function printerState(
  shop: Shop,
  printer: Printer,
  status: PrinterStatus | undefined,
  stop: AttentionItem | undefined,
) {
  const print = shop.prints.get(printer.print);
  const running = print ?? shop.prints.get(printer.connection?.external?.print);
  const job = shop.jobs.get(print?.job);
  const live = status?.stale === false ? status : undefined;
  const celsius = (name: string) => round(live?.temperatures.find(({ heater }) => heater === name)?.actual);
  return {
    id: printer.id,
    name: printer.name,
    state: getPrinterState(printer),
    reported: printer.connection === null ? null : (live?.state ?? 'offline'),
    attention: stop?.action === 'release' ? 'fault' : stop ? attentionOf(stop) : null,
    job: job ? summariseJob(viewJob(shop, job)) : null,
    print: running ? { id: running.id, name: nameOfPrint(shop, running) } : null,
    progressPercent: round(live?.progress, 100),
    remainingMinutes: round(live?.remainingSeconds, 1 / 60),
    nozzleC: celsius('nozzle'),
    bedC: celsius('bed'),
  };
}
