import { z } from 'zod';
import { isSameValue } from './canonical.ts';
import type { CommandResult, Meta, Refusal } from './results.ts';
import type { Draft } from './state/draft.ts';
import { ENTITIES, type EntityTable } from './entities.ts';
import type { Entities } from './model.ts';
import { drain, type Steps } from './steps.ts';
import { Id } from './text.ts';
import type { Permission } from './access/permissions.ts';

type FieldPath = { [T in EntityTable]: `${T}.${keyof Entities[T] & string}` }[EntityTable];

export type CommandOptions = Readonly<{
  /** The permission that the sender needs. Null if only a workstation itself may send the command. */
  permission: Permission | null;
  /** One sentence for the OpenAPI document. Every command that clients can send needs one. */
  summary?: string;
  /**
   * Exceptions to the REST route that follows from the command's name. `creates`: it answers 201 with a location, as
   * every `.create` does. `idField`: the field that receives the path's ID, if not `id`.
   */
  route?: Readonly<{ creates?: true; idField?: string }>;
  /**
   * The read-only fields that this command changes. A REST client that tries to edit one is told to use this
   * command.
   */
  sets?: readonly FieldPath[];
  /**
   * False if the command scans all jobs or reads the archive, since a batch of a thousand would stall the
   * state machine.
   */
  batchable?: false;
}>;

/**
 * A command's body schema and its handler. The schema rejects malformed input before it reaches the log. The handler
 * runs on every workstation and must be deterministic; if it refuses, the draft is discarded.
 */
export type CommandDefinition<S extends z.ZodObject = z.ZodObject> = CommandOptions &
  Readonly<{ schema: S; handle: Handler<S, CommandResult>; steps?: Handler<S, Steps<CommandResult>> }>;

type Handler<S extends z.ZodObject, R> = (draft: Draft, body: z.output<S>, meta: Meta) => R;

/**
 * Defines a command. The return type keeps the exact permission, so that the compiler knows which commands a
 * submitter can send.
 */
export function command<S extends z.ZodObject, P extends Permission | null>(
  options: CommandOptions & Readonly<{ permission: P }>,
  schema: S,
  handle: CommandDefinition<S>['handle'],
): CommandDefinition<S> & Readonly<{ permission: P }> {
  return { ...options, schema, handle };
}

/** A command whose work grows with its body. Its handler yields often, so that a large one is applied in time slices. */
export function steppedCommand<S extends z.ZodObject, P extends Permission | null>(
  options: CommandOptions & Readonly<{ permission: P }>,
  schema: S,
  steps: Handler<S, Steps<CommandResult>>,
): CommandDefinition<S> & Readonly<{ permission: P }> {
  return { ...options, schema, steps, handle: (draft, body, meta) => drain(steps(draft, body, meta)) };
}

/** The body of a command that acts on one record. */
export const ById = z.object({ id: Id });

export const accept = (id: Id): CommandResult => ({ ok: true, id });
/** Distinguishes a command result from a record, for helpers that return either. */
export const isResult = (value: object): value is CommandResult => 'ok' in value;
export const NO_PARAMS = Object.freeze({});
export const refuse = (refusal: Refusal): CommandResult => ({ ok: false, refusal });

export const forbidden = (permission: Permission) => refuse({ code: 'forbidden', params: { permission } });
export const duplicateId = (table: EntityTable, id: Id) =>
  refuse({ code: 'duplicateId', params: { kind: ENTITIES[table].kind, id } });
export const notFound = (table: EntityTable, id: Id) =>
  refuse({ code: 'notFound', params: { kind: ENTITIES[table].kind, id } });
export const retired = (table: EntityTable, id: Id) =>
  refuse({ code: 'retired', params: { kind: ENTITIES[table].kind, id } });
export const notRetired = (table: EntityTable, id: Id) =>
  refuse({ code: 'notRetired', params: { kind: ENTITIES[table].kind, id } });
export const inUse = (table: EntityTable, id: Id, by: 'jobs' | 'spools') =>
  refuse({ code: 'inUse', params: { kind: ENTITIES[table].kind, id, by } });

/** Updates the given fields of an entity. Writes nothing if no value changes. */
export function edit<T extends EntityTable>(
  draft: Draft,
  table: T,
  id: Id,
  fields: Partial<Entities[T]>,
): CommandResult {
  const entity = draft.get(table, id);
  if (entity === undefined) return notFound(table, id);
  let edited: Entities[T] | null = null;
  for (const name of Object.keys(fields) as (keyof Entities[T] & string)[]) {
    const value = fields[name];
    if (value === undefined || isSameValue(entity[name], value)) continue;
    edited ??= { ...entity };
    edited[name] = value;
  }
  if (edited !== null) draft.put(table, edited);
  return accept(id);
}
