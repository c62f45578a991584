import { ToneIcon } from '../components/tone-icon.tsx';
import { useHealthSummary } from '../components/use-health-summary.ts';
import { useTranslator } from '../store/preferences/language-store.ts';
import { useReplica } from '../store/replica/replica-store.ts';
import { ReloadButton } from './reload-button.tsx';

/** Replaces the screen until the records load and explains the wait. */
export function LoadingScreen() {
  const { t } = useTranslator();
  const { tone, short, message } = useHealthSummary();
  const mode = useReplica(({ health }) => health?.mode);
  const connection = useReplica((replica) => replica.connection);
  return (
    <div className="waiting" role="status">
      <ToneIcon tone={tone} size={28} />
      <h1>{short}</h1>
      <p>{connection === 'connected' && mode !== 'starting' ? t('shell.loading') : message}</p>
      {connection === 'outdated' && <ReloadButton />}
    </div>
  );
}
