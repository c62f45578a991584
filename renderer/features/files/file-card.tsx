import { HardDrive, TriangleAlert } from 'lucide-react';
import { memo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { LibraryFile } from '#shared/domain/model.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { FileName } from '../../components/file-name.tsx';
import { InlineNotice } from '../../components/inline-notice.tsx';
import { Swatch } from '../../components/swatch.tsx';
import { routeHref } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { FileMenu, QueueButton } from './file-actions.tsx';
import { describeHolders, summarisePlates } from './selectors.ts';
import { Thumbnail } from './thumbnail.tsx';

export const FileCard = memo(function FileCard({ file }: Readonly<{ file: LibraryFile }>) {
  const { t, duration, roundedWeight, millimetres } = useTranslator();
  const { id, name, plates, printerModel, nozzleUm, tags } = file;
  const { estimateSeconds, weightMg, materials, colours } = summarisePlates(plates);
  const [colour = null, ...moreColours] = colours;
  return (
    <article className="card file-card" aria-label={t('files.card', { name })}>
      <Thumbnail file={file} />
      <div className="file-card-facts">
        <h2 className="file">
          <a href={routeHref('files', id)}>
            <FileName file={name} />
          </a>
        </h2>
        <p className="product">
          <Swatch hex={colour} more={moreColours} />
          {joinFacts(
            materials.length > 0 ? materials.join(', ') : t('files.unknownMaterial'),
            weightMg !== null && roundedWeight(weightMg),
            estimateSeconds !== null && duration(estimateSeconds * 1_000),
          )}
        </p>
        <p className="muted">
          {joinFacts(
            printerModel,
            nozzleUm !== null && millimetres(nozzleUm),
            plates.length > 1 && t('files.plateCount', { number: plates.length }),
          )}
        </p>
        <Holders file={file} />
        <Tags tags={tags} />
      </div>
      <div className="file-card-foot">
        <QueueButton file={file} />
        <FileMenu file={file} />
      </div>
      <InlineNotice scope={`file:${id}`} />
    </article>
  );
});

/** How many computers hold the file. `named` also lists them. */
export function Holders({ file, named = false }: Readonly<{ file: LibraryFile; named?: boolean }>) {
  const translator = useTranslator();
  const holders = useReplica(
    useShallow(({ health }) => health && describeHolders(translator, file.holders, health.members)),
  );
  if (holders === null) return null;
  const { text, names, isRedundant } = holders;
  const Icon = isRedundant ? HardDrive : TriangleAlert;
  return (
    <p className="file-holders" data-redundant={isRedundant}>
      <Icon size={13} />
      {named && isRedundant ? `${text}: ${names}` : text}
    </p>
  );
}

export function Tags({ tags }: Readonly<{ tags: readonly string[] }>) {
  if (tags.length === 0) return null;
  return (
    <ul className="file-tags">
      {tags.map((tag) => (
        <li key={tag} className="tag truncate">
          {tag}
        </li>
      ))}
    </ul>
  );
}
