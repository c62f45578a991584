/** A process of its own that loads a workstation over its console: forked by `load.ts`, told what to do over IPC. */
import { setTimeout as pause } from 'node:timers/promises';
import { ConsoleLine, NotDone } from './console-line.ts';
import { nth, SPOOLS, spoolId } from './operations.ts';
import { type Done, type Order, Orders, sharedClock } from './orders.ts';
import { RestLine } from './rest-line.ts';

/** As etcd's clients share theirs. */
const CONNECTIONS = 8;
/** Commands of one import. */
const BATCH = 200;
/** Who was refused asks again. */
const AGAIN_MS = 2;

process.on('message', (message) => {
  const order = Orders.parse(message);
  carryOut(order).then(
    (done) => process.send?.({ ...NOTHING, ...done, at: sharedClock() }),
    (cause: unknown) => {
      process.stderr.write(`${String(cause)}\n`);
      process.exit(1);
    },
  );
});
process.on('disconnect', () => process.exit(0));

type Line = Pick<ConsoleLine, 'ask' | 'close'>;
type Counted = Omit<Done, 'at'>;
const NOTHING: Counted = { latencies: new Float64Array(), seconds: 0, refused: 0, unanswered: 0 };

function carryOut(order: Order): Promise<Partial<Counted>> {
  switch (order.kind) {
    case 'lay':
      return lay(order);
    case 'first':
      return first(order);
    case 'list':
      return list(order);
    case 'load':
      return load(order);
  }
}

/** Adds what the operations refer to. */
async function lay({ url, spools = SPOOLS }: Extract<Order, { kind: 'lay' }>): Promise<Partial<Counted>> {
  const line = await ConsoleLine.open(url);
  const product = { maker: 'Prusament', material: 'PLA', colour: 'Galaxy Black' };
  for (let from = 0; from < spools; from += BATCH) {
    const commands = Array.from({ length: BATCH }, (_, n) => ({
      type: 'spool.create',
      id: spoolId(from + n, spools),
      filament: { product },
      totalMg: 1_000_000,
      remainingMg: 1_000_000,
    }));
    await untilDone(line, { key: `lay-${from}-of-${spools}`, command: { type: 'batch', commands } });
  }
  line.close();
  return {};
}

/** Asks again under the same key, as consoles do. */
async function untilDone(line: ConsoleLine, change: unknown): Promise<void> {
  const isDone = () =>
    line.ask('execute', change).then(
      () => true,
      (cause: unknown) => {
        if (cause instanceof NotDone) return false;
        throw cause;
      },
    );
  while (!(await isDone())) await pause(AGAIN_MS);
}

async function first({ url, run }: Extract<Order, { kind: 'first' }>): Promise<Partial<Counted>> {
  const line = await ConsoleLine.open(url);
  for (let n = 0; ; n++) {
    const command = { type: 'printer.create', id: `${run}-${n}`, maker: 'Prusa', model: 'MK4S' };
    const done = await line.ask('execute', { key: `first-${run}-${n}`, command }).then(
      () => true,
      () => false,
    );
    if (done) break;
    await pause(AGAIN_MS);
  }
  line.close();
  return {};
}

/** Lists that were given up count as `unanswered`. */
async function list({
  url,
  clients,
  patienceMs,
  warmUpMs,
  ms,
}: Extract<Order, { kind: 'list' }>): Promise<Counted> {
  const latencies: number[] = [];
  let [refused, unanswered] = [0, 0];
  const begin = performance.now() + warmUpMs;
  const end = begin + ms;
  const client = async (_: unknown, nth: number) => {
    // Programs do not give up in step.
    await pause((nth * patienceMs) / clients);
    for (let now = performance.now(); now < end; now = performance.now()) {
      try {
        const answer = await fetch(`${url}/api/v1/filaments`, { signal: AbortSignal.timeout(patienceMs) });
        await answer.arrayBuffer();
        if (!answer.ok) refused += 1;
        else if (now >= begin) latencies.push(performance.now() - now);
      } catch {
        unanswered += 1;
      }
    }
  };
  await Promise.all(Array.from({ length: clients }, client));
  return { latencies: Float64Array.from(latencies), seconds: ms / 1_000, refused, unanswered };
}

/** By a rule of the shop: it is in the log, but has changed nothing, and cost less than a change. */
const isRefusal = (answer: unknown) =>
  typeof answer === 'object' && answer !== null && 'ok' in answer && answer.ok === false;

/** Runs on from one load to the next: asked for again, the same changes would change nothing. */
let next = 0;

/** Closed loops: no client asks again before it has its answer. */
async function load({
  url,
  clients,
  operation,
  run,
  warmUpMs,
  ms,
  atMost = Infinity,
  everyMs,
  retryAfterMs,
}: Extract<Order, { kind: 'load' }>): Promise<Counted> {
  const lines: readonly Line[] =
    operation === 'rest'
      ? [new RestLine(url)]
      : await Promise.all(
          Array.from({ length: Math.min(clients, CONNECTIONS) }, () => ConsoleLine.open(url)),
        );
  const latencies: number[] = [];
  let [refused, unanswered] = [0, 0];
  const begin = performance.now() + warmUpMs;
  const end = begin + ms;
  const last = next + atMost;
  const client = async (line: Line) => {
    for (let now = performance.now(); now < end && next < last;) {
      const asked = nth(operation, next++, run);
      const fate = await line.ask(asked.request, asked.params).then(
        (answer) => (isRefusal(answer) ? 'refused' : 'done'),
        (cause: unknown) => (cause instanceof NotDone && cause.isCertain ? 'refused' : 'unanswered'),
      );
      const answered = performance.now();
      if (fate === 'refused') refused += 1;
      else if (fate === 'unanswered') unanswered += 1;
      else if (now >= begin) latencies.push(answered - now);
      const rest =
        fate === 'refused' && retryAfterMs !== undefined ? retryAfterMs : now + (everyMs ?? 0) - answered;
      if (rest > 0) await pause(rest);
      now = rest > 0 ? performance.now() : answered;
    }
  };
  const share = Math.ceil(clients / lines.length);
  const spread = lines.flatMap((line) => Array.from({ length: share }, () => line));
  await Promise.all(spread.slice(0, clients).map(client));
  const seconds = (performance.now() - begin) / 1_000;
  for (const line of lines) line.close();
  return { latencies: Float64Array.from(latencies), seconds, refused, unanswered };
}
