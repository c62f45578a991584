/**
 * The workstation's one simulation, which every reader shares. Nothing is computed until somebody asks. Each stage runs
 * once at a time, and those who need a newer result share the next, which starts from the records as they are by then.
 */
import { randomUUID } from 'node:crypto';
import type { TimedForecast } from '#shared/dispatch/answers.ts';
import { type OrderChange, priceTrial } from '#shared/dispatch/order-estimate.ts';
import type { Principal } from '#shared/domain/access/permissions.ts';
import type { ArchiveAppend, LiveState, State } from '#shared/domain/model.ts';
import { findByExternalId } from '#shared/domain/orders/lookup.ts';
import { liveOrArchived } from '#shared/domain/state/archives.ts';
import type { Id } from '#shared/domain/text.ts';
import { getOrAdd } from '#shared/lib/maps.ts';
import { clamp } from '#shared/lib/numbers.ts';
import { exclusiveTurn } from '../clients/turn-queue.ts';
import type { Forecasts, SharedForecast, SharedSteps } from '../forecasts-interface.ts';
import type { LiveSource } from '../live-input.ts';
import { type Basis, basisOf, changesBetween, isSameBasis, MAX_AGE_MS, type TableCopies } from './basis.ts';
import type { Answers, Question } from './shop-copy.ts';
import { type PlanningThread, startThread } from './thread.ts';

/** Without a reader for this long, the thread ends and its memory is freed. An open window asks every minute. */
const IDLE_MS = 90_000;
/** A failure stands for this long whatever changes, so that readers neither wait for it again nor keep starting threads. */
const RETRY_MS = 10_000;
/** Records sent to the thread in one turn of the event loop: a few milliseconds. */
const SLICE_SIZE = 200;
/** The second stage of this many open jobs takes a few milliseconds, so every reader gets it fresh. */
const SHORT_QUEUE = 100;
/** Enough for a thread to start and plan a usual shop. */
export const PATIENCE_MS = 2_000;

type Plans = Readonly<{ forecast: SharedForecast; agenda: SharedSteps }>;
type Known<T> = Readonly<{
  basis: Basis;
  result: Promise<T | null>;
  /** Its age counts from here, or a slow computer's would be too old to share on arrival. In epoch milliseconds. */
  end?: Readonly<{ at: number; hasFailed: boolean }>;
}>;
/** `known` is finished or under way, and `next` has yet to start. */
type Slot<T> = { known?: Known<T> | undefined; next?: Promise<T | null> | undefined };

export class Forecaster implements Forecasts {
  readonly #source: LiveSource;
  readonly #onError: (cause: unknown) => void;
  readonly #startThread: typeof startThread;
  readonly #slots: { readonly [K in keyof Plans]: Slot<Plans[K]> } = { forecast: {}, agenda: {} };
  readonly #advice = new WeakMap<TimedForecast, Map<Id, Promise<Answers['advice']>>>();
  /** The first stage has a queue of its own, so that it never waits for the second. `sending` orders the thread's messages. */
  readonly #queues = { agenda: new Queue(), forecast: new Queue(), sending: new Queue() };
  /** When the forecast that is under way was asked for, in monotonic milliseconds. */
  #busySince: number | undefined;
  #basis: Basis | undefined;
  #thread: PlanningThread | undefined;
  /** The records that the thread has. */
  #sent: TableCopies | undefined;
  #latest: SharedForecast | null = null;
  #idle: NodeJS.Timeout | undefined;
  #isStopped = false;

  constructor(source: LiveSource, onError: (cause: unknown) => void, start = startThread) {
    this.#source = source;
    this.#onError = onError;
    this.#startThread = start;
  }

  latest = () => this.#latest;
  forecast = () => this.#shared('forecast');
  agenda = () => this.#shared('agenda');

  recent: Forecasts['recent'] = (jobs) => (this.#hasLongQueue() ? this.forecastOf(jobs) : this.forecast());

  lateness = () => {
    const renewed = this.recent([]);
    return this.#latest && this.#hasLongQueue() ? Promise.resolve(this.#latest) : renewed;
  };

  ifPrompt: Forecasts['ifPrompt'] = async (answer) => {
    const waitedMs = performance.now() - (this.#busySince ?? Infinity);
    const late = Promise.withResolvers<null>();
    const timer = setTimeout(late.resolve, clamp(PATIENCE_MS - waitedMs, 0, PATIENCE_MS), null);
    return Promise.race([answer, late.promise]).finally(() => clearTimeout(timer));
  };

  forecastOf: Forecasts['forecastOf'] = (jobs) => {
    const { known } = this.#slots.forecast;
    const { shop } = this.#source;
    const hasSeen = (id: Id) => known?.basis.tables.jobs.get(id) === shop.jobs.get(id);
    this.#keepThread();
    return known && isRecent(known) && jobs.every(hasSeen) ? known.result : this.forecast();
  };

  advice: Forecasts['advice'] = async (order) => {
    const forecast = await this.forecast();
    if (forecast === null || !this.#source.shop.orders.has(order)) return null;
    const known = this.#advice.get(forecast) ?? new Map<Id, Promise<Answers['advice']>>();
    this.#advice.set(forecast, known);
    return getOrAdd(known, order, async () => {
      const compared = await this.#compare(() => ({ ask: 'advice', order }));
      return compared?.answer ?? null;
    });
  };

  estimate = async (change: OrderChange, principal: Principal) => {
    let snapshot: ReturnType<LiveState['readSnapshot']> | undefined;
    try {
      const compared = await this.#compare(() => {
        snapshot = this.#source.shop.readSnapshot();
        return { ask: 'estimate', change, principal, archived: archivedFor(snapshot, change) };
      });
      return compared && snapshot
        ? { estimated: priceTrial(snapshot, compared.answer), now: compared.now }
        : null;
    } finally {
      snapshot?.end();
    }
  };

  stop(): void {
    this.#isStopped = true;
    this.#release();
  }

  #hasLongQueue(): boolean {
    const open = this.#source.shop.jobs.values().filter(({ completedAt }) => completedAt === null);
    return open.drop(SHORT_QUEUE).next().done !== true;
  }

  #shared<K extends keyof Plans>(kind: K): Promise<Plans[K] | null> {
    const slot = this.#slots[kind];
    if (slot.next) return slot.next;
    if (slot.known && stands(slot.known, this.#look())) return slot.known.result;
    return (slot.next = this.#queues[kind].add(() => {
      slot.next = undefined;
      return this.#renew(kind, this.#look());
    }));
  }

  /** Call it only from the stage's queue. */
  #renew<K extends keyof Plans>(kind: K, basis: Basis): Promise<Plans[K] | null> {
    const slot = this.#slots[kind];
    if (slot.known && stands(slot.known, basis)) return slot.known.result;
    if (kind === 'forecast') this.#busySince = performance.now();
    const result = this.#ask(basis, { ask: kind, run: basis.run, around: basis.around }).then((answer) => {
      slot.known = { basis, result, end: { at: Date.now(), hasFailed: answer === null } };
      const shared = answer === null ? null : { ...(answer as object), id: randomUUID() };
      if (kind === 'agenda') return shared;
      this.#busySince = undefined;
      return (this.#latest = shared as SharedForecast | null);
    }) as Promise<Plans[K] | null>;
    slot.known = { basis, result };
    return result;
  }

  /** Asks a question that takes a second forecast, once the first is up to date. */
  #compare<A extends 'advice' | 'estimate'>(question: () => Question & Readonly<{ ask: A }>) {
    return this.#queues.forecast.add(async () => {
      const basis = this.#look();
      const asked = question();
      const forecast = await this.#renew('forecast', basis);
      if (forecast === null) return null;
      const answer = await this.#ask(basis, asked);
      return answer === null ? null : { answer: answer as Answers[A], now: forecast.now };
    });
  }

  #keepThread(): void {
    clearTimeout(this.#idle);
    this.#idle = setTimeout(() => this.#release(), IDLE_MS).unref();
  }

  #look(): Basis {
    this.#keepThread();
    return (this.#basis = basisOf(this.#source, this.#basis));
  }

  /** Brings the thread's records up to date first. Resolves with null if planning fails. */
  async #ask({ tables }: Basis, question: Question): Promise<unknown> {
    const used: { thread?: PlanningThread } = {};
    try {
      const { answer } = await this.#queues.sending.add(async () => {
        const thread = (used.thread = this.#thread ??= await this.#startThread());
        if (this.#isStopped) throw new Error('The workstation has stopped.');
        const changes = [...changesBetween(this.#sent, tables)];
        for (let start = 0; start < changes.length; start += SLICE_SIZE) {
          if (start > 0) await exclusiveTurn();
          thread.update(changes.slice(start, start + SLICE_SIZE));
        }
        if (thread === this.#thread) this.#sent = tables;
        return { answer: thread.answer(question) };
      });
      return await answer;
    } catch (cause) {
      // A thread that ends takes the other stage's question with it.
      if (used.thread !== this.#thread) return null;
      if (!this.#isStopped) this.#onError(cause);
      this.#endThread();
      return null;
    }
  }

  #endThread(): void {
    this.#thread?.stop();
    this.#thread = this.#sent = undefined;
    // The next thread lacks this forecast, and so could not compare with it.
    if (!this.#slots.forecast.known?.end?.hasFailed) this.#slots.forecast.known = undefined;
  }

  #release(): void {
    clearTimeout(this.#idle);
    this.#endThread();
    this.#basis = this.#slots.forecast.known = this.#slots.agenda.known = undefined;
    this.#latest = null;
  }
}

const noop = () => undefined;

/** Runs its tasks one after another. */
class Queue {
  #last: Promise<unknown> = Promise.resolve();

  add<T>(task: () => Promise<T>): Promise<T> {
    const done = this.#last.then(task);
    this.#last = done.then(noop, noop);
    return done;
  }
}

const isRecent = ({ end }: Known<unknown>) =>
  end === undefined || Math.abs(Date.now() - end.at) < (end.hasFailed ? RETRY_MS : MAX_AGE_MS);

const stands = (known: Known<unknown>, current: Basis) =>
  isRecent(known) && (known.end?.hasFailed === true || isSameBasis(known.basis, current));

/** What saving the change would read from the archives: the order that it names, and that order's jobs. */
function archivedFor(shop: State, change: OrderChange): ArchiveAppend[] {
  const orders = [
    change.id === undefined ? undefined : liveOrArchived(shop, 'orders', change.id),
    change.type === 'order.create' ? findByExternalId(shop, change.externalId ?? null) : undefined,
  ].filter((order) => order !== undefined);
  const jobs = orders.flatMap(({ items }) => items.flatMap((item) => item.jobs));
  return [
    ...orders
      .filter(({ id }) => !shop.orders.has(id))
      .map((entity) => ({ archive: 'orders', entity }) as const),
    ...jobs
      .flatMap((id) => shop.archive.jobs.get(id) ?? [])
      .map((entity) => ({ archive: 'jobs', entity }) as const),
  ];
}
