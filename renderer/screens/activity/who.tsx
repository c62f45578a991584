import type { Activity } from '../../../shared/domain/model.ts';
import { useWords } from '../../store/language.ts';
import { whoWords } from '../../view/activity-words.ts';

/** The operator's name, or a placeholder if none was selected. */
export function Who({ of }: Readonly<{ of: Pick<Activity, 'operator' | 'workstation'> }>) {
  const words = useWords();
  return <strong className={of.operator === '' ? 'nobody' : undefined}>{whoWords(words, of)}</strong>;
}
