/** Detects the events that follow from a change of records, for channels and the desktop. */
import { awaitsApproval, type Job } from '../jobs/schema.ts';
import type { Order } from '../orders/schema.ts';
import { usageQuestions } from '../prints/questions.ts';
import type { Print } from '../prints/schema.ts';
import type { Spool } from '../spools/schema.ts';
import { isLow } from '../spools/warning.ts';
import type { EventType } from './schema.ts';

type Records = { prints: Print; jobs: Job; orders: Order; spools: Spool };

/** For each table, its events and the change that causes each. `before` is undefined for a new record. */
type Declarations = {
  readonly [T in keyof Records]: readonly Readonly<{
    type: EventType;
    when: (record: Records[T], before: Records[T] | undefined) => boolean;
  }>[];
};

/**
 * `apply` writes these events to the replicated outbox, so changing them changes the rules and needs a new
 * data format.
 */
const RECORD_EVENTS: Declarations = {
  prints: [
    {
      type: 'print.started',
      when: (print, before) => print.outcome === 'running' && hasBegun(print) && !hasBegun(before),
    },
    { type: 'print.finished', when: endsAs('done') },
    { type: 'print.failed', when: endsAs('failed') },
    { type: 'print.cancelled', when: endsAs('cancelled') },
    { type: 'print.review', when: needsReview },
  ],
  jobs: [
    { type: 'job.created', when: (job, before) => job.completedAt === null && before === undefined },
    { type: 'job.pending', when: (job, before) => awaitsApproval(job) && before?.approval !== 'pending' },
    {
      type: 'job.finished',
      when: (job, before) =>
        job.status === 'Done' && job.completedAt !== null && before?.completedAt === null,
    },
  ],
  orders: [
    // A submitted model has no job until it is sliced, so its order raises this event.
    { type: 'job.pending', when: (order, before) => awaitsSlice(order) && before === undefined },
    // Undoing a delivery also makes an order ready, but only an order that was open is announced.
    {
      type: 'order.ready',
      when: (order, before) => order.state === 'ready' && (before?.state ?? 'open') === 'open',
    },
  ],
  spools: [
    {
      type: 'spool.low',
      when: (spool, before) => isLow(spool) && !spool.retired && before !== undefined && !isLow(before),
    },
  ],
};

/** Returns the events that a record's change causes, in the order of their declarations. */
export function eventsOf<T extends keyof Records>(
  table: T,
  record: Records[T],
  before: Records[T] | undefined,
): EventType[] {
  return RECORD_EVENTS[table].filter(({ when }) => when(record, before)).map(({ type }) => type);
}

/** Whether a change ends a print, with any outcome. An imported print and a start that was withdrawn do not count. */
export function hasJustEnded(print: Print, before: Print | undefined): boolean {
  if (print.outcome === 'running' || (print.outcome === 'cancelled' && !hasBegun(print))) return false;
  if (before !== undefined) return before.outcome === 'running';
  return print.outside !== null && !print.outside.imported;
}

const awaitsSlice = ({ needsApproval, state, items }: Order) =>
  needsApproval && state === 'open' && items.some(({ wanted, jobs }) => wanted > 0 && jobs.length === 0);

const hasBegun = (print: Print | undefined) => print !== undefined && print.attempt?.began !== false;

function endsAs(outcome: Print['outcome']) {
  return (print: Print, before: Print | undefined) =>
    print.outcome === outcome && hasJustEnded(print, before);
}

function needsReview(print: Print, before: Print | undefined): boolean {
  const wasOpen = before === undefined || before.outcome === 'running';
  return wasOpen && hasJustEnded(print, before) && usageQuestions(print).length > 0;
}
