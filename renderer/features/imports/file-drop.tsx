import { FileUp } from 'lucide-react';
import { useRef } from 'react';
import { useTranslator } from '../../store/preferences/language-store.ts';
import type { SelectedFile } from './import-steps.ts';
import { useWindowDrop } from '../../components/use-window-drop.ts';

type FileDropProps = Readonly<{
  chosen: SelectedFile | null;
  /** Whether another file may be chosen now. */
  enabled: boolean;
  onFile: (file: File) => void;
}>;

/** Drop zone and file picker. Shows the selected file's name. */
export function FileDrop({ chosen, enabled, onFile }: FileDropProps) {
  const input = useRef<HTMLInputElement>(null);
  const { t, dateAndTime } = useTranslator();
  const over = useWindowDrop(enabled, ([file]) => {
    if (file !== undefined) onFile(file);
  });
  return (
    <div className="file-drop" data-over={over !== undefined} data-chosen={chosen !== null}>
      <FileUp size={chosen === null ? 26 : 18} />
      {chosen === null ? (
        <p>{t('imports.drop')}</p>
      ) : (
        <div className="file-drop-name">
          <p>{chosen.name}</p>
          {chosen.restored && chosen.file !== null && (
            <small className="muted">
              {t('imports.asOf', { when: dateAndTime(chosen.file.lastModified) })}
            </small>
          )}
        </div>
      )}
      <button
        type="button"
        className="button"
        data-first
        aria-disabled={!enabled}
        onClick={() => enabled && input.current?.click()}
      >
        {t(chosen === null ? 'imports.choose' : 'imports.another')}
      </button>
      <input
        ref={input}
        type="file"
        className="sr-only"
        tabIndex={-1}
        aria-label={t('imports.file')}
        accept=".csv,.tsv,.txt,.xlsx,.json,text/csv,application/json"
        onChange={(event) => {
          const [file] = event.target.files ?? [];
          // Reset so the same file can be selected again after it is fixed.
          event.target.value = '';
          if (file !== undefined && enabled) onFile(file);
        }}
      />
    </div>
  );
}
