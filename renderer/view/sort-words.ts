/** Screen reader announcements for reordering the queue. */
import type { Job } from '../../shared/domain/model.ts';
import type { Words } from '../../shared/words/words.ts';
import { priorityWords } from './job-words.ts';
import { type Consequence, consequenceOf, dropOn, moved, placeOf } from './sorting.ts';

const places = ({ number }: Words, queue: readonly Job[], id: string) => ({
  job: id,
  place: number(placeOf(queue, id) + 1),
  all: number(queue.length),
});

export const pickedUpWords = (words: Words, queue: readonly Job[], id: string): string =>
  words.t('jobs.sort.pickedUp', places(words, queue, id));

export const givenUpWords = (words: Words, queue: readonly Job[], id: string): string =>
  words.t('jobs.sort.givenUp', places(words, queue, id));

/** Describes the position under the drag and the side effects of dropping there. */
export function overWords(words: Words, queue: readonly Job[], id: string, over: string): string {
  const { t } = words;
  const move = dropOn(queue, id, over);
  if (move === null) {
    const same = t('jobs.sort.overSame', places(words, queue, id));
    return over === id ? same : `${same} ${t('jobs.sort.endOfPriority')}`;
  }
  const there = places(words, moved(queue, move), id);
  const { before } = move;
  const where = before === null ? t('jobs.sort.overLast', there) : t('jobs.sort.over', { ...there, before });
  return [where, ...consequenceWords(words, consequenceOf(queue, move))].join(' ');
}

/** Describes the final position and its side effects. */
export function putDownWords(words: Words, queue: readonly Job[], id: string, over: string | null): string {
  const move = over === null ? null : dropOn(queue, id, over);
  if (move === null) return words.t('jobs.sort.putBack', places(words, queue, id));
  const said = words.t('jobs.sort.putDown', places(words, moved(queue, move), id));
  return [said, ...consequenceWords(words, consequenceOf(queue, move))].join(' ');
}

/** Returns one sentence per side effect. */
function consequenceWords(words: Words, { priority, asIfDue }: Consequence): readonly string[] {
  const becomes =
    priority === null ? [] : [words.t('jobs.sort.becomes', { priority: priorityWords(words, priority) })];
  return asIfDue === null ? becomes : [...becomes, dueSentence(words, asIfDue)];
}

function dueSentence({ t, dateAndTime }: Words, { at, own }: NonNullable<Consequence['asIfDue']>): string {
  if (at === null) return own === null ? t('jobs.sort.noDueAgain') : t('jobs.sort.asIfNeverDue');
  if (at === own) return t('jobs.sort.ownDueAgain');
  const date = dateAndTime(at);
  return own === null ? t('jobs.sort.asIfDueWithout', { date }) : t('jobs.sort.asIfDue', { date });
}
