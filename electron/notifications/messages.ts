/** The JSON that webhooks and MQTT subscribers receive. It is a public format: see docs/guide/notifications.md. */
import { attentionOf } from '../../shared/contract/attention.ts';
import { formatPrinterProblem } from '../../shared/contract/printer-messages.ts';
import type { PrinterStatus } from '../../shared/contract/printer-status.ts';
import type { Printer, Shop, State } from '../../shared/domain/model.ts';
import { summariseJob } from '../../shared/domain/notifications/outbox.ts';
import type { EventType, ShopEvent } from '../../shared/domain/notifications/schema.ts';
import { getPrinterState } from '../../shared/domain/printers/state.ts';
import { printName } from '../../shared/domain/prints/names.ts';
import { settingsOf } from '../../shared/domain/settings/schema.ts';
import type { Language } from '../../shared/i18n/language.ts';
import { createTranslator, type Translator } from '../../shared/i18n/translator.ts';

type Event = Omit<ShopEvent, 'type'> & Readonly<{ type: EventType | 'test' }>;
export type Message = Omit<Event, 'at'> & Readonly<{ timestamp: string; shop: string; text: string }>;

const translators: Partial<Record<Language, Translator>> = {};

export function toMessage(event: Event, shop: string, language: Language): Message {
  const { id, type, at, data } = event;
  const translator = (translators[language] ??= createTranslator({ language, locale: language }));
  const more = data.more && translator.t('channels.messages.more', { number: translator.number(data.more) });
  const { reason, detail = '' } = data;
  const why = reason ? formatPrinterProblem(translator, { code: reason, detail }) : detail;
  const questions = data.questions
    ?.map((question) => translator.t(`history.questions.${question}`))
    .join(' ');
  const muted = data.muted && translator.t('channels.messages.muted');
  const text = [describe(translator, event), why, questions, more, muted].filter(Boolean).join('\n');
  return { id, type, timestamp: new Date(at).toISOString(), shop, text, data };
}

function describe({ t, roundedWeight }: Translator, { type, data }: Event): string {
  const { printer, job, print, spool, task, attention = 'error' } = data;
  const name = printer?.name ?? '';
  if (type === 'printer.attention') return t(`desktop.attention.${attention}`, { name });
  return t(`channels.messages.${type}`, {
    name,
    job: job ? `${job.file} (${job.id})` : print?.name || t('history.unnamed'),
    spool: spool ? `${spool.id} (${spool.name})` : '',
    weight: roundedWeight(spool?.remainingMg ?? 0),
    task: task?.name ?? '',
  });
}

/** Returns the retained MQTT payloads, by topic below the prefix. A retired printer's is empty. */
export function stateTopics(
  shop: State,
  name: string,
  statuses: ReadonlyMap<string, PrinterStatus>,
): Map<string, string> {
  const topics = new Map<string, string>();
  const printers = { printing: 0, free: 0, plate: 0, maintenance: 0 };
  for (const [id, printer] of shop.printers) {
    const state = getPrinterState(printer);
    if (state !== 'retired') printers[state] += 1;
    const payload = state === 'retired' ? '' : JSON.stringify(printerState(shop, printer, statuses.get(id)));
    topics.set(`printers/${encodeURIComponent(id)}`, payload);
  }
  const openJobs = shop.jobs.size - shop.index.finishedCount();
  const { dispatchPaused } = settingsOf(shop);
  return topics.set('shop', JSON.stringify({ name, printers, openJobs, dispatchPaused }));
}

const round = (value: number | null | undefined, factor = 1) =>
  typeof value === 'number' ? Math.round(value * factor) : null;

/** Readings are rounded, so that noise causes few messages. */
function printerState(shop: Shop, printer: Printer, status: PrinterStatus | undefined) {
  const print = shop.prints.get(printer.print ?? '');
  const running = print ?? shop.prints.get(printer.connection?.external?.print ?? '');
  const job = shop.jobs.get(print?.job ?? '');
  const live = status?.stale === false ? status : undefined;
  const celsius = (name: string) => round(live?.temperatures.find(({ heater }) => heater === name)?.actual);
  return {
    id: printer.id,
    name: printer.name,
    state: getPrinterState(printer),
    reported: printer.connection === null ? null : (live?.state ?? 'offline'),
    attention: attentionOf(printer, print, status),
    job: job ? summariseJob(job) : null,
    print: running ? { id: running.id, name: printName(running, job) } : null,
    progressPercent: round(live?.progress, 100),
    remainingMinutes: round(live?.remainingSeconds, 1 / 60),
    nozzleC: celsius('nozzle'),
    bedC: celsius('bed'),
  };
}
