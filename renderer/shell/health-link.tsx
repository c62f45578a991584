import { ToneIcon } from '../parts/tone-icon.tsx';
import { useHealthWords } from '../parts/use-health-words.ts';
import { useWords } from '../store/language.ts';

/** A short health status that links to the Shop screen. */
export function HealthLink() {
  const { t } = useWords();
  const { tone, short, sentence } = useHealthWords();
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
