/** What happens to the records when a shop goes over to newer rules. As with a command, every workstation comes to the same. */
import { Draft } from './draft.ts';
import type { Change, State } from './model.ts';
import { promise, promisedMg } from './promises.ts';

/**
 * The records that change between two versions of the rules; `state` is not touched. Nobody did that, so no activity tells of it.
 * @param from the version that the shop went by @param to the newer one
 */
export function raise(state: State, from: number, to: number): readonly Change[] {
  return from < 7 && to >= 7 ? promisedAnew(state) : [];
}

/** The rules before version 6 could leave grams promised of a spool that their job no longer named, and missing from its demand. */
function promisedAnew(state: State): readonly Change[] {
  const draft = new Draft(state);
  for (const id of state.demands.keys()) draft.remove('demands', id);
  for (const spool of state.spools.values())
    if (spool.reservedMg !== spool.printingMg)
      draft.put('spools', { ...spool, reservedMg: spool.printingMg });
  for (const job of draft.openJobs()) promise(draft, job, promisedMg(job));
  return draft
    .changes()
    .filter(({ table, id, entity }) => reservedMg(entity) !== reservedMg(draft.original(table, id)));
}

const reservedMg = (record: object | null | undefined) =>
  record && 'reservedMg' in record ? record.reservedMg : null;
