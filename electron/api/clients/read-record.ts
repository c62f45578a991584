import type { z } from 'zod';
import type { Requests, Results } from '#shared/contract/protocol.ts';
import type { Workstation } from '../workstation-interface.ts';

type ReadParams = z.output<(typeof Requests)['read']>;

/**
 * Reads one record, or null if the id is unknown. Rejects with Unavailable if a linearizable read is not
 * possible.
 */
export async function readRecord(
  workstation: Pick<Workstation, 'shop' | 'barrier' | 'appliedIndex'>,
  { table, id, consistency }: ReadParams,
): Promise<Results['read']> {
  if (consistency === 'linearizable') await workstation.barrier();
  const { shop, appliedIndex } = workstation;
  const record =
    shop[table].get(id) ?? (table === 'prints' || table === 'jobs' ? shop.archive[table].get(id) : undefined);
  return { index: appliedIndex, record: record ?? null };
}
