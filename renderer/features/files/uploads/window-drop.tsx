import { FileUp } from 'lucide-react';
import { useWindowDrop } from '../../../components/use-window-drop.ts';
import { useScreen } from '../../../shell/route.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { setNotice, useUiStore } from '../../../store/ui-store.ts';
import { isImportable, openImport } from '../../imports/dropped-file.ts';
import { useUploadFolder } from '../folders.tsx';
import { addFiles } from './upload-context.ts';
import { useAllows } from '../../../store/access/auth-store.ts';
import { useClients } from '../../../store/clients.ts';

/**
 * Accepts files dropped anywhere on the window: sliced files are uploaded, and a table or export is imported. An element
 * with a printer's id in `data-drop` queues them for that printer.
 */
export function WindowDrop() {
  const { t } = useTranslator();
  const { uploader } = useClients();
  const folder = useUploadFolder();
  const allows = useAllows();
  const form = useUiStore(({ dialog }) => dialog?.form);
  // Jobs must not appear unnoticed behind a dialog.
  const target = useScreen() === 'files' || form !== undefined ? 'library' : 'queue';
  const canUpload = allows('files.upload');
  // The import dialog takes its own drops.
  const over = useWindowDrop(form !== 'import', (files, printer) => {
    if (!canUpload) {
      setNotice('page', { text: t('files.errors.forbidden'), unconfirmed: null });
      return;
    }
    const sliced = files.filter((file) => !isImportable(file));
    void addFiles(uploader, sliced, target === 'queue' && printer !== null ? { printer } : target, folder);
    const tables = files.filter(isImportable);
    const opened = form === undefined && allows('data.import') ? tables.shift() : undefined;
    if (opened !== undefined) openImport(opened);
    if (tables.length === 0) return;
    const names = tables.map(({ name }) => name).join(', ');
    setNotice('page', { text: t('files.drop.notImported', { names }), unconfirmed: null });
  });
  if (over === undefined || !canUpload) return null;
  return (
    <div className="drop-hint" data-target={target} aria-hidden>
      <div>
        <FileUp size={32} />
        <strong>
          {target === 'queue' && over !== null
            ? t('files.drop.printer', { printer: over })
            : t(`files.drop.${target}`)}
        </strong>
        <p className="muted">{t('files.drop.formats')}</p>
      </div>
    </div>
  );
}
