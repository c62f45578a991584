import { ToneIcon } from '../parts/tone-icon.tsx';
import { useHealthWords } from '../parts/use-health-words.ts';
import { useWords } from '../store/language.ts';
import { useReplica } from '../store/replica.ts';
import { ReloadButton } from './reload-button.tsx';

/** Replaces the screen until the records load and explains the wait. */
export function Waiting() {
  const { t } = useWords();
  const { tone, short, sentence } = useHealthWords();
  const mode = useReplica(({ health }) => health?.mode);
  const connection = useReplica((replica) => replica.connection);
  return (
    <div className="waiting" role="status">
      <ToneIcon tone={tone} size={28} />
      <h1>{short}</h1>
      <p>{connection === 'connected' && mode !== 'starting' ? t('shell.readingRecords') : sentence}</p>
      {connection === 'outdated' && <ReloadButton />}
    </div>
  );
}
