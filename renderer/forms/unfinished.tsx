import { History } from 'lucide-react';
import { useOffered } from '../store/drafts.ts';
import { useWords } from '../store/language.ts';

/** Offers to restore a draft of this form left by a closed window. */
export function Unfinished() {
  const { t, dateAndTime } = useWords();
  const offered = useOffered();
  // Screen readers only announce a live region that existed before its content.
  return (
    <div role="status" className="unfinished">
      {offered && (
        <p>
          <History aria-hidden size={15} />
          <span>{t('forms.unfinished.said', { when: dateAndTime(offered.at) })}</span>
          <button type="button" className="button small" onClick={offered.goOn}>
            {t('forms.unfinished.goOn')}
          </button>
          <button type="button" className="button small quiet" onClick={offered.forget}>
            {t('forms.unfinished.forget')}
          </button>
        </p>
      )}
    </div>
  );
}
