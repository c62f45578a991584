import type { Activity } from '../../../shared/domain/model.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { formatActor } from './format-activity.ts';

/** The operator's name, or a placeholder if none was selected. */
export function ActorName({
  activity: of,
}: Readonly<{ activity: Pick<Activity, 'operator' | 'workstation'> }>) {
  const words = useTranslator();
  return <strong className={of.operator === '' ? 'nobody' : undefined}>{formatActor(words, of)}</strong>;
}
