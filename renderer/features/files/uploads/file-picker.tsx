import { FileUp } from 'lucide-react';
import { PRINTABLE_EXTENSIONS } from '#shared/contract/library.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useUploadFolder } from '../folders.tsx';
import { isImportable, openImport } from '../../imports/dropped-file.ts';
import { addFiles } from './upload-context.ts';
import { lineOf, takesAttachments, type UploadTarget } from './upload-target.ts';
import { Allowed } from '../../../components/allowed.tsx';
import { useClients } from '../../../store/clients.ts';

const EXTENSIONS = [...PRINTABLE_EXTENSIONS, '.zip'].join();

/** Opens the system's file picker. It needs a user gesture. */
export function pickFiles(
  extensions: string,
  onPick: (files: readonly File[]) => void,
  multiple = false,
): void {
  const input = Object.assign(document.createElement('input'), { type: 'file', multiple, hidden: true });
  // Phones and tablets disable every file whose extension they do not know.
  if (!matchMedia('(pointer: coarse)').matches) input.accept = extensions;
  input.oncancel = () => input.remove();
  input.onchange = () => {
    onPick([...(input.files ?? [])]);
    input.remove();
  };
  // Safari sends no events to an input outside the document.
  document.body.append(input);
  input.click();
}

/**
 * Returns a function that opens the file picker and uploads the choice.
 * @param onPick called once files are chosen, before they are uploaded
 */
export function usePickFiles(onPick?: () => void): (target: UploadTarget) => void {
  const { uploader } = useClients();
  const folder = useUploadFolder();
  return (target) =>
    pickFiles(
      takesAttachments(target) ? '' : EXTENSIONS,
      (files) => {
        onPick?.();
        // A store's export may be among the files for the Library.
        const table = target === 'library' ? files.find(isImportable) : undefined;
        void addFiles(
          uploader,
          files.filter((file) => file !== table),
          target,
          folder,
        );
        if (table) openImport(table);
      },
      !lineOf(target),
    );
}

export function PickFilesButton({
  target,
  label,
  onPick,
}: Readonly<{
  target: Extract<UploadTarget, string | { part: string }>;
  label?: string;
  onPick?: () => void;
}>) {
  const { t } = useTranslator();
  const pick = usePickFiles(onPick);
  return (
    <Allowed needs="files.upload">
      <button
        type="button"
        className={target === 'library' ? 'button primary' : 'button'}
        onClick={() => pick(target)}
      >
        <FileUp size={16} />
        {label ?? t(`files.pick.${typeof target === 'string' ? target : 'part'}`)}
      </button>
    </Allowed>
  );
}
