/** Converts the snapshot records of a format 6 backup to today's. See docs/development/backups.md. */
import { randomBytes } from 'node:crypto';
import { canonical } from '#shared/domain/canonical.ts';
import { fieldsOf } from '#shared/domain/entities.ts';
import { newRecord } from '#shared/domain/fields.ts';
import {
  type ArchiveName,
  ARCHIVES,
  type Order,
  type Print,
  type Printer,
  type TableName,
  TABLES,
} from '#shared/domain/model.ts';
import type { Connection } from '#shared/domain/printers/connection-schema.ts';
import type { Secret } from '#shared/domain/secrets/schema.ts';
import { RECENT_ORDERS } from '#shared/domain/state/archive-append.ts';
import { Draft } from '#shared/domain/state/draft.ts';
import { inCompletionOrder } from '#shared/domain/state/indexes.ts';
import { fromStored, toStored } from '#shared/domain/state/stored-form.ts';
import { Tables } from '#shared/domain/state/tables.ts';
import { parseCameraAddress } from '#shared/drivers/address.ts';
import { runInSlices } from '../../../api/clients/time-slices.ts';
import { StateError } from '../../../cluster/replica/errors.ts';
import { parseLine, parseRecord } from '../../../cluster/replica/snapshots/records.ts';
import { hashOf, HashSum } from '../../../cluster/replica/state-machine/digest.ts';
import { rowItem } from '../../../cluster/replica/state-machine/row-digest.ts';
import { StateMachine } from '../../../cluster/replica/state-machine/state-machine.ts';
import { convertParts, type OldShop } from './parts.ts';

/**
 * Checks the lines against their digest, and returns the rows and archives.
 * @param machine gets the header, sessions and idempotency keys, whose form has not changed
 */
async function read(lines: AsyncIterable<string> | Iterable<string>, machine: StateMachine) {
  // It takes everything but the rows, which it would refuse, and keeps the archives compressed.
  const old = new StateMachine();
  const rows = new Map<string, unknown[]>(TABLES.map((table) => [table, []]));
  const sum = new HashSum();
  let digest = '';
  for await (const line of lines) {
    const [kind, value] = parseLine(line);
    if (rows.has(kind)) {
      rows.get(kind)?.push(fromStored(kind as TableName, value));
      sum.add(hashOf(canonical([kind, value])));
      continue;
    }
    const record = parseRecord(line);
    if (record.kind === 'state') digest = record.value.digest;
    if (!('archive' in record)) machine.restore(line);
    old.restore(line);
  }
  sum.add(Buffer.from(old.digest, 'hex').toString('binary'));
  if (sum.toString() !== digest) throw new StateError('the records do not match their digest');
  return {
    rows: (table: TableName) => rows.get(table),
    *archived(name: ArchiveName) {
      const archive = old.shop.archive[name];
      for (let position = 0; position < archive.length; position += 1) yield archive.at(position);
    },
  } as OldShop;
}

type Fields = Readonly<Record<string, unknown>>;

/** Drops the nested fields that journals and ledgers have replaced. A spool's weight becomes its opening balance. */
function withoutOldBooks(table: TableName, record: object): object {
  if (table === 'prints') {
    const { materials, reports } = record as Print;
    const spools = reports.spools.map(({ spool, usedMg }) => ({ spool, usedMg }));
    return {
      ...record,
      materials: materials.map(({ estimatedMg, ...kept }: Fields) => kept),
      reports: { spools, own: reports.own, ...(reports.cameWhileRunning && { cameWhileRunning: true }) },
    };
  }
  const { connection } = record as { connection?: Fields | null };
  if (!connection) return record;
  const { loadedAt, unorderedLoads, lastRun, ...kept } = connection;
  return { ...record, connection: { ...kept, shown: shownOf(lastRun) } };
}

/** The old key of a run was its id and its file, on two lines. */
function shownOf(key: unknown): Connection['shown'] {
  if (typeof key !== 'string') return null;
  const [, runId, file] = /^(.+)?\n([^]+)?$/.exec(key) ?? [];
  return key === '' ? 'nothing' : { file: file ?? null, runId: runId ?? null };
}

export type Conversion = Readonly<{
  /** The backup's time, in epoch ms. */
  createdAt: number;
  /** False if the key to the backup's own secrets is missing. */
  keepsSecrets: boolean;
  /** Encrypts a value that format 6 kept in the clear. */
  seal: (name: string, value: string) => Secret;
}>;

/** Moves the query of a camera's address into a secret, which it adds to `machine`. */
function hideCameraQuery(printer: Printer, machine: StateMachine, seal: Conversion['seal']): Printer {
  const camera = parseCameraAddress(printer.connection?.cameraUrl ?? '');
  if (printer.connection === null || camera?.query === undefined) return printer;
  const secret = seal(`printer.${randomBytes(12).toString('hex')}`, camera.query);
  machine.restore(rowItem('secrets', secret));
  return {
    ...printer,
    connection: { ...printer.connection, cameraUrl: camera.url, cameraQuerySecretName: secret.id },
  };
}

function* convert(
  old: OldShop,
  machine: StateMachine,
  { createdAt, keepsSecrets, seal }: Conversion,
): Generator<undefined, void> {
  const draft = new Draft(new Tables(), machine.version, createdAt);
  const converters: Partial<Record<TableName, (record: never) => object>> = {
    ...(yield* convertParts(draft, old)),
    printers: (printer: Printer) => hideCameraQuery(printer, machine, seal),
  };
  // New fields get their defaults, and removed ones are dropped.
  const converted = (table: TableName, record: object) =>
    newRecord(
      fieldsOf(table),
      withoutOldBooks(table, converters[table]?.(record as never) ?? record) as never,
    );
  // Format 6 archived no orders, and the rules would take thousands of commands to catch up.
  const orders = new Map(old.rows('orders').map((order) => [order.id, order as unknown as Order]));
  const oldOrders = new Set<object>(
    inCompletionOrder([...orders.values()])
      .slice(0, -RECENT_ORDERS)
      .flatMap((id) => orders.get(id) ?? []),
  );
  for (const table of TABLES.filter((name) => keepsSecrets || name !== 'secrets'))
    for (const row of table === 'parts' || table === 'counters' ? draft.all(table) : old.rows(table)) {
      if (!oldOrders.has(row)) machine.restore(rowItem(table, converted(table, row) as never));
      yield;
    }
  for (const archive of ARCHIVES)
    for (const record of archive === 'orders' ? oldOrders : old.archived(archive)) {
      const current = archive === 'activity' ? { ...record, converted: true } : converted(archive, record);
      machine.restore(JSON.stringify(['archived', { archive, line: canonical(toStored(archive, current)) }]));
      yield;
    }
}

/** Reads and verifies every line before it yields the first. Throws StateError, or what `lines` throws. */
export async function* convertRecords(
  lines: AsyncIterable<string> | Iterable<string>,
  conversion: Conversion,
): AsyncGenerator<string> {
  const machine = new StateMachine();
  await runInSlices(convert(await read(lines, machine), machine, conversion));
  yield* machine.freeze().records;
}
