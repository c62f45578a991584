/** Queues events in the same log entry as the change that caused them, so that a crash cannot lose one. */
import { obstacleOf } from '../ejection/rules.ts';
import type { Job, JobView, Order, Print, Spool } from '../model.ts';
import { customersOf } from '../orders/plate-customers.ts';
import { partOf } from '../parts/plates.ts';
import { hasOpenAlarm } from '../prints/alarm-schema.ts';
import { worstSource } from '../prints/usage.ts';
import { printName } from '../prints/names.ts';
import { usageQuestions } from '../prints/questions.ts';
import { viewIn } from '../jobs/figures.ts';
import type { Meta } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { byPart } from '../state/keys.ts';
import { byId } from '../text.ts';
import { eventsOf } from './events.ts';
import {
  type Channel,
  type EventType,
  isForSoftware,
  isSubscribed,
  MAX_BACKLOG,
  type NewEvent,
  outboxId,
  type ShopEvent,
} from './schema.ts';

/** Removes the entries before `position`. Returns the new channel record, which the caller must write. */
export function trimBacklog(draft: Draft, channel: Channel, position: number): Channel {
  let { head } = channel;
  for (; head < Math.min(position, channel.tail); head++) draft.remove('outbox', outboxId(channel.id, head));
  return { ...channel, head };
}

const BULK_TYPES: readonly EventType[] = ['job.created', 'job.pending', 'order.ready', 'maintenance.due'];
const MAX_SEPARATE_EVENTS = 5;

/**
 * Replaces more than five events of one type with the first, which counts the rest: 40 imported jobs give one event
 * with `more: 39`. They would otherwise use up a chat's rate limit, and delay its alerts.
 */
function condense(events: readonly ShopEvent[]): readonly ShopEvent[] {
  return BULK_TYPES.reduce((kept, bulkType) => {
    const [first, ...rest] = kept.filter(({ type }) => type === bulkType);
    if (first === undefined || rest.length < MAX_SEPARATE_EVENTS) return kept;
    return [
      ...kept.filter(({ type }) => type !== bulkType),
      { ...first, data: { ...first.data, more: rest.length } },
    ];
  }, events);
}

/**
 * A late print is one that had already ended when it was first seen. After this long without one, the next is
 * announced again.
 */
const LATE_PAUSE_MS = 10 * 60_000;

/**
 * Keeps only the first five events in a row about late prints. The count is stored with the channel, because
 * after an outage the printers' histories arrive in many log entries.
 */
function limitLatePrints(channel: Channel, events: readonly ShopEvent[], at: number) {
  let { latePrints } = channel;
  const kept = events.flatMap((event): ShopEvent[] => {
    if (!event.data.late) return [event];
    const count = latePrints && Math.abs(at - latePrints.at) < LATE_PAUSE_MS ? latePrints.count + 1 : 1;
    latePrints = { count, at };
    if (count < MAX_SEPARATE_EVENTS) return [event];
    return count === MAX_SEPARATE_EVENTS ? [{ ...event, data: { ...event.data, muted: true } }] : [];
  });
  return { latePrints, wanted: kept };
}

/**
 * Queues events for the channels that subscribe to them. Only one call per log entry may have events, or ids
 * would repeat.
 */
export function enqueue(draft: Draft, newEvents: readonly NewEvent[], { at, index }: Meta): void {
  if (newEvents.length === 0) return;
  // An id includes the time, because the index alone would repeat in another shop, or after a restore.
  const events = newEvents.map((event, n) => ({ ...event, at, id: `evt_${Math.trunc(at)}_${index}_${n}` }));
  for (const channel of [...draft.all('channels')].sort((a, b) => byId(a.id, b.id))) {
    const subscribed = events.filter(({ type }) => isSubscribed(channel, type));
    if (subscribed.length === 0) continue;
    const { latePrints, wanted } = isForSoftware(channel)
      ? { latePrints: null, wanted: subscribed }
      : limitLatePrints(channel, condense(subscribed), at);
    let { tail } = channel;
    for (const event of wanted.slice(-MAX_BACKLOG))
      draft.put('outbox', { id: outboxId(channel.id, tail++), event });
    const dropped = channel.dropped + Math.max(0, channel.tail - channel.head + wanted.length - MAX_BACKLOG);
    draft.put('channels', trimBacklog(draft, { ...channel, tail, dropped, latePrints }, tail - MAX_BACKLOG));
  }
}

/** Returns the events for a draft's net changes. A job that one batch both adds and finishes causes none. */
export function eventsIn(draft: Draft): readonly NewEvent[] {
  const prints: NewEvent[] = [];
  const consequences: NewEvent[] = [];
  for (const { table, entity } of draft.changes()) {
    if (entity === null) continue;
    if (table === 'prints') prints.push(...printEvents(draft, entity));
    if (table === 'jobs') consequences.push(...jobEvents(draft, entity));
    if (table === 'orders') consequences.push(...orderEvents(draft, entity));
    if (table === 'spools') consequences.push(...spoolEvents(draft, entity));
  }
  const located = consequences.map((event) => {
    const printer = event.type === 'job.finished' && finishedOn(draft, event.data.job?.id, prints);
    if (!printer) return event;
    const hasAlarm = prints.some(({ data }) => data.alarm && data.job?.id === event.data.job?.id);
    return { ...event, data: { ...event.data, printer, ...(hasAlarm && { alarm: true as const }) } };
  });
  return [...prints, ...located];
}

/**
 * The printer to name for a finished job: the one that made its last copy, or whose shared plate it waited
 * for.
 */
function finishedOn(draft: Draft, job: string | undefined, prints: readonly NewEvent[]) {
  const awaited = draft.get('prints', draft.original('jobs', job)?.coveredBy.at(-1));
  const printer = draft.get('printers', awaited?.printer);
  const printEvent = prints.find(({ data }) => data.job?.id === job);
  return printEvent?.data.printer ?? (printer && { id: printer.id, name: printer.name });
}

export const summariseJob = ({ id, name, file, customer, copies, done }: JobView) => ({
  id,
  name,
  file,
  customer,
  copies,
  done,
});

/** The customers whose parts share a plate. Empty if there is only one. */
function sharingCustomers(draft: Draft, print: Print): string[] {
  const parts = [draft.get('jobs', print.job)?.part, ...print.members.map(({ part }) => part)];
  const jobs = parts.flatMap((part) => (part ? draft.find('jobs', byPart(part)) : []));
  const customers = customersOf({ jobs: new Map(jobs.map((job) => [job.id, job])) }, print);
  return customers.length > 1 ? customers : [];
}

function printEvents(draft: Draft, print: Print): readonly NewEvent[] {
  const { id, startedAt, endedAt, usedMg } = print;
  const before = draft.original('prints', id);
  const printer = draft.get('printers', print.printer);
  if (printer === undefined) return [];
  const job = viewIn(draft, draft.get('jobs', print.job));
  const source = endedAt === null ? null : worstSource(print.usage);
  const obstacle = obstacleOf(print);
  const types = eventsOf('prints', print, before);
  const customers = types.length > 0 ? sharingCustomers(draft, print) : [];
  return types.map((type) => ({
    type,
    data: {
      printer: { id: printer.id, name: printer.name },
      ...(job && { job: summariseJob(job) }),
      ...(customers.length > 0 && { customers }),
      print: {
        id,
        name: printName(print, job, partOf(draft, print, job?.part)),
        startedAt,
        endedAt,
        usedMg,
        source,
      },
      ...(before === undefined && endedAt !== null && { late: true }),
      ...(type === 'print.failed' && { detail: print.rejects[0]?.reason ?? print.failureReason }),
      ...(type === 'print.finished' && hasOpenAlarm(print) && { alarm: true }),
      ...(type === 'print.finished' && obstacle !== null && { obstacle }),
      ...(type === 'print.finished' && print.failureReason !== '' && { detail: print.failureReason }),
      ...(type === 'print.review' && { questions: usageQuestions(print) }),
    },
  }));
}

function jobEvents(draft: Draft, job: Job): readonly NewEvent[] {
  const types = eventsOf('jobs', job, draft.original('jobs', job.id));
  return types.map((type) => ({ type, data: { job: summariseJob(viewIn(draft, job)) } }));
}

function orderEvents(draft: Draft, order: Order): readonly NewEvent[] {
  const { id, customer, externalId } = order;
  const types = eventsOf('orders', order, draft.original('orders', id));
  return types.map((type) => ({ type, data: { order: { id, customer, externalId } } }));
}

function spoolEvents(draft: Draft, spool: Spool): readonly NewEvent[] {
  const { id, remainingMg } = spool;
  const filament = draft.get('filaments', spool.filament);
  const name = [filament?.maker, filament?.material, filament?.colour].filter(Boolean).join(' ');
  const printer = draft.get('printers', spool.printer);
  const data = {
    spool: { id, name, remainingMg },
    ...(printer && { printer: { id: printer.id, name: printer.name } }),
  };
  return eventsOf('spools', spool, draft.original('spools', id)).map((type) => ({ type, data }));
}
