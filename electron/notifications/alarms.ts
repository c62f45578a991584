/**
 * Turns trouble into alarms, with their keys, ranks and delays. It has no side effects.
 * See docs/development/architecture.md#notifications.
 */
import { createHash } from 'node:crypto';
import { itemBase, type AttentionItem } from '#shared/attention/item.ts';
import type { AttentionInput } from '#shared/attention/items.ts';
import { awaitsRecord, OUTAGE_GRACE_MS, type Stop, unrecordedFailures } from '#shared/attention/trouble.ts';
import { faultDetail, type PrinterStatus } from '#shared/contract/printer-status.ts';
import { NEEDS_CLEARING } from '#shared/domain/machines/schema.ts';
import type { Shop } from '#shared/domain/model.ts';
import {
  type Channel,
  type EventType,
  isForSoftware,
  isSubscribed,
  outboxId,
} from '#shared/domain/notifications/schema.ts';
import { standingFault } from '#shared/domain/machines/status.ts';
import { attentionOf, type Event, isUrgent } from './messages.ts';

/** How long the shop's own trouble must last, so that an election or a slow write is no alarm. */
const SHOP_GRACE_MS = 8_000;
/** How long a fault waits for its print's failure to reach the log, or an alarm for its pause, so that one message reports both. */
const FAILURE_GRACE_MS = 3_000;

export type Alarm = Readonly<{
  /**
   * `printer/topic#cause`, the same on every workstation. The printer is empty for the shop's own trouble, and the cause
   * is empty if none is known.
   */
  key: string;
  /** The key of another alarm that this one makes needless. */
  covers?: string;
  /** The key of an alarm that caused this one. While that alarm stands, its message reports both. */
  follows?: string | undefined;
  /** A channel gets the alarm if it subscribes to one of these events. */
  types: readonly EventType[];
  /** A channel that subscribes to this event has been told already. */
  toldBy?: EventType | undefined;
  /** How long the trouble must last before the alarm is sent. */
  graceMs: number;
  /** The order in which due alarms are sent. Rank 0 is the worst and goes first. */
  rank: number;
  /** Whether the alarm is dropped if its trouble ends before it has been sent. */
  isTransient: boolean;
  /** The event to send. It has an id and a time only if it comes from the outbox. */
  event: Omit<Event, 'id' | 'at'> & Partial<Event>;
}>;

export const printerOfKey = (key: string): string => decodeURIComponent(key.slice(0, key.indexOf('/')));
/** The key that the alarm would have without a cause. */
export const topicOfKey = (key: string): string => key.slice(0, key.lastIndexOf('#') + 1);

export const isStopKey = (key: string): boolean => key.includes('/stop:');

/** Returns the key of a printer's alarm. Its cause is the fault's code, or else its text without the changing readings. */
function printerKey(printer: string, topic: string, detail = ''): string {
  const cause = /^(?=\S*\d)[\w-]+(?=: |$)/.exec(detail)?.[0] ?? detail.replace(/\b\d[\d.]*/g, '');
  const hash = cause && createHash('sha256').update(cause).digest('hex').slice(0, 8);
  return `${encodeURIComponent(printer)}/${topic}#${hash}`;
}

/** Returns the alarms that stand, worst first. `trouble` comes from `findTrouble`. */
export function findAlarms(input: AttentionInput, trouble: readonly AttentionItem[]): Alarm[] {
  const { shop, statuses } = input;
  const hasFailed = new Set(unrecordedFailures(input).map(({ subject }) => subject.id));
  const items = trouble
    // Once a failure is recorded, its event in the outbox is the alarm.
    .filter(({ kind, subject }) => kind !== 'failed' || hasFailed.has(subject.id))
    .flatMap((item) => withReportedFault(item, statuses.get(item.subject.id)));
  return items.map((item) => {
    if (item.subject.type !== 'printer') return shopAlarm(item);
    const alarm = printerAlarm(item);
    if (item.kind === 'alarm') {
      const awaitsPause = item.stage === 'printing' && shop.prints.get(item.print?.id)?.alarm?.pause;
      const key = printerKey(item.subject.id, `alarm:${encodeURIComponent(item.print?.id ?? '')}`);
      return { ...alarm, key, graceMs: awaitsPause ? FAILURE_GRACE_MS : 0 };
    }
    if (item.kind !== 'fault' && item.kind !== 'failed') return alarm;
    const isStopped = shop.printers.get(item.subject.id)?.fault?.kind === 'emergencyStop';
    // A printer reports an emergency stop as a fault of its firmware.
    const isHalt = isStopped && item.kind === 'fault' && item.fault?.kind === 'firmware';
    return {
      ...alarm,
      ...(isHalt && { follows: topicOfKey(alarm.key) }),
      graceMs: awaitsRecord(item, input) ? FAILURE_GRACE_MS : 0,
      types: hasFailed.has(item.subject.id) ? [...alarm.types, 'print.failed'] : alarm.types,
    };
  });
}

/**
 * Returns the alarm for a self-clearing printer's stop. Its key names no cause, so it is sent once however the reason
 * changes.
 * @param standing the result of `findAlarms`
 */
export function stopAlarm({ id, item, items }: Stop, standing: readonly Alarm[]): Alarm {
  return {
    ...printerAlarm(item),
    key: printerKey(item.subject.id, `stop:${encodeURIComponent(id)}`),
    follows: standing.find(({ key }) => printerOfKey(key) === item.subject.id)?.key,
    toldBy: items.map(endingEvent).find(Boolean),
    isTransient: true,
  };
}

/** The event of a print's end, if its message has said that the printer needs a person. */
function endingEvent(item: AttentionItem): EventType | undefined {
  if (item.kind === 'failed') return `print.${item.outcome}`;
  if (item.kind !== NEEDS_CLEARING) return undefined;
  if (item.stopped !== null) return `print.${item.stopped}`;
  return item.obstacle === null ? undefined : 'print.finished';
}

/** Adds the fault that a printer reports now, because a held printer's item names only its first fault. */
function withReportedFault(item: AttentionItem, status: PrinterStatus | undefined): AttentionItem[] {
  const fault = item.kind === 'fault' && status && status.state !== 'offline' && standingFault(status);
  return fault ? [item, { ...item, fault }] : [item];
}

/** Identifies a problem across workstations, each of which lists a warning about the others under its own name. */
function problemOf(item: AttentionItem): string {
  if (item.kind !== 'warning') return item.id;
  const { warning } = item;
  if ('names' in warning) return `${warning.code}/${warning.names.join()}`;
  return 'name' in warning ? `${warning.code}/${warning.name}` : item.id;
}

/** Returns the alarm that other workstations would raise about this one. It may be the shop's only workstation. */
export const ownFailure = ({ id, name }: Readonly<{ id: string; name: string }>): Alarm => ({
  ...shopAlarm({
    ...itemBase('workstationDown', 'trouble', { type: 'workstation', id, name }),
    action: 'openShop',
  }),
  graceMs: 0,
});

function shopAlarm(item: AttentionItem): Alarm {
  return {
    key: `/${problemOf(item)}#`,
    types: ['shop.attention'],
    graceMs: OUTAGE_GRACE_MS[item.kind] ?? SHOP_GRACE_MS,
    rank: 2,
    isTransient: true,
    event: { type: 'shop.attention', data: { item } },
  };
}

/** Returns an item's cause in the printer's own words, with a code if a print did not start. */
function causeOf(item: AttentionItem): Pick<Event['data'], 'detail' | 'reason'> {
  if (item.kind === 'notStarted') return { reason: item.reason.code, detail: item.reason.detail };
  if (item.kind === 'failed') return { detail: item.reason };
  if (item.kind === 'question') return { detail: item.text };
  return { detail: 'fault' in item ? faultDetail(item.fault ?? undefined) : '' };
}

function printerAlarm(item: AttentionItem): Alarm {
  const { kind, subject } = item;
  const cause = causeOf(item);
  const topic = kind === 'runout' ? 'paused' : kind === 'failed' ? 'fault' : kind;
  const fault = 'fault' in item ? item.fault : null;
  const printer = { id: subject.id, name: subject.name };
  // An emergency stop's key has no cause, so it is not sent if the printer's own report of the stop has been.
  const name = fault?.kind === 'emergencyStop' ? '' : (cause.reason ?? (cause.detail || fault?.kind));
  return {
    key: printerKey(subject.id, topic, name),
    types: ['printer.attention'],
    graceMs: OUTAGE_GRACE_MS[kind] ?? 0,
    rank: fault?.kind === 'temperature' ? 0 : kind === 'fault' ? 1 : 2,
    isTransient: kind === 'offline',
    event: { type: 'printer.attention', data: { printer, attention: attentionOf(item), ...cause, item } },
  };
}

/** Returns the standing alarms that a channel wants, and the failed prints in its outbox, which skip the queue. */
export function alarmsFor({ outbox }: Shop, channel: Channel, standing: readonly Alarm[]): Alarm[] {
  const failures: Alarm[] = [];
  for (let position = channel.head; position < channel.tail; position++) {
    const event = outbox.get(outboxId(channel.id, position))?.event;
    if (event === undefined || !isUrgent(event)) continue;
    const { printer, job, detail } = event.data;
    const faultKey = printerKey(printer?.id ?? '', 'fault', detail);
    const fault = standing.find(({ key }) => key === faultKey);
    // People hear of a fault and of the print that it ended once, whichever is known first. That also silences a
    // printer that fails by itself again and again.
    const isShared = !isForSoftware(channel) && (fault !== undefined || job === undefined);
    failures.push({
      ...(isShared ? { key: faultKey, follows: fault?.follows } : { key: `/${event.id}#`, covers: faultKey }),
      types: [event.type],
      graceMs: 0,
      rank: fault?.rank ?? 2,
      isTransient: true,
      event,
    });
  }
  const wants = (type: EventType | undefined) => type !== undefined && isSubscribed(channel, type);
  return [...failures, ...standing.filter(({ types, toldBy }) => types.some(wants) && !wants(toldBy))];
}
