import { type ENTITIES, type Entities, type EntityTable, viewFieldsOf } from '../entities.ts';
import { newRecord, type NewRecord } from '../fields.ts';
import { withMaterials } from '../jobs/materials.ts';
import type { JobView, jobViewFields } from '../jobs/schema.ts';
import { viewJob, withFigures } from '../jobs/figures.ts';
import type { Shop } from '../model.ts';
import type { Print, PrintMaterial } from '../prints/schema.ts';

type Fields<T extends EntityTable> = T extends 'jobs' ? typeof jobViewFields : (typeof ENTITIES)[T]['fields'];
type Made<T extends EntityTable> = T extends 'jobs' ? JobView : Entities[T];
type Given<T extends EntityTable> = Omit<NewRecord<Fields<T>>, 'rank'> & Partial<Made<T>>;

const NO_LIBRARY = { parts: new Map(), files: new Map() };

/**
 * Builds a record for a test. A job is built as `viewJob` returns it, with typed figures. Its counters default to match its
 * status, and its rank to its creation time.
 */
export function makeRecord<T extends EntityTable>(table: T, given: Given<T>): Made<T> {
  const {
    id,
    file,
    status,
    createdAt = 0,
    weightMg = 0,
    material = null,
    colour = null,
    spool = null,
  } = given as Partial<JobView>;
  const defaults: object = {
    done: status === 'Done' ? 1 : 0,
    running: status === 'Running' ? 1 : 0,
    rank: createdAt,
    ...(table === 'prints' && { materials: [onlyMaterial(given)] }),
    ...(table === 'jobs' && withMaterials([{ weightMg, material, colour, colourRequired: true, spool }])),
  };
  const record = newRecord(viewFieldsOf(table), {
    name: file ?? id ?? '',
    ...defaults,
    ...(given as object),
  });
  return (table === 'jobs' ? withFigures(NO_LIBRARY, record as JobView) : record) as Made<T>;
}

/** A shop's live jobs, as the API shows them. */
export const jobViews = (shop: Shop) => [...shop.jobs.values()].map((job) => viewJob(shop, job));

function onlyMaterial({
  spool = '',
  plannedMg = 0,
  usedMg = 0,
  earlier = [],
}: Partial<Print>): PrintMaterial {
  return { tool: 0, spool, slot: 1, weightMg: plannedMg + usedMg, plannedMg, usedMg, earlier, next: [] };
}
