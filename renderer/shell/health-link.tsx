import { ToneIcon } from '../components/tone-icon.tsx';
import { useHealthSummary } from '../components/use-health-summary.ts';
import { useTranslator } from '../store/preferences/language-store.ts';

/** A short health status that links to the Shop screen. */
export function HealthLink() {
  const { t } = useTranslator();
  const { tone, short, message } = useHealthSummary();
  return (
    <a
      href="#/shop"
      className="health-link"
      data-tone={tone}
      aria-label={t('shell.health', { short })}
      title={message}
    >
      <ToneIcon tone={tone} />
      <span>{short}</span>
    </a>
  );
}
