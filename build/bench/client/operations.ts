/** What the clients of the benchmark ask a workstation for. Every write is one that people make. */
import type { Params } from '../../../shared/contract/protocol.ts';
import type { CommandInput } from '../../../shared/domain/commands.ts';

/** Spools that are written to and read; etcd's clients have as many keys. */
export const SPOOLS = 10_000;

/** `rest`: a write that does not go over the console's WebSocket. `batch`: `BATCHED` notes in one. */
export const OPERATIONS = ['write', 'rest', 'batch', 'read', 'local', 'mixed'] as const;
export type Operation = (typeof OPERATIONS)[number];

export const BATCHED = 200;

/** Of ten mixed operations. */
const MIXED_READS = 9;

/** As long as the values of etcd's clients. */
const NOTE = 'A note of two hundred characters, as somebody who changed a nozzle leaves it. '
  .repeat(3)
  .slice(0, 190);

export const spoolId = (n: number, spools = SPOOLS): string => `S-${n % spools}`;

export type Asked =
  | Readonly<{ request: 'execute'; params: Params<'execute'> }>
  | Readonly<{ request: 'read'; params: Params<'read'> }>;

/** The `n`-th operation of all clients together. @param run unlike every other run's, for the keys */
export function nth(operation: Operation, n: number, run: string): Asked {
  const execute = (command: CommandInput): Asked => ({
    request: 'execute',
    params: { key: `bench-${run}-${n}`, operator: 'Ada', command },
  });
  if (operation === 'write' || operation === 'rest') return execute(change(n));
  if (operation === 'batch') return execute(batch(n, run));
  if (operation === 'mixed' && n % 10 >= MIXED_READS) return execute(change(Math.floor(n / 10)));
  const consistency = operation === 'local' ? 'local' : 'linearizable';
  return { request: 'read', params: { table: 'spools', id: spoolId(n), consistency } };
}

/** In turns: a spool on the scale, and a note on one. */
function change(n: number): CommandInput {
  if (n % 2 === 0) return { type: 'spool.weigh', id: spoolId(n), remainingMg: 1_000 + (n % 900_000) };
  return { type: 'spool.edit', id: spoolId(n), note: `${String(n).padStart(10, '0')}${NOTE}` };
}

/** The notes name the run, so that they change something also where others write the same spools. */
function batch(n: number, run: string): CommandInput {
  const commands = Array.from(
    { length: BATCHED },
    (_, nth) =>
      ({ type: 'spool.edit', id: spoolId(n * BATCHED + nth), note: `${run} ${n} ${NOTE}` }) as const,
  );
  return { type: 'batch', commands };
}
