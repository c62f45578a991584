import { isAutomatic } from '../domain/machines/confirmation.ts';
import type { Id } from '../domain/text.ts';
import { isInService } from './availability.ts';
import { buildModel } from './build-model.ts';
import type { PlanInput } from './model.ts';
import { awaitingSpool, type Start } from './planner.ts';
import { Round } from './round.ts';
import { hasOtherColour, type Match } from './supply.ts';
import { printerWait } from './waits.ts';

export type Preview = Pick<Start, 'job' | 'decision'> &
  Readonly<{
    otherColour: boolean;
    /** The copy is meant for another printer. This one has no job of its own, and takes it only if it is ready first. */
    instead: boolean;
  }>;

/**
 * Maps each automatic printer without a print to the job that it starts once it stops waiting. The printers share out
 * the queue, so that each names a copy of its own as long as there are enough.
 */
export function* previewStarts(input: PlanInput): Generator<undefined, ReadonlyMap<Id, Preview>> {
  const model = yield* buildModel(input);
  const round = new Round(model, 'start', model.now);
  const previews = new Map<Id, Preview>();
  const record = (match: Match, instead: boolean) =>
    previews.set(match.printer.printer.id, {
      job: match.fit.work.job.id,
      decision: round.explain(match),
      otherColour: hasOtherColour(match),
      instead,
    });
  const book = (match: Match) => {
    record(match, false);
    round.book(match);
  };
  const awaited = yield* awaitingSpool(model);
  const ready = model.printers.filter(
    ({ printer }) => !awaited.has(printer.id) && printerWait(model, printer) === null,
  );
  yield* round.assign(ready, book);
  const waiting = model.printers.filter(
    ({ printer, busyUntil }) => isAutomatic(printer) && busyUntil <= model.now,
  );
  for (const state of waiting) yield* round.assign([state], (match) => record(match, true));
  yield* round.assign(
    waiting.filter(
      ({ printer }) => previews.has(printer.id) && !awaited.has(printer.id) && isInService(model, printer),
    ),
    book,
  );
  return previews;
}
