import { ENTITIES, type Entities, type EntityTable } from '../entities.ts';
import { type FieldMap, newRecord, type NewRecord } from '../fields.ts';
import { withMaterials } from '../jobs/materials.ts';
import type { Job } from '../jobs/schema.ts';
import type { Print, PrintMaterial } from '../prints/schema.ts';

type Given<T extends EntityTable> = Omit<NewRecord<(typeof ENTITIES)[T]['fields']>, 'rank'> &
  Partial<Entities[T]>;

/** Builds a record for a test. A job's counters default to match its status, and its rank to its creation time. */
export function makeRecord<T extends EntityTable>(table: T, given: Given<T>): Entities[T] {
  const {
    id,
    status,
    createdAt = 0,
    weightMg = 0,
    material = null,
    colour = null,
    spool = null,
  } = given as Partial<Job>;
  const defaults: object = {
    done: status === 'Done' ? 1 : 0,
    running: status === 'Running' ? 1 : 0,
    rank: createdAt,
    ...(table === 'prints' && { materials: [onlyMaterial(given as Partial<Print>)] }),
    ...(table === 'jobs' && withMaterials([{ weightMg, material, colour, colourRequired: true, spool }])),
  };
  return newRecord<FieldMap>(ENTITIES[table].fields, {
    name: id ?? '',
    ...defaults,
    ...(given as object),
  }) as Entities[T];
}

function onlyMaterial({
  spool = '',
  plannedMg = 0,
  usedMg = 0,
  earlier = [],
}: Partial<Print>): PrintMaterial {
  return { tool: 0, spool, slot: 1, weightMg: plannedMg + usedMg, plannedMg, usedMg, earlier, next: [] };
}
