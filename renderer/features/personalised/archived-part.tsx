/** The page of a personalised part that has been archived with its order. */
import { Download } from 'lucide-react';
import type { ReactNode } from 'react';
import { fileIdsIn } from '#shared/domain/parts/schema.ts';
import { InlineNotice } from '../../components/inline-notice.tsx';
import { useLiveOrArchived } from '../../store/archive/use-archive.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useDownload } from '../files/file-actions.tsx';
import { Thumbnail } from '../files/thumbnail.tsx';

type ArchivedPartProps = Readonly<{ id: string; back: ReactNode; otherwise: ReactNode }>;

/** Shows `otherwise` if the archive does not have it either. Key it by `id`. */
export function ArchivedPart({ id, back, otherwise }: ArchivedPartProps) {
  const { t } = useTranslator();
  const part = useLiveOrArchived('parts', id);
  if (part === undefined) return null;
  if (part === null || part === 'failed' || part.personal === null) return otherwise;
  const files = fileIdsIn(part);
  return (
    <div className="file-page">
      {back}
      <header className="screen-head">
        <div className="screen-title">
          <h1 tabIndex={-1}>{part.name}</h1>
        </div>
      </header>
      <InlineNotice scope={`part:${id}`} />
      <section className="card page-part" aria-label={t('personalised.title')}>
        <p className="muted">
          {t(files.length > 0 ? 'personalised.archived' : 'personalised.archivedEmpty')}
        </p>
        {files.map((file) => (
          <ArchivedFile key={file} id={file} scope={`part:${id}`} />
        ))}
      </section>
    </div>
  );
}

function ArchivedFile({ id, scope }: Readonly<{ id: string; scope: string }>) {
  const { t } = useTranslator();
  const file = useLiveOrArchived('files', id);
  const download = useDownload(scope);
  if (!file || file === 'failed') return null;
  return (
    <div className="order-line-name">
      <Thumbnail file={file} />
      <button type="button" className="button" title={t('files.download')} onClick={() => download(file)}>
        <Download size={16} />
        {file.name}
      </button>
    </div>
  );
}
