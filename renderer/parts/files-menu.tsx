import { Download, Upload } from 'lucide-react';
import type { ExportName } from '../../shared/contract/files.ts';
import { clearMessage, openDialog, setNotice } from '../store/desk.ts';
import { useFiles } from '../store/files.ts';
import { useTranslator } from '../store/language.ts';
import { trackSlowTask } from '../store/slow-work.ts';
import { formatExportError } from '../view/file-words.ts';
import { ActionMenu } from './action-menu.tsx';

/** Returns a function that exports records to a file. Failures appear as a page notice. */
export function useExport(): (name: ExportName) => void {
  const files = useFiles();
  const words = useTranslator();
  return (name) => {
    clearMessage('page');
    void trackSlowTask('files', files.save(name)).then((failed) => {
      if (failed !== null) setNotice('page', { text: formatExportError(words, failed), doubt: null });
    });
  };
}

type ImportExportMenuProps = Readonly<{
  /** Menu label for each export. */
  exports: Readonly<Partial<Record<ExportName, string>>>;
}>;

/** A screen's import and export menu. */
export function ImportExportMenu({ exports }: ImportExportMenuProps) {
  const save = useExport();
  const { t } = useTranslator();
  const exportActions = Object.entries(exports).map(([name, label]) => ({
    label,
    icon: <Download aria-hidden size={15} />,
    // `Object.entries` widens the key type.
    run: () => save(name as ExportName),
  }));
  const importAction = {
    label: t('parts.import'),
    icon: <Upload aria-hidden size={15} />,
    run: () => openDialog({ form: 'import' }),
  };
  return <ActionMenu label={t('parts.files')} actions={[...exportActions, importAction]} />;
}

/** Import button for empty states. */
export function ImportButton() {
  const { t } = useTranslator();
  return (
    <button type="button" className="button" onClick={() => openDialog({ form: 'import' })}>
      <Upload aria-hidden size={16} />
      {t('parts.import')}
    </button>
  );
}
