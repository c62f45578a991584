/** Records a load test: each write with its outcome, and reads that contradicted earlier responses. */

export const LISTS = ['printers', 'filaments', 'jobs'] as const;
export type ListName = (typeof LISTS)[number];

/** `notApplied`: 503. `unknown`: 504 or a broken connection that no retry resolved. */
export type WriteOutcome = 'acknowledged' | 'refused' | 'notApplied' | 'unknown';

/** A record to add to a list. */
export type WriteRequest = Readonly<{
  id: string;
  list: ListName;
  body: Readonly<Record<string, unknown>>;
  /** The expected HTTP status. */
  expected: number;
}>;

export type Write = WriteRequest &
  Readonly<{ outcome: WriteOutcome; status: number | null; attempts: number }>;

/** A 5xx response. Times are from `performance.now()`. */
export type ServerError = Readonly<{
  status: number;
  startedAt: number;
  endedAt: number;
  description: string;
}>;

export class History {
  readonly writes: Write[] = [];
  readonly serverErrors: ServerError[] = [];
  /** Reads that missed a known record or contained a duplicate. */
  readonly readViolations: string[] = [];
  acknowledged = 0;
  reads = 0;
  /** Ids in the order they were first acknowledged or read. */
  readonly #known: Record<ListName, { order: string[]; ids: Set<string> }> = {
    printers: { order: [], ids: new Set() },
    filaments: { order: [], ids: new Set() },
    jobs: { order: [], ids: new Set() },
  };

  /** Records a finished write. Call before any client acts on its response. */
  recordWrite(write: Write): void {
    this.writes.push(write);
    if (write.outcome !== 'acknowledged') return;
    this.acknowledged += 1;
    this.#markKnown(write.list, write.id);
  }

  recordServerError(error: ServerError): void {
    this.serverErrors.push(error);
  }

  /** Marks the start of a linearizable read, which must return every id known so far. */
  beginRead(list: ListName): number {
    return this.#known[list].order.length;
  }

  /** @param known the result of `beginRead` */
  endRead(list: ListName, known: number, ids: readonly string[], source: string): void {
    this.reads += 1;
    const returned = new Set(ids);
    if (returned.size < ids.length) this.readViolations.push(`${source} returned a duplicate in ${list}`);
    for (const id of this.#known[list].order.slice(0, known)) {
      if (!returned.has(id)) this.readViolations.push(`${source} omitted ${id} from ${list}`);
    }
    for (const id of ids) this.#markKnown(list, id);
  }

  #markKnown(list: ListName, id: string): void {
    const { order, ids } = this.#known[list];
    if (ids.has(id)) return;
    ids.add(id);
    order.push(id);
  }
}
