import { LoaderCircle } from 'lucide-react';
import { useTranslator } from '../store/preferences/language-store.ts';
import { useSlowCommands } from '../store/commands/slow-commands-store.ts';
import { useSlowTasks } from '../store/slow-tasks-store.ts';
import { formatPending } from '../store/commands/format-pending.ts';

/** Shows commands and exports that are taking noticeably long. */
export function PendingIndicator() {
  const translator = useTranslator();
  const commands = useSlowCommands((slow) => slow.commands);
  const { files, members } = useSlowTasks();
  const { message, subject } = formatPending(translator, commands);
  return (
    // Screen readers only announce a live region that existed before its content.
    <div role="status" className="pending-note">
      {commands.length > 0 && (
        <p>
          <LoaderCircle aria-hidden size={14} className="spin" />
          <span>
            {message} <span className="muted">{subject}</span>
          </span>
        </p>
      )}
      {members > 0 && (
        <p>
          <LoaderCircle aria-hidden size={14} className="spin" />
          {translator.t('shell.pending.saving', { count: members })}
        </p>
      )}
      {files > 0 && (
        <p>
          <LoaderCircle aria-hidden size={14} className="spin" />
          {translator.t('shell.pending.file')}
        </p>
      )}
    </div>
  );
}
