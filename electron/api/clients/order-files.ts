/** Measures the files of old orders, from a read snapshot and in time slices. */
import { measureOrderFiles, type OrderFiles } from '#shared/domain/orders/old-files.ts';
import { Draft } from '#shared/domain/state/draft.ts';
import type { Workstation } from '../workstation-interface.ts';
import { runInSlices } from './time-slices.ts';

/** @param signal aborts the work and rejects the promise */
export async function readOrderFiles(
  { shop }: Pick<Workstation, 'shop'>,
  before: number,
  signal: AbortSignal,
): Promise<OrderFiles> {
  const snapshot = shop.readSnapshot();
  try {
    return await runInSlices(measureOrderFiles(new Draft(snapshot), before), signal);
  } finally {
    snapshot.end();
  }
}
