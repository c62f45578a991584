import { CircleAlert, RefreshCw, X } from 'lucide-react';
import { useRunCommand, useUndo } from '../store/commands/command-context.ts';
import { useUiStore } from '../store/ui-store.ts';
import { useTranslator } from '../store/preferences/language-store.ts';
import { dismissNotice } from '../store/commands/dismiss-notice.ts';
import { TextWithIds } from './text-with-ids.tsx';

/** Shows a failed action's error next to its record until it is dismissed or retried. */
export function InlineNotice({ scope }: Readonly<{ scope: string }>) {
  const notice = useUiStore(({ notices }) => notices[scope]);
  const runCommand = useRunCommand();
  const runUndo = useUndo();
  const { t } = useTranslator();
  const { unconfirmed = null, undo = [] } = notice ?? {};
  const retry = () => {
    if (unconfirmed !== null) runCommand(unconfirmed.command, scope, unconfirmed.key);
    else {
      dismissNotice(scope);
      runUndo(undo, scope);
    }
  };
  const onRetry = unconfirmed !== null || undo.length > 0 ? retry : null;
  // Screen readers only announce a live region that existed before its content.
  return (
    <div role="status" className="notice-region">
      {notice && (
        <div className="notice">
          <CircleAlert size={14} />
          <span className="notice-text">
            <TextWithIds>{notice.text}</TextWithIds>
          </span>
          {onRetry !== null && (
            <button type="button" className="button small" onClick={onRetry}>
              <RefreshCw size={13} />
              {t('components.checkAgain')}
            </button>
          )}
          <button
            type="button"
            className="button icon quiet small"
            aria-label={t('components.dismiss')}
            onClick={() => dismissNotice(scope)}
          >
            <X size={13} />
          </button>
        </div>
      )}
    </div>
  );
}
