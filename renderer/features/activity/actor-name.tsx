import type { Actor } from '#shared/domain/results.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { formatActor } from './format-activity.ts';

/** The operator's name, or a placeholder if none was selected. */
export function ActorName({ activity }: Readonly<{ activity: Actor }>) {
  const translator = useTranslator();
  return (
    <strong className={activity.operator === '' ? 'nobody' : undefined}>
      {formatActor(translator, activity)}
    </strong>
  );
}
