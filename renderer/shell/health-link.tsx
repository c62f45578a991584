import { ToneIcon } from '../parts/tone-icon.tsx';
import { useHealthSummary } from '../parts/use-health-words.ts';
import { useTranslator } from '../store/language.ts';

/** A short health status that links to the Shop screen. */
export function HealthLink() {
  const { t } = useTranslator();
  const { tone, short, sentence } = useHealthSummary();
  return (
    <a
      href="#/shop"
      className="health-link"
      data-tone={tone}
      aria-label={t('shell.health', { short })}
      title={sentence}
    >
      <ToneIcon tone={tone} />
      <span>{short}</span>
    </a>
  );
}
