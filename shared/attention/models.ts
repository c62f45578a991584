/** Asks for the model of a printer that has not reported one. The files that wait suggest the answers. */
import { waitingCopies } from '../domain/jobs/schema.ts';
import { jobPlatesOf } from '../domain/jobs/plates.ts';
import { UNKNOWN_MODEL } from '../domain/machines/common-models.ts';
import { isGenericModel } from '../domain/machines/models.ts';
import { uploadFormat } from '../domain/machines/sliced-for.ts';
import { suggestModel } from '../domain/machines/suggested-model.ts';
import type { Printer, Shop } from '../domain/model.ts';
import { distinct } from '../lib/arrays.ts';
import { itemBase, type ItemOf } from './item.ts';
import { namedJob, subjectOf } from './printer-facts.ts';

const MAX_SUGGESTIONS = 3;

/** The plates that waiting jobs can print from, by the model that they are sliced for. */
function waitingPlates(shop: Shop) {
  const plates = [...shop.jobs.values()]
    .filter((job) => job.completedAt === null && waitingCopies(job) > 0)
    .flatMap((job) =>
      jobPlatesOf(shop, job).flatMap(({ printerModel, fileId }) =>
        printerModel === null ? [] : { job, printerModel, format: shop.files.get(fileId)?.format },
      ),
    );
  return Map.groupBy(plates, ({ printerModel }) => printerModel);
}

export function modelItems(shop: Shop): ItemOf<'model'>[] {
  const printers = [...shop.printers.values()].filter(({ retired }) => !retired);
  const unknown = printers.filter(({ model, state }) => isGenericModel(model) && state !== 'maintenance');
  if (unknown.length === 0) return [];
  const waiting = [...waitingPlates(shop)];

  /**
   * The models that the printer may be, likeliest first. Each is a list with one entry for each waiting plate
   * that is sliced for it.
   */
  function candidatesFor(printer: Printer) {
    const { id, connection } = printer;
    const found = waiting.flatMap(([slicedFor, plates]) => {
      const suggestion = suggestModel(slicedFor, printer, printers);
      if (suggestion === null) return [];
      return plates
        .filter(({ job }) => (job.printer ?? id) === id)
        .filter(({ format }) => !connection || !format || uploadFormat(connection.traits, format) !== null)
        .map(({ job }) => ({ suggestion, job: job.id }));
    });
    const byModel = Map.groupBy(found, ({ suggestion }) => `${suggestion.maker} ${suggestion.model}`);
    return [...byModel.values()].sort((a, b) => b.length - a.length).slice(0, MAX_SUGGESTIONS);
  }

  return unknown.flatMap((printer) => {
    const candidates = candidatesFor(printer);
    // Without candidates, the question is skipped if a person chose "Custom", or if the printer has yet to
    // connect and may report its model itself.
    const isUnanswered = printer.model === UNKNOWN_MODEL && printer.connection?.identified !== false;
    if (candidates.length === 0 && !isUnanswered) return [];
    return {
      ...itemBase('model', candidates.length > 0 ? 'task' : 'notice', subjectOf(printer)),
      action: 'setModel',
      suggestions: candidates.flatMap(([first]) => first?.suggestion ?? []),
      jobs: distinct(candidates.flat().map(({ job }) => job)).map((job) => namedJob(shop, job)),
    };
  });
}
