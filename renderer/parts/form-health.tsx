import { useTranslator } from '../store/language.ts';
import { ToneIcon } from './tone-icon.tsx';
import { useHealthSummary } from './use-health-words.ts';

/** Repeats the outage banner inside a form, because the dialog covers it. */
export function FormHealth({ fields }: Readonly<{ fields: boolean }>) {
  const { t } = useTranslator();
  const { tone, sentence, urgent } = useHealthSummary();
  return (
    <div role="status" className="form-health">
      {urgent && (
        <p>
          <ToneIcon tone={tone} size={14} />
          {fields ? t('parts.typedIsKept', { sentence }) : sentence}
        </p>
      )}
    </div>
  );
}
