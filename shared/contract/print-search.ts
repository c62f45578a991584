/** The search of the print history, shared by its screen and its export. */
import { z } from 'zod';
import { viewJob } from '../domain/jobs/figures.ts';
import { normaliseQuery, splitTerms } from '../domain/jobs/search.ts';
import type { Job, Print, Shop } from '../domain/model.ts';
import { printerNames } from '../domain/printers/names.ts';
import { nameOfPrint } from '../domain/prints/names.ts';
import { usageQuestions } from '../domain/prints/questions.ts';
import { isUncertain, worstSource } from '../domain/prints/usage.ts';

export const PRINT_VIEWS = ['all', 'unchecked', 'estimated', 'noJob'] as const;

export const PrintSearch = z.object({
  view: z.enum(PRINT_VIEWS).optional(),
  q: z.string().max(1_000).optional().meta({
    description:
      "Words that must all occur in a print's id, name, file, printer, job, customer, spools or materials.",
  }),
});
export type PrintSearch = Readonly<z.output<typeof PrintSearch>>;

const SHOWS = {
  all: () => true,
  unchecked: (print: Print) => usageQuestions(print).length > 0,
  estimated: ({ usage }: Print) => isUncertain(worstSource(usage)),
  noJob: ({ job }: Print) => job === null,
};

/** Returns a test for a print and its job, which may be archived. */
export function printMatcher(
  shop: Pick<Shop, 'jobs' | 'parts' | 'files' | 'printers'>,
  { view = 'all', q = '' }: PrintSearch,
): (print: Print, job: Job | undefined) => boolean {
  const terms = splitTerms(normaliseQuery(q));
  const printerName = printerNames(shop.printers);
  const textOf = (print: Print, job: Job | undefined) =>
    [
      print.id,
      nameOfPrint(shop, print, job),
      print.outside?.file,
      viewJob(shop, job)?.file,
      printerName(print.printer),
      print.job,
      job?.customer,
      ...print.usage.flatMap(({ spool, material }) => [spool, material]),
    ]
      .join(' ')
      .toLowerCase();
  return (print, job) => {
    const text = terms.length === 0 ? '' : textOf(print, job);
    return SHOWS[view](print) && terms.every((term) => text.includes(term));
  };
}
