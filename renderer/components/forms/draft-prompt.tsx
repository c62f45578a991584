import { History } from 'lucide-react';
import { useRecoverableDraft } from '../../store/drafts/draft-manager.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';

/** Offers to restore a draft of this form left by a closed window. */
export function DraftPrompt() {
  const { t, dateAndTime } = useTranslator();
  const recoverable = useRecoverableDraft();
  // Screen readers only announce a live region that existed before its content.
  return (
    <div role="status" className="unfinished">
      {recoverable && (
        <p>
          <History size={15} />
          <span>{t('forms.draft.notice', { when: dateAndTime(recoverable.at) })}</span>
          <button type="button" className="button small" onClick={recoverable.restore}>
            {t('forms.draft.restore')}
          </button>
          <button type="button" className="button small quiet" onClick={recoverable.discard}>
            {t('forms.draft.discard')}
          </button>
        </p>
      )}
    </div>
  );
}
