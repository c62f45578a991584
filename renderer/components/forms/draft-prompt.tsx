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
          <History aria-hidden size={15} />
          <span>{t('forms.unfinished.said', { when: dateAndTime(recoverable.at) })}</span>
          <button type="button" className="button small" onClick={recoverable.restore}>
            {t('forms.unfinished.goOn')}
          </button>
          <button type="button" className="button small quiet" onClick={recoverable.discard}>
            {t('forms.unfinished.forget')}
          </button>
        </p>
      )}
    </div>
  );
}
