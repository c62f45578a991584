/** The facts from which a printer's items are made, and helpers that name a printer, a job and a print. */
import type { PrinterStatus } from '../contract/printer-status.ts';
import type { Agenda } from '../dispatch/agenda.ts';
import type { Print, Printer, Shop } from '../domain/model.ts';
import { viewJob } from '../domain/jobs/figures.ts';
import { nameOfPrint, runName } from '../domain/prints/names.ts';
import type { Named, PrintSummary, Subject } from './item.ts';

export type PrinterFacts = Readonly<{
  shop: Shop;
  printer: Printer;
  subject: Subject;
  status: PrinterStatus | undefined;
  isPrinting: boolean;
  running: PrintSummary | null;
  /** The ended print that is still on the plate. */
  onPlate: Print | undefined;
  agenda: Agenda | null | undefined;
  now: number;
}>;

export const subjectOf = ({ id, name }: Printer): Subject => ({ type: 'printer', id, name });

export const namedJob = (shop: Shop, id: string): Named => ({
  id,
  name: viewJob(shop, shop.jobs.get(id))?.name ?? id,
});

export function summarisePrint(shop: Shop, print: Print): PrintSummary {
  const job = shop.jobs.get(print.job);
  return { id: print.id, name: nameOfPrint(shop, print), job: print.job, customer: job?.customer ?? '' };
}

export function runningOn(shop: Shop, { print, connection }: Printer): PrintSummary | null {
  const external = connection?.external;
  const record = shop.prints.get(print ?? external?.print);
  if (record) return summarisePrint(shop, record);
  return external
    ? { id: external.print, name: runName(external.file ?? ''), job: null, customer: '' }
    : null;
}
