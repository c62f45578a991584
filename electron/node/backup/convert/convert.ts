/** Converts a format 1 backup's records to today's snapshot records. Pure. See docs/development/backups.md. */
import { z } from 'zod';
import { errorDetail } from '#shared/contract/system-errors.ts';
import type { FileMetadata } from '#shared/domain/files/schema.ts';
import type { ArchiveName, Entities } from '#shared/domain/model.ts';
import { canonical } from '#shared/domain/canonical.ts';
import { toStored } from '#shared/domain/state/stored-form.ts';
import type { Id } from '#shared/domain/text.ts';
import { BackupError } from '../../../api/backups-interface.ts';
import { rowItem } from '../../../cluster/replica/state-machine/row-digest.ts';
import { StateMachine } from '../../../cluster/replica/state-machine/state-machine.ts';
import { about, type OldRecords, type OldTable } from './old-records.ts';
import { convertPrint } from './prints.ts';
import {
  convertActivity,
  convertChannel,
  convertFile,
  convertFilament,
  convertJob,
  convertOutboxEntry,
  convertPrinter,
  convertSettings,
  convertSpool,
  lastWeighings,
} from './rows.ts';
import { checked, Fields, upgraded } from './shapes.ts';

export type ConvertOptions = Readonly<{
  /** The backup's time, in epoch ms. */
  createdAt: number;
  /** By id, what today's parser finds in the library's files. One that is left out keeps its metadata. */
  files: ReadonlyMap<Id, FileMetadata>;
}>;

/** Yields after each record, so that the caller can keep the event loop running. */
type Steps<T> = Generator<undefined, T>;

/** Tables that need only the defaults of their added fields. */
const SIMPLE_TABLES = [
  'tasks',
  'counters',
  'vendors',
  'users',
  'tokens',
  'credentials',
  'secrets',
  'alerts',
] as const;

/**
 * Returns the lines that `StateMachine.restore` takes.
 * @throws BackupError that names the first record that cannot be converted
 */
export function* convertRecords(
  old: OldRecords,
  { createdAt, files }: ConvertOptions,
): Steps<Iterable<string>> {
  const machine = new StateMachine();
  about('state', () => machine.restore(JSON.stringify(['state', convertHeader(old.header)])));
  for (const key of old.keys) about(`key ${key.key}`, () => restoreKey(machine, key));

  const table = <T extends OldTable>(name: T, convert: (row: unknown) => Entities[T]) =>
    convertEach(name, old.rows[name], convert, (row) => machine.restore(rowItem(name, checked(name, row))));
  const archive = <T extends object>(name: ArchiveName, convert: (row: unknown, position: number) => T) =>
    convertEach(name, parseEach(name, old.archives[name]), convert, (record) => {
      const line = canonical(toStored(name, name === 'activity' ? record : checked(name, record)));
      machine.restore(JSON.stringify(['archived', { archive: name, line }]));
    });

  const weighings = lastWeighings(yield* archive('activity', convertActivity));
  for (const name of SIMPLE_TABLES) yield* table(name, (row) => upgraded(name, row));
  yield* table('settings', convertSettings);
  yield* table('filaments', convertFilament);
  yield* table('spools', (row) => convertSpool(row, weighings));
  yield* table('printers', (row) => convertPrinter(row, createdAt));
  yield* table('files', (row) => convertFile(row, files));
  yield* table('channels', convertChannel);
  const jobs = byId([...(yield* archive('jobs', convertJob)), ...(yield* table('jobs', convertJob))]);
  const { settings, filaments, spools, printers, tokens } = machine.shop;
  const book = (row: unknown) => convertPrint(row, { settings, filaments, spools, printers, tokens, jobs });
  const prints = byId([...(yield* archive('prints', book)), ...(yield* table('prints', book))]);
  yield* table('outbox', (row) => convertOutboxEntry(row, prints));

  // Checked last, because an invalid record is the more useful reason.
  if (!old.isIntact) throw new BackupError(errorDetail('backupDamaged'));
  return machine.freeze().records;
}

const byId = <T extends Readonly<{ id: Id }>>(records: readonly T[]) =>
  new Map(records.map((one) => [one.id, one]));

function* parseEach(name: ArchiveName, lines: readonly string[]): Iterable<unknown> {
  for (const [position, line] of lines.entries())
    yield about<unknown>(`${name} #${position + 1}`, () => JSON.parse(line));
}

const Identified = z.object({ id: z.string() });

function* convertEach<T>(
  name: string,
  rows: Iterable<unknown>,
  convert: (row: unknown, position: number) => T,
  store: (record: T) => void,
): Steps<T[]> {
  const records: T[] = [];
  for (const row of rows) {
    about(`${name} ${Identified.safeParse(row).data?.id ?? `#${records.length + 1}`}`, () => {
      const record = convert(row, records.length);
      store(record);
      records.push(record);
    });
    yield;
  }
  return records;
}

const OldHeader = z.looseObject({
  bootstrap: z.looseObject({ members: z.array(Fields) }),
  roster: z.looseObject({ tombstones: z.array(Fields) }),
});

function convertHeader(old: unknown) {
  const { bootstrap, roster, ...header } = OldHeader.parse(old);
  const members = bootstrap.members.map(({ link, ...member }) => ({ ...member, peerAddress: link }));
  const tombstones = roster.tombstones.map(({ why, ...tombstone }) => ({ ...tombstone, reason: why }));
  return { ...header, bootstrap: { ...bootstrap, members }, roster: { ...roster, tombstones } };
}

const OldAnswer = z.object({
  ok: z.boolean(),
  id: z.string().optional(),
  ids: z.array(z.string()).optional(),
  filed: z.unknown().optional(),
});

/** A retry must not run a command twice. Refusals are left out: their codes have changed, and they changed nothing. */
function restoreKey(machine: StateMachine, key: OldRecords['keys'][number]): void {
  const { filed: activityRange, ...answer } = OldAnswer.parse(key.answer);
  if (answer.ok) machine.restore(JSON.stringify(['key', { ...key, answer: { ...answer, activityRange } }]));
}
