import { Download, Upload } from 'lucide-react';
import type { ExportName, ExportTarget } from '#shared/contract/import-export.ts';
import { DialogButton } from '../../components/dialog-button.tsx';
import { clearMessage, openDialog, showMessage } from '../../store/ui-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { trackSlowTask } from '../../store/slow-tasks-store.ts';
import { formatExportError } from '../../store/files/format-file-error.ts';
import { ActionMenu } from '../../components/action-menu.tsx';
import { Allowed } from '../../components/allowed.tsx';
import { useClients } from '../../store/clients.ts';

/** Returns a function that exports records to a file. Failures appear as a page notice. */
export function useExport(): (target: ExportTarget) => void {
  const { files } = useClients();
  const translator = useTranslator();
  return (target) => {
    clearMessage('page');
    void trackSlowTask('files', files.save(target)).then((failed) => {
      if (failed !== null) showMessage('page', formatExportError(translator, failed));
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
    icon: <Download size={15} />,
    // `Object.entries` widens the key type.
    run: () => save(name as ExportName),
  }));
  const importAction = {
    label: t('components.import'),
    icon: <Upload size={15} />,
    run: () => openDialog({ form: 'import' }),
  };
  return (
    <Allowed needs="data.export">
      <ActionMenu label={t('components.files')} actions={[...exportActions, importAction]} />
    </Allowed>
  );
}

/** Import button for empty states. */
export function ImportButton() {
  const { t } = useTranslator();
  return (
    <DialogButton needs="data.import" dialog={{ form: 'import' }}>
      <Upload size={16} />
      {t('components.import')}
    </DialogButton>
  );
}
