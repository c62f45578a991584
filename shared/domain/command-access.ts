/**
 * Checks that the sender has a command's permission and, for a submitter, that the records it concerns are
 * theirs.
 */
import type { z } from 'zod';
import { submitterMay } from './access/ownership.ts';
import { ALL_COMMANDS } from './commands.ts';
import {
  type AccessTables,
  can,
  type Permission,
  type Principal,
  scopeOf,
  type SubmitterPermission,
} from './access/permissions.ts';
import { ENTITIES, type EntityTable } from './entities.ts';
import { refuse } from './handler.ts';
import { getPart, isChanged } from './parts/plates.ts';
import type { CommandResult } from './results.ts';
import type { Draft } from './state/draft.ts';
import type { Id, OptionalId } from './text.ts';

type AnyCommandType = keyof typeof ALL_COMMANDS;

/**
 * The commands that the routes of `/api/v1` send. Any other command is denied to them, whatever its
 * permission.
 */
const V1_COMMANDS: ReadonlySet<AnyCommandType> = new Set([
  'printer.create',
  'spool.create',
  'job.create',
  'job.start',
  'job.finish',
  'job.cancel',
] as const);

/** An integration's token is confined to what its API sends, although its permissions cover more. */
function isOutOfScope(shop: AccessTables, principal: Principal, type: AnyCommandType): boolean {
  const scope = scopeOf(shop, principal);
  if (scope === 'slicer') return !['file.add', 'job.create', 'order.fill'].includes(type);
  return scope === 'spoolman' && !type.startsWith('spoolman.');
}

/**
 * Returns the permission that `principal` lacks for a type of command, or null. The command's handler may require more,
 * depending on the record: for example, `prints.control` for a job that is printing.
 */
export function missingPermission(
  shop: AccessTables,
  principal: Principal,
  type: AnyCommandType,
): Permission | null {
  const { permission } = ALL_COMMANDS[type];
  // Only workstations send these, and they do so without a principal.
  if (permission === null) return 'workstations.manage';
  if (isOutOfScope(shop, principal, type)) return permission;
  const needed = principal.kind === 'v1' && V1_COMMANDS.has(type) ? 'shop.view' : permission;
  return can(shop, principal, needed) ? null : permission;
}

type Definitions = typeof ALL_COMMANDS;
type SubmitterCommand = {
  [T in AnyCommandType]: Definitions[T]['permission'] & SubmitterPermission extends never ? never : T;
}[AnyCommandType];

/** The existing records that a command names, by table. */
type Named = Readonly<Partial<Record<EntityTable, readonly OptionalId[]>>>;

const inJob = (
  job: z.output<Definitions['job.edit']['schema']> | z.output<Definitions['job.create']['schema']>,
): Named => ({
  parts: [job.part],
  files: [job.fileId],
  printers: [job.printer],
  spools: [job.spool, ...(job.materials ?? []).map(({ spool }) => spool)],
});

/**
 * The records that each command names. The type requires an entry for every command that a submitter can
 * send.
 */
const NAMED: { readonly [T in SubmitterCommand]: (body: z.output<Definitions[T]['schema']>) => Named } = {
  'file.add': () => ({}),
  'file.attach': () => ({}),
  'job.create': inJob,
  'job.edit': (job) => ({ jobs: [job.id], ...inJob(job) }),
  'job.repeat': ({ job }) => ({ jobs: [job] }),
  'job.cancel': ({ id }) => ({ jobs: [id] }),
  'order.create': ({ lines }) => ({
    parts: lines.map(({ part }) => part),
    files: lines.map(({ fileId }) => fileId),
    products: lines.map(({ sku }) => sku),
  }),
  'order.fill': ({ id, fileId }) => ({ orders: [id], files: [fileId] }),
  'order.cancel': ({ id }) => ({ orders: [id] }),
  'part.create': ({ plates = [] }) => ({ files: plates.map(({ fileId }) => fileId) }),
  'part.edit': ({ id }) => ({ parts: [id] }),
  'part.setPlate': ({ id, fileId, replaces }) => ({ parts: [id], files: [fileId, replaces?.fileId] }),
  'part.merge': ({ id, parts }) => ({ parts: [id, ...parts] }),
  'part.revise': ({ id, model, plates }) => ({
    parts: [id],
    files: [model, ...plates.map(({ fileId }) => fileId)],
  }),
  'part.slice': ({ id }) => ({ parts: [id] }),
  // This command's handler checks that the person is the sender.
  'user.setCredentials': () => ({}),
};

const notYours = (table: EntityTable, id: Id) =>
  refuse({ code: 'notYours', params: { kind: ENTITIES[table].kind, id } });

function lookUp(draft: Draft, table: EntityTable, id: Id) {
  if (table === 'parts') return getPart(draft, id);
  return table === 'jobs' ? draft.getLiveOrArchived(table, id) : draft.get(table, id);
}

/**
 * Refuses a submitter whose command names a record that they may not read. Call this before the handler,
 * whose own refusals would reveal facts about the record.
 */
export function checkNamed(draft: Draft, type: AnyCommandType, body: object): CommandResult | null {
  const { submitter } = draft;
  if (submitter === null) return null;
  // The casts are safe: the permission has been checked, and the body belongs to the type.
  const named = NAMED[type as SubmitterCommand](body as never);
  for (const table of Object.keys(named) as EntityTable[])
    for (const id of named[table] ?? [])
      if (id && !submitterMay(draft, submitter, 'read', table, lookUp(draft, table, id)))
        return notYours(table, id);
  return null;
}

/**
 * Refuses a submitter whose command has changed a job, order or part that they may not change. Call this
 * after the handler.
 */
export function checkChanged(draft: Draft): CommandResult | null {
  const { submitter } = draft;
  if (submitter === null) return null;
  for (const { table, id, before } of draft.touched()) {
    if (before === undefined) continue;
    if ((table === 'jobs' || table === 'orders') && !submitterMay(draft, submitter, 'change', table, before))
      return notYours(table, id);
    if (table !== 'parts' || !isChanged(before, draft.get(table, id))) continue;
    const { name } = before;
    if (!submitterMay(draft, submitter, 'change', table, before))
      return refuse({ code: 'partShared', params: { name } });
  }
  return null;
}

/**
 * Whether a command gives a new record an id of the sender's choice. A submitter may not do that, since they
 * could then learn which ids are taken.
 */
export const choosesId = (command: Readonly<{ type: AnyCommandType }>): boolean =>
  'id' in command &&
  command.id !== undefined &&
  (command.type.endsWith('.create') || ALL_COMMANDS[command.type].route?.creates === true);
