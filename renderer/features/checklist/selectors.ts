/** How far a new shop has got with its setup. Sample data does not count. */
import type { Shop } from '#shared/domain/model.ts';
import { isSample } from '../samples/sample-data.ts';

export const STEPS = ['printer', 'spool', 'print', 'computer'] as const;
export type Step = (typeof STEPS)[number];

export type SetupProgress = Readonly<{
  done: Readonly<Record<Step, boolean>>;
  /** The shop's only printer, which the first step connects instead of adding another. */
  onlyPrinter: string | null;
  hasOpenJob: boolean;
}>;

const own = <R extends Readonly<{ id: string }>>(table: ReadonlyMap<string, R>) =>
  [...table.values()].filter(({ id }) => !isSample(id));

export function setupProgress(
  shop: Pick<Shop, 'printers' | 'spools' | 'jobs'>,
  workstations: number,
): SetupProgress {
  const printers = own(shop.printers).filter(({ retired }) => !retired);
  const jobs = own(shop.jobs);
  return {
    done: {
      printer: printers.some(({ connection }) => connection !== null),
      spool: own(shop.spools).some(({ retired }) => !retired),
      print: jobs.some(({ done }) => done > 0),
      computer: workstations > 1,
    },
    onlyPrinter: printers.length === 1 ? (printers[0]?.id ?? null) : null,
    hasOpenJob: jobs.some(({ completedAt }) => completedAt === null),
  };
}
