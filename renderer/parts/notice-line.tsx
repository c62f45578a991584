import { CircleAlert, RefreshCw, X } from 'lucide-react';
import { useAct, useTakeBack } from '../store/commander-context.ts';
import { useDesk } from '../store/desk.ts';
import { useWords } from '../store/language.ts';
import { dismissNotice } from '../store/notices.ts';

/** Shows a failed action's error next to its record until it is dismissed or retried. */
export function NoticeLine({ scope }: Readonly<{ scope: string }>) {
  const notice = useDesk(({ notices }) => notices[scope]);
  const act = useAct();
  const takeBack = useTakeBack();
  const { t } = useWords();
  const { doubt = null, undo = [] } = notice ?? {};
  const askAgain = () => {
    if (doubt !== null) act(doubt.command, scope, doubt.key);
    else {
      dismissNotice(scope);
      takeBack(undo, scope);
    }
  };
  const again = doubt !== null || undo.length > 0 ? askAgain : null;
  // Screen readers only announce a live region that existed before its content.
  return (
    <div role="status" className="notice-region">
      {notice && (
        <div className="notice">
          <CircleAlert aria-hidden size={14} />
          <span className="notice-text">{notice.text}</span>
          {again !== null && (
            <button type="button" className="button small" onClick={again}>
              <RefreshCw aria-hidden size={13} />
              {t('parts.checkAgain')}
            </button>
          )}
          <button
            type="button"
            className="button icon quiet small"
            aria-label={t('parts.dismiss')}
            onClick={() => dismissNotice(scope)}
          >
            <X aria-hidden size={13} />
          </button>
        </div>
      )}
    </div>
  );
}
