/** Screen reader announcements for reordering the queue. */
import type { Job } from '#shared/domain/model.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { formatPriority } from '../../lib/format-job.ts';
import { jobView } from '../../store/replica/names.ts';
import { type MoveEffects, getMoveEffects, dropOn, applyMove, positionOf } from './queue-moves.ts';
import { shopTimeZone } from '../../store/replica/time-zone.ts';

const nameIn = (queue: readonly Job[], id: string) => jobView(queue.find((job) => job.id === id))?.name ?? id;

const positionParams = ({ number }: Translator, queue: readonly Job[], id: string) => ({
  job: nameIn(queue, id),
  place: number(positionOf(queue, id) + 1),
  all: number(queue.length),
});

export const formatDragStart = (translator: Translator, queue: readonly Job[], id: string): string =>
  translator.t('jobs.sort.pickedUp', positionParams(translator, queue, id));

export const formatDragCancel = (translator: Translator, queue: readonly Job[], id: string): string =>
  translator.t('jobs.sort.cancelled', positionParams(translator, queue, id));

/** Describes the position under the drag and the side effects of dropping there. */
export function formatDragOver(
  translator: Translator,
  queue: readonly Job[],
  id: string,
  over: string,
): string {
  const { t } = translator;
  const move = dropOn(queue, id, over);
  if (move === null) {
    const same = t('jobs.sort.overSame', positionParams(translator, queue, id));
    return over === id ? same : `${same} ${t('jobs.sort.endOfPriority')}`;
  }
  const params = positionParams(translator, applyMove(queue, move), id);
  const { before } = move;
  const position =
    before === null
      ? t('jobs.sort.overLast', params)
      : t('jobs.sort.over', { ...params, before: nameIn(queue, before) });
  return [position, ...formatMoveEffects(translator, getMoveEffects(queue, move))].join(' ');
}

/** Describes the final position and its side effects. */
export function formatDragEnd(
  translator: Translator,
  queue: readonly Job[],
  id: string,
  over: string | null,
): string {
  const move = over === null ? null : dropOn(queue, id, over);
  if (move === null) return translator.t('jobs.sort.unchanged', positionParams(translator, queue, id));
  const message = translator.t('jobs.sort.dropped', positionParams(translator, applyMove(queue, move), id));
  return [message, ...formatMoveEffects(translator, getMoveEffects(queue, move))].join(' ');
}

/** Returns one sentence per side effect. */
function formatMoveEffects(translator: Translator, { priority, sortDate }: MoveEffects): readonly string[] {
  const becomes =
    priority === null
      ? []
      : [translator.t('jobs.sort.becomes', { priority: formatPriority(translator, priority) })];
  return sortDate === null ? becomes : [...becomes, formatDueEffect(translator, sortDate)];
}

function formatDueEffect(
  { t, deadline }: Translator,
  { at, dueAt }: NonNullable<MoveEffects['sortDate']>,
): string {
  if (at === null) return dueAt === null ? t('jobs.sort.noDueAgain') : t('jobs.sort.asIfNeverDue');
  if (at === dueAt) return t('jobs.sort.ownDueAgain');
  const date = deadline(at, shopTimeZone());
  return dueAt === null ? t('jobs.sort.asIfDueWithout', { date }) : t('jobs.sort.asIfDue', { date });
}
