/** List ordering. A list is a sequence of stages, each a subset of a table with its own sort order. */
import { z } from 'zod';
import type { KindName } from '#shared/contract/v2.ts';
import { isFinished } from '#shared/domain/state/indexes.ts';
import type { Job, Print } from '#shared/domain/model.ts';
import { inQueueOrder } from '#shared/domain/jobs/queue.ts';
import { badCursor } from './page.ts';
import type { Records } from '../collections.ts';

export type Stage<E> = Readonly<{
  name: string;
  includes: (record: E) => boolean;
  compare: (a: E, b: E) => number;
  /** The sort key that a cursor stores for the last record returned. */
  cursorKey: (record: E) => unknown;
  /** Returns a predicate for the records after a cursor key. Throws `HttpError` if the key is invalid. */
  afterCursor: (cursorKey: unknown) => (record: E) => boolean;
  /** The order can change between pages. The next stage returns any records that moved past the cursor. */
  reorderable?: true;
  /** Includes only the ID groups that changed during the previous stage. */
  again?: true;
}>;

type StageSpec<E, K> = Readonly<{
  name: string;
  includes: (record: E) => boolean;
  key: (record: E) => K;
  schema: z.ZodType<K>;
  compare: (a: K, b: K) => number;
}>;

function stage<E, K>({ name, includes, key, schema, compare }: StageSpec<E, K>): Stage<E> {
  return {
    name,
    includes,
    compare: (a, b) => compare(key(a), key(b)),
    cursorKey: key,
    afterCursor: (cursorKey) => {
      const parsed = schema.safeParse(cursorKey);
      if (!parsed.success) throw badCursor();
      return (record) => compare(key(record), parsed.data) > 0;
    },
  };
}

const TimeKey = z.strictObject({ at: z.number(), id: z.string() });
type TimeKey = z.infer<typeof TimeKey>;
const byId = (a: string, b: string) => (a < b ? -1 : a === b ? 0 : 1);
const byTime = (a: TimeKey, b: TimeKey) => a.at - b.at || byId(a.id, b.id);

const ANY = () => true;

function oldestFirst<E extends Readonly<{ id: string }>>(
  name: string,
  at: (record: E) => number,
  includes: (record: E) => boolean = ANY,
): Stage<E> {
  const key = (record: E) => ({ at: at(record), id: record.id });
  return stage({ name, includes, key, schema: TimeKey, compare: byTime });
}

function newestFirst<E extends Readonly<{ id: string }>>(
  name: string,
  at: (record: E) => number,
  includes: (record: E) => boolean,
): Stage<E> {
  const key = (record: E) => ({ at: at(record), id: record.id });
  return stage({ name, includes, key, schema: TimeKey, compare: (a, b) => byTime(b, a) });
}

const QueueKey = z.strictObject({
  id: z.string(),
  priority: z.number(),
  orderDueAt: z.number().nullable(),
  rank: z.number(),
});
const isOpen = (job: Job) => !isFinished(job);
type Created = Readonly<{ id: string; createdAt: number }>;
const created = ({ createdAt }: Created) => createdAt;
const byCreation: Stage<Created> = oldestFirst('all', created);
const isRunning = ({ outcome }: Print) => outcome === 'running';

/** Open jobs in queue order. */
export const queue: Stage<Job> = {
  ...stage<Job, z.infer<typeof QueueKey>>({
    name: 'queue',
    includes: isOpen,
    key: ({ id, priority, orderDueAt, rank }) => ({ id, priority, orderDueAt, rank }),
    schema: QueueKey,
    compare: inQueueOrder,
  }),
  reorderable: true,
};

/** The stages of each table. Archived records follow them. */
export const STAGES = {
  filaments: [byCreation],
  spools: [byCreation],
  printers: [byCreation],
  tasks: [byCreation],
  jobs: [
    queue,
    // Creation time never changes, so this stage cannot miss a record.
    { ...oldestFirst<Job>('again', created, isOpen), again: true },
    newestFirst(
      'finished',
      (job) => job.completedAt ?? 0,
      (job) => !isOpen(job),
    ),
  ],
  prints: [
    oldestFirst('running', (print) => print.startedAt, isRunning),
    newestFirst(
      'ended',
      (print) => print.endedAt ?? 0,
      (print) => !isRunning(print),
    ),
  ],
  files: [byCreation],
  orders: [byCreation],
  products: [byCreation],
  parts: [byCreation],
  activity: [],
} as const satisfies { readonly [K in KindName]: readonly Stage<Records[K]>[] };
