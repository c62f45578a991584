import { Download, Upload } from 'lucide-react';
import type { ExportName } from '../../shared/contract/files.ts';
import { clearMessage, openDialog, setNotice } from '../store/desk.ts';
import { useFiles } from '../store/files.ts';
import { useWords } from '../store/language.ts';
import { toldIfSlow } from '../store/slow-work.ts';
import { notSavedWords } from '../view/file-words.ts';
import { ActionMenu } from './action-menu.tsx';

/** Returns a function that exports records to a file. Failures appear as a page notice. */
export function useExport(): (what: ExportName) => void {
  const files = useFiles();
  const words = useWords();
  return (what) => {
    clearMessage('page');
    void toldIfSlow('files', files.save(what)).then((failed) => {
      if (failed !== null) setNotice('page', { text: notSavedWords(words, failed), doubt: null });
    });
  };
}

type FilesMenuProps = Readonly<{
  /** Menu label for each export. */
  exports: Readonly<Partial<Record<ExportName, string>>>;
}>;

/** A screen's import and export menu. */
export function FilesMenu({ exports }: FilesMenuProps) {
  const save = useExport();
  const { t } = useWords();
  const out = Object.entries(exports).map(([what, label]) => ({
    label,
    icon: <Download aria-hidden size={15} />,
    // `Object.entries` widens the key type.
    run: () => save(what as ExportName),
  }));
  const bring = {
    label: t('parts.import'),
    icon: <Upload aria-hidden size={15} />,
    run: () => openDialog({ form: 'import' }),
  };
  return <ActionMenu label={t('parts.files')} actions={[...out, bring]} />;
}

/** Import button for empty states. */
export function ImportButton() {
  const { t } = useWords();
  return (
    <button type="button" className="button" onClick={() => openDialog({ form: 'import' })}>
      <Upload aria-hidden size={16} />
      {t('parts.import')}
    </button>
  );
}
