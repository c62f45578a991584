import { FileUp } from 'lucide-react';
import { PRINTABLE_EXTENSIONS } from '#shared/contract/library.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useUploadFolder } from '../folders.tsx';
import { addFiles } from './upload-context.ts';
import type { UploadTarget } from './uploader.ts';
import { Allowed } from '../../../components/allowed.tsx';
import { useClients } from '../../../store/clients.ts';

const EXTENSIONS = [...PRINTABLE_EXTENSIONS, '.zip'].join();

/** Returns a function that opens the system's file picker and uploads the choice. It needs a user gesture. */
export function usePickFiles(): (target: UploadTarget) => void {
  const { uploader } = useClients();
  const folder = useUploadFolder();
  return (target) => {
    const input = Object.assign(document.createElement('input'), {
      type: 'file',
      multiple: true,
      hidden: true,
    });
    // Phones and tablets disable every file whose extension they do not know.
    if (!matchMedia('(pointer: coarse)').matches) input.accept = EXTENSIONS;
    input.oncancel = () => input.remove();
    input.onchange = () => {
      void addFiles(uploader, [...(input.files ?? [])], target, folder);
      input.remove();
    };
    // Safari sends no events to an input outside the document.
    document.body.append(input);
    input.click();
  };
}

export function PickFilesButton({
  target,
  label,
}: Readonly<{ target: Extract<UploadTarget, string | { part: string }>; label?: string }>) {
  const { t } = useTranslator();
  const pickFiles = usePickFiles();
  return (
    <Allowed needs="files.upload">
      <button
        type="button"
        className={target === 'library' ? 'button primary' : 'button'}
        onClick={() => pickFiles(target)}
      >
        <FileUp size={16} />
        {label ?? t(`files.pick.${typeof target === 'string' ? target : 'part'}`)}
      </button>
    </Allowed>
  );
}
