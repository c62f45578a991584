/** What a printer can start as soon as a person has answered for its failed print and cleared its plate. */
import { useMemo } from 'react';
import type { Print, Shop } from '#shared/domain/model.ts';
import { NEEDS_CLEARING } from '#shared/domain/machines/schema.ts';
import { useQueueShop } from '../jobs/queue-store.ts';
import { directStart, type Start } from './direct-start.ts';

type Answer = Readonly<{ print: string; releases: boolean }>;

/** The records as they will be after the answer, in just the fields that decide whether the job can start again. */
function afterAnswer<S extends Shop>(shop: S, { print: id, releases }: Answer): S {
  const print = shop.prints.get(id);
  const printer = shop.printers.get(print?.printer);
  const job = shop.jobs.get(print?.job);
  if (!print || !printer) return shop;
  const endsPrint = printer.print === id;
  const printers = new Map(shop.printers).set(printer.id, {
    ...printer,
    ...(endsPrint && { print: null, state: NEEDS_CLEARING }),
    ...(releases && { fault: null }),
  });
  const jobs = new Map(shop.jobs);
  if (job) jobs.set(job.id, { ...job, running: job.running - Number(endsPrint) });
  return { ...shop, printers, jobs };
}

/** The start of the same job, or null if a person would have to check something first. */
export function useStartAgain({ id: print, printer, job }: Print, releases: boolean): Start | null {
  const { tables } = useQueueShop();
  return useMemo(
    () => directStart(afterAnswer(tables, { print, releases }), printer, job),
    [tables, print, releases, printer, job],
  );
}
