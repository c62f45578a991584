/** The files that are dropped on a form or chosen in it. */
import { FileUp } from 'lucide-react';
import { type ReactNode, useEffect, useEffectEvent } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import type { Attachment } from '#shared/domain/files/attachment-schema.ts';
import type { LibraryFile } from '#shared/domain/model.ts';
import { Allowed } from '../../../components/allowed.tsx';
import { useClients } from '../../../store/clients.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useUiStore } from '../../../store/ui-store.ts';
import { usePickFiles } from './file-picker.tsx';
import { UploadRow } from './upload-panel.tsx';
import { draftOf } from './upload-target.ts';
import type { Upload } from './upload.ts';

/** The uploads that the open form has not taken yet. */
export function useFormUploads(): readonly Upload[] {
  const draftId = useUiStore((ui) => ui.draftId);
  return useStore(
    useClients().uploader.store,
    useShallow(({ uploads }) => uploads.filter(({ target }) => draftOf(target) === draftId)),
  );
}

type FormUploadsProps = Readonly<{
  /** Called once for each file, when it is in the library. */
  onFile: (file: LibraryFile, copies: number) => void;
  /** Without it, only models and sliced files are taken. */
  onAttachment?: ((attachment: Attachment) => void) | undefined;
  /** Shown before the button. */
  children?: ReactNode;
}>;

/** An upload button, and the progress of the open form's uploads. */
export function FormUploads({ onFile, onAttachment, children }: FormUploadsProps) {
  const { t } = useTranslator();
  const { uploader } = useClients();
  const pickFiles = usePickFiles();
  const draft = useUiStore((ui) => ui.draftId) ?? '';
  const uploads = useFormUploads();
  const takeUploaded = useEffectEvent(() => {
    for (const { key, target, status, copies = 1 } of uploader.store.getState().uploads) {
      if (draftOf(target) !== draft || !('record' in status || 'attachment' in status)) continue;
      uploader.remove(key);
      if ('record' in status) onFile(status.record, copies);
      else onAttachment?.(status.attachment);
    }
  });
  useEffect(() => takeUploaded(), [uploads]);
  return (
    <>
      <div className="order-add">
        {children}
        <Allowed needs="files.upload">
          <button
            type="button"
            className="button"
            onClick={() => pickFiles({ draft, attaches: onAttachment !== undefined })}
          >
            <FileUp size={16} />
            {t('orderScreens.form.upload')}
          </button>
        </Allowed>
      </div>
      {uploads.length > 0 && (
        <ul className="order-uploads" aria-label={t('files.uploads.title')}>
          {uploads.map((upload) => (
            <UploadRow key={upload.key} upload={upload} />
          ))}
        </ul>
      )}
    </>
  );
}
