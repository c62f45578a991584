import { LoaderCircle } from 'lucide-react';
import { useWords } from '../store/language.ts';
import { useSlow } from '../store/slow-pendings.ts';
import { useSlowWork } from '../store/slow-work.ts';
import { pendingWords } from '../view/pending-words.ts';

/** Shows commands and exports that are taking noticeably long. */
export function PendingNote() {
  const words = useWords();
  const commands = useSlow((slow) => slow.commands);
  const { files, members } = useSlowWork();
  const { sentence, what } = pendingWords(words, commands);
  return (
    // Screen readers only announce a live region that existed before its content.
    <div role="status" className="pending-note">
      {commands.length > 0 && (
        <p>
          <LoaderCircle aria-hidden size={14} className="spin" />
          <span>
            {sentence} <span className="muted">{what}</span>
          </span>
        </p>
      )}
      {members > 0 && (
        <p>
          <LoaderCircle aria-hidden size={14} className="spin" />
          {words.t('shell.pending.saving', { count: members })}
        </p>
      )}
      {files > 0 && (
        <p>
          <LoaderCircle aria-hidden size={14} className="spin" />
          {words.t('shell.pending.file')}
        </p>
      )}
    </div>
  );
}
