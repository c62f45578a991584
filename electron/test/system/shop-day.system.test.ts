/**
 * Simulates a day against real workstations: two operators, eight printers, forty jobs, three mid-print spool
 * changes, one failed print and one crashed workstation. Tracks actual filament use separately and weighs
 * every spool at the end.
 */
import { expect, it, onTestFinished } from 'vitest';
import type { SingleInput } from '#shared/domain/commands.ts';
import type { JobView, Print, Printer, Spool } from '#shared/domain/model.ts';
import { Random } from '../../cluster/raft/testing/random.ts';
import { type ShopProcesses, startShop } from '../support/shop-processes.ts';
import { fetchAsOwner } from '../support/owner.ts';

const G = 1_000;
const REEL = 250 * G;
const PRINTERS = 8;
const SPOOLS = 12;
const JOBS = 40;
const OPERATORS = ['Ada', 'Ben'] as const;

/** Sends commands sequentially and fails over to the next workstation. */
class Operator {
  readonly name: string;
  readonly #shop: ShopProcesses;
  #node: number;
  #sequence = 0;

  constructor(name: string, shop: ShopProcesses, at: number) {
    this.name = name;
    this.#shop = shop;
    this.#node = at;
  }

  /** Retries with the same idempotency key until a workstation responds. */
  async execute(command: SingleInput): Promise<{ status: number; body: Record<string, unknown> }> {
    const key = `${this.name}-${++this.#sequence}-of-the-day`;
    for (let tries = 0; tries < 200; tries++) {
      try {
        const response = await fetchAsOwner(`${this.#shop.url(this.#node)}/api/v2/commands`, {
          method: 'POST',
          headers: { 'content-type': 'application/json', 'idempotency-key': key, operator: this.name },
          body: JSON.stringify(command),
          signal: AbortSignal.timeout(10_000),
        });
        if (response.status < 500)
          return { status: response.status, body: (await response.json()) as Record<string, unknown> };
      } catch {
        // Try the next workstation.
      }
      this.#node = (this.#node % 3) + 1;
    }
    throw new Error(`${this.name} could not reach any workstation`);
  }

  async executeOk(command: SingleInput): Promise<string> {
    const { status, body } = await this.execute(command);
    expect([command.type, status, body['detail'] ?? '']).toEqual([
      command.type,
      expect.toSatisfy((s: number) => s < 300),
      '',
    ]);
    return String(body['id']);
  }

  async list<T>(kind: string): Promise<T[]> {
    const all: T[] = [];
    for (let cursor = ''; ;) {
      const path = `/api/v2/${kind}?limit=500${cursor === '' ? '' : `&cursor=${encodeURIComponent(cursor)}`}`;
      const page = await this.#get<{ items: T[]; next: string | null }>(path);
      all.push(...page.items);
      if (page.next === null) return all;
      cursor = page.next;
    }
  }

  async #get<T>(path: string): Promise<T> {
    for (let tries = 0; tries < 200; tries++) {
      try {
        const response = await fetchAsOwner(this.#shop.url(this.#node) + path, {
          signal: AbortSignal.timeout(10_000),
        });
        if (response.ok) return (await response.json()) as T;
      } catch {
        // Try the next workstation.
      }
      this.#node = (this.#node % 3) + 1;
    }
    throw new Error(`${this.name} could not reach any workstation`);
  }
}

it('recorded spool weights match the scale after a full day', async () => {
  const shop = await startShop();
  onTestFinished(() => shop.stopAll());
  const random = new Random(7);
  const [ada, ben] = OPERATORS.map((name, n) => new Operator(name, shop, n + 1)) as [Operator, Operator];
  /** Actual filament on each spool, independent of the records. */
  const real = new Map<string, number>();
  const colours = ['Black', 'White', 'Orange'];

  for (let n = 1; n <= PRINTERS; n++)
    await ada.executeOk({
      type: 'printer.create',
      id: `P${n}`,
      maker: 'Prusa',
      model: 'MK4S',
      nozzlesUm: [400],
    });
  for (let n = 1; n <= SPOOLS; n++) {
    const product = { material: 'PETG', colour: colours[n % 3] ?? '', emptyReelMg: REEL };
    const totalMg = 1_000 * G;
    await ben.executeOk({
      type: 'spool.create',
      id: `S${n}`,
      filament: { product },
      totalMg,
      remainingMg: totalMg,
    });
    // Real spools vary around their nominal weight.
    real.set(`S${n}`, totalMg + random.between(-15, 15) * G);
  }
  const orders = Array.from({ length: JOBS }, (_, n): SingleInput => ({
    type: 'job.create',
    id: `J${n + 1}`,
    file: `part-${n + 1}.gcode`,
    weightMg: random.between(40, 160) * G,
    material: 'PETG',
    colour: colours[n % 3] ?? null,
    estimateSeconds: 3_600,
  }));
  await Promise.all(
    OPERATORS.map(async (_, n) => {
      for (const order of orders.filter((_one, at) => at % 2 === n)) await [ada, ben][n]?.executeOk(order);
    }),
  );

  let changes = 0;
  let failures = 0;
  let started = 0;
  let refused = 0;
  /** One operator's round: ends running prints and starts queued jobs. */
  const round = async (me: Operator, mine: (printer: Printer) => boolean): Promise<boolean> => {
    const jobs = new Map<string | null, JobView>(
      (await me.list<JobView>('jobs')).map((job) => [job.id, job]),
    );
    const spools = await me.list<Spool>('spools');
    const prints = new Map((await me.list<Print>('prints')).map((print) => [print.id, print]));
    for (const printer of (await me.list<Printer>('printers')).filter(mine)) {
      const print = printer.print === null ? undefined : prints.get(printer.print);
      if (print !== undefined) {
        await endPrint(me, print, jobs.get(print.job), spools);
        continue;
      }
      const next = [...jobs.values()].find(({ status }) => status === 'Queued');
      if (next === undefined) continue;
      const filament = (at: Spool) => colours[Number(at.id.slice(1)) % 3] === next.colour;
      const from =
        spools.find((at) => filament(at) && at.printer === printer.id) ??
        spools.find((at) => filament(at) && at.printer === null);
      if (from === undefined) continue;
      const response = await me.execute({
        type: 'job.start',
        id: next.id,
        printer: printer.id,
        spool: from.id,
        cleared: true,
      });
      if (response.status < 300) started += 1;
      else refused += 1;
      jobs.delete(next.id);
    }
    return [...jobs.values()].some(({ completedAt }) => completedAt === null);
  };
  const endPrint = async (
    me: Operator,
    print: Print,
    job: JobView | undefined,
    spools: readonly Spool[],
  ): Promise<void> => {
    if (job === undefined) throw new Error('a print without its job');
    // Actual use varies around the slicer's estimate.
    const actualMg = Math.round(job.weightMg * (0.95 + random.between(0, 100) / 1_000));
    const consume = (spool: string, mg: number) => real.set(spool, (real.get(spool) ?? 0) - mg);
    if (changes < 3 && started > 6 + changes * 8) {
      // Increment before awaiting, since the other operator runs concurrently.
      changes += 1;
      const others = spools.filter(
        ({ id, printer }) =>
          id !== print.spool &&
          printer === null &&
          Number(id.slice(1)) % 3 === Number(print.spool.slice(1)) % 3,
      );
      for (const other of others) {
        const { status } = await me.execute({
          type: 'job.changeSpool',
          id: job.id,
          print: print.id,
          spool: other.id,
          usedMg: Math.round(job.weightMg / 3),
        });
        // The other operator has taken this spool.
        if (status >= 300) continue;
        consume(print.spool, Math.round(actualMg / 3));
        consume(other.id, actualMg - Math.round(actualMg / 3));
        await me.executeOk({ type: 'job.finish', id: job.id, print: print.id });
        return;
      }
      changes -= 1;
    }
    if (failures === 0 && started > 12) {
      failures += 1;
      consume(print.spool, Math.round(actualMg * 0.4));
      await me.executeOk({
        type: 'job.fail',
        id: job.id,
        print: print.id,
        usedMg: Math.round(job.weightMg * 0.4),
      });
      return;
    }
    consume(print.spool, actualMg);
    await me.executeOk({ type: 'job.finish', id: job.id, print: print.id });
  };

  let rounds = 0;
  for (let open = true; open && rounds < 60; rounds++) {
    // Kill the leader for the rest of the day.
    if (rounds === 4) await shop.kill((await shop.leader()) ?? 1);
    const half = (n: number) => (printer: Printer) => Number(printer.id.slice(1)) % 2 === n;
    const both = await Promise.all([round(ada, half(0)), round(ben, half(1))]);
    open = both.some((left) => left);
  }

  const jobs = await ada.list<JobView>('jobs');
  expect(jobs.filter(({ status }) => status === 'Done')).toHaveLength(JOBS);
  expect([changes, failures]).toEqual([3, 1]);
  const before = await ada.list<Spool>('spools');
  const drift = before.map((spool) => Math.abs(spool.remainingMg - (real.get(spool.id) ?? 0)));
  for (const { reservedMg, printingMg } of before) expect([reservedMg, printingMg]).toEqual([0, 0]);
  for (const [id, mg] of real)
    await ben.executeOk({ type: 'spool.weigh', id, grossMg: REEL + mg, note: 'in the evening' });
  for (const spool of await ada.list<Spool>('spools'))
    expect([spool.id, spool.remainingMg]).toEqual([spool.id, real.get(spool.id)]);

  const booked = (await ada.list<Print>('prints')).reduce((sum, { usedMg }) => sum + usedMg, 0);
  const activity = await ben.list<{ operator: string; action: string }>('activity');
  const by = (name: string) => activity.filter(({ operator }) => operator === name).length;
  expect(by('Ada') + by('Ben')).toBe(activity.length);
  expect(activity.filter(({ action }) => action === 'job.start')).toHaveLength(JOBS + failures);
  process.stdout.write(
    `A day: ${rounds} rounds, ${started} starts, ${refused} refused since the other was first, ${(booked / G).toFixed(0)} g booked; before the scale the records were off by ${(Math.max(...drift) / G).toFixed(1)} g at most, after it by 0; ${by('Ada')} activities of Ada, ${by('Ben')} of Ben.\n`,
  );
});
