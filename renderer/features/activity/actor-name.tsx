import type { Activity } from '../../../shared/domain/model.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { formatActor } from './format-activity.ts';

/** The operator's name, or a placeholder if none was selected. */
export function ActorName({ activity }: Readonly<{ activity: Pick<Activity, 'operator' | 'workstation'> }>) {
  const translator = useTranslator();
  return (
    <strong className={activity.operator === '' ? 'nobody' : undefined}>
      {formatActor(translator, activity)}
    </strong>
  );
}
