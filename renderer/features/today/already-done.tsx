import { useTranslator } from '../../store/preferences/language-store.ts';
import { useUiStore } from '../../store/ui-store.ts';

/** Tells a person that someone else has finished the task whose dialog they have open. */
export function AlreadyDone({ when }: Readonly<{ when: boolean }>) {
  const { t } = useTranslator();
  const isOwnDoing = useUiStore(({ draft }) => (draft?.unconfirmed ?? null) !== null);
  return (
    <div role="status" className="task-done">
      {when && !isOwnDoing && <p className="printer-alert">{t('refusals.alreadyDone')}</p>}
    </div>
  );
}
