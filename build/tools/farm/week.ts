/** Plays a workload through the real rules. Only the policy differs between runs: the operator is always the same. */
import { plateState } from '#shared/domain/machines/confirmation.ts';
import { willEject } from '#shared/domain/ejection/rules.ts';
import { reportsOf } from '#shared/domain/testing/connected.ts';
import { DAY_MS, HOUR_MS } from '#shared/lib/time.ts';
import { Farm, type Policy } from './farm.ts';
import { Ledger, type Result } from './ledger.ts';
import { CLOSES, END, type Line, MONDAY, OPENS, type Order, type Workload } from './workload.ts';

/** In staffed hours, the operator visits every idle printer this often. */
const ROUND_MS = HOUR_MS / 2;
/** Just within a confirmation's lease. */
const RENEWAL_MS = 60_000;

/** `ejects` if it ends by clearing the plate. Any other ending waits for the operator. */
type Run = ReturnType<Line['run']> &
  Readonly<{ print: string; job: string; endedAt: number; ejects: boolean }>;

export const playWeek = (workload: Workload, policy: Policy): Result => new Week(workload, policy).play();

class Week {
  readonly #farm = new Farm();
  readonly #policy: Policy;
  readonly #ledger: Ledger;
  readonly #expected: Set<Order>;
  /** By file. */
  readonly #lines: ReadonlyMap<string, { line: Line; starts: number }>;
  /** By printer. */
  readonly #running = new Map<string, Run>();

  constructor({ setup, orders }: Workload, policy: Policy) {
    this.#policy = policy;
    this.#ledger = new Ledger(this.#farm, orders);
    this.#expected = new Set(orders);
    this.#lines = new Map(
      orders
        .flatMap(({ lines }) => lines.map((line) => ({ line, starts: 0 })))
        .flatMap((source) => [...source.line.plates.keys()].map((file) => [file, source] as const)),
    );
    this.#farm.do(...setup);
  }

  play(): Result {
    for (let day = MONDAY; day < MONDAY + 5 * DAY_MS; day += DAY_MS) {
      for (let at = day + OPENS; at < day + CLOSES; at += ROUND_MS) this.#visit(at, at === day + OPENS);
      this.#close(day + CLOSES);
    }
    this.#runUntil(END);
    this.#endPrints();
    return this.#ledger.result();
  }

  #visit(at: number, isFirst: boolean): void {
    const farm = this.#farm;
    this.#runUntil(at);
    for (const order of this.#expected)
      if (order.at <= at && this.#expected.delete(order)) farm.do(...order.commands);
    this.#endPrints();
    if (isFirst && this.#policy.forecast) this.#ledger.noteForecast(this.#policy.forecast(farm));
    this.#policy.visit(farm);
    this.#beginPrints();
  }

  /** A printer that waits for a spool change after the last visit stays observed, and goes on at closing time. */
  #close(closesAt: number): void {
    const farm = this.#farm;
    const cleared = () =>
      farm.idle().filter((printer) => printer.cycles > 0 && plateState(printer, farm.now) === 'free');
    while (farm.now < closesAt) {
      this.#runUntil(farm.now + RENEWAL_MS);
      const seen = cleared().map(({ id }) => id);
      if (seen.length > 0) this.#observe(seen, []);
    }
    if (cleared().length > 0) this.#dispatch();
  }

  /** Lets self-clearing printers go from print to print. */
  #runUntil(at: number): void {
    for (;;) {
      const due = [...this.#running].filter(([, { ejects, endedAt }]) => ejects && endedAt <= at);
      const [next] = due.sort(([, a], [, b]) => a.endedAt - b.endedAt);
      if (next === undefined) break;
      const [printer, run] = next;
      this.#farm.now = run.endedAt;
      this.#observe([], [run.print]);
      this.#end(printer, run);
      this.#dispatch();
    }
    this.#farm.now = at;
  }

  #dispatch(): void {
    this.#policy.dispatch(this.#farm);
    this.#beginPrints();
  }

  /** The leader does this every few seconds. The simulation leaves out the renewals that change nothing. */
  #observe(seen: string[], ejecting: string[]): void {
    const at = this.#farm.now;
    const observedBy = { workstation: 'node-1', uptimeMs: at - MONDAY };
    this.#farm.do({ type: 'printer.observe', seen, lost: [], ejecting, at, observedBy });
  }

  #endPrints(): void {
    for (const [printer, run] of this.#running) if (run.endedAt <= this.#farm.now) this.#end(printer, run);
  }

  #end(printer: string, { job, ms, progress, endedAt }: Run): void {
    const farm = this.#farm;
    this.#running.delete(printer);
    farm.do(reportsOf(farm.shop, printer).end(progress === 1 ? 'done' : 'failed', { progress, endedAt }));
    if (farm.shop.jobs.get(job)?.held) farm.do({ type: 'job.hold', id: job, held: false });
    this.#ledger.notePrint(job, endedAt, progress === 1 ? ms : 0);
  }

  #beginPrints(): void {
    const { shop, now } = this.#farm;
    for (const { id, print: printId } of shop.printers.values()) {
      const print = shop.prints.get(printId);
      const source = this.#lines.get(print?.fileId ?? '');
      if (!print?.job || source === undefined || this.#running.has(id)) continue;
      const run = source.line.run(source.starts++, source.line.plates.get(print.fileId ?? '') ?? 0);
      const ejects = run.progress === 1 && willEject(print);
      this.#running.set(id, { ...run, print: print.id, job: print.job, endedAt: now + run.ms, ejects });
      this.#farm.do(reportsOf(shop, id).advance('starting'));
      if (ejects) this.#farm.do(reportsOf(shop, id).advance('printing'));
    }
  }
}
