import { useTranslator } from '../../store/preferences/language-store.ts';
import { ToneIcon } from '../tone-icon.tsx';
import { useHealthSummary } from '../use-health-summary.ts';

/** Repeats the outage banner inside a form, because the dialog covers it. */
export function FormHealth({ fields }: Readonly<{ fields: boolean }>) {
  const { t } = useTranslator();
  const { tone, message, urgent } = useHealthSummary();
  return (
    <div role="status" className="form-health">
      {urgent && (
        <p>
          <ToneIcon tone={tone} size={14} />
          {fields ? t('components.inputKept', { message }) : message}
        </p>
      )}
    </div>
  );
}
