import { HardDrive, TriangleAlert, User } from 'lucide-react';
import { memo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { senderName } from '#shared/domain/access/names.ts';
import type { LibraryFile } from '#shared/domain/model.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { distinct, sum } from '#shared/lib/arrays.ts';
import { InlineNotice } from '../../components/inline-notice.tsx';
import { Swatch } from '../../components/swatch.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica, useTable } from '../../store/replica/replica-store.ts';
import { PartMenu, QueueButton } from './file-actions.tsx';
import { partHref, whyNoPlates } from './parts.ts';
import { describeHolders, firstThatFit, modelsFor, type PartRow } from './selectors.ts';
import { PartThumbnail } from './thumbnail.tsx';

export type RowProps = Readonly<{ row: PartRow }>;

export const PartCard = memo(function PartCard({ row }: RowProps) {
  const { duration } = useTranslator();
  const { id, name, plates, tags } = row;
  const seconds = plates[0]?.plate.estimateSeconds;
  return (
    <article className="card file-card" aria-label={name}>
      <PartThumbnail part={id} />
      <div className="file-card-facts">
        <h2>
          <a href={partHref(id)}>{name}</a>
        </h2>
        <Submitter row={row} />
        <Models {...row} />
        <Filament row={row} />
        <p className="muted">{seconds ? duration(seconds * 1_000) : null}</p>
        <MissingCopy row={row} />
        <Tags tags={tags} />
      </div>
      <div className="file-card-foot">
        <QueueButton row={row} />
        <PartMenu row={row} />
      </div>
      <InlineNotice scope={`part:${id}`} />
    </article>
  );
});

/** Whose part it is, unless it is the shop's. A class's parts often have one name. */
export function Submitter({ row: { part } }: RowProps) {
  const { t } = useTranslator();
  const name = useReplica(({ tables }) => senderName(tables, part.submittedBy));
  if (name === undefined) return null;
  const text = t('account.approval.submittedBy', { name });
  return (
    <p className="muted wrap file-submitter" title={text}>
      <span aria-hidden>
        <User size={13} /> {name}
      </span>
      <span className="sr-only">{text}</span>
    </p>
  );
}

/** The characters that fit on one line of the list. */
const MODELS_LENGTH = 20;

/** The shop's printer models that can print the plates. A plate for a model that the shop lacks shows that model. */
export function Models({ plates, part }: Pick<PartRow, 'plates' | 'part'>) {
  const { t, number, modelName } = useTranslator();
  const printers = useTable('printers');
  const names = plates.flatMap((plate) => {
    const { printerModel } = plate.file;
    const models = modelsFor(printers, plate);
    const usable = models.filter(({ blockers }) => blockers.length === 0).map(({ name }) => name);
    if (printerModel === null) return usable.length === models.length ? t('files.anyPrinter') : usable;
    return models.length > 0 ? usable : modelName(printerModel);
  });
  const all = distinct(names);
  if (all.length === 0)
    return (
      <span className="file-models">
        {part.template !== null
          ? t('personalised.template.title')
          : t(part.model && plates.length === 0 ? whyNoPlates(part) : 'files.noPrinter')}
      </span>
    );
  const shown = firstThatFit(all, MODELS_LENGTH);
  const more = all.slice(shown.length);
  return (
    <span className="file-models" title={all.join(', ')}>
      {shown.join(', ')}
      {more.length > 0 && (
        <>
          {' '}
          <span className="file-more" aria-hidden>
            +{number(more.length)}
          </span>
          <span className="sr-only">{more.join(', ')}</span>
        </>
      )}
    </span>
  );
}

/** What the part's first plate needs. */
export function Filament({ row: { plates } }: RowProps) {
  const { t, roundedWeight } = useTranslator();
  const filaments = plates[0]?.filaments ?? [];
  const [colour = null, ...moreColours] = distinct(
    filaments.flatMap(({ colourHex, defaultColour }) => (defaultColour ? [] : (colourHex ?? []))),
  );
  const weights = filaments.flatMap(({ weightMg }) => weightMg ?? []);
  if (filaments.length === 0) return null;
  const text = joinFacts(
    distinct(filaments.flatMap(({ material }) => material ?? [])).join(', ') || t('files.unknownMaterial'),
    weights.length === filaments.length && roundedWeight(sum(weights)),
  );
  return (
    <span className="product" title={text}>
      <Swatch hex={colour} more={moreColours} />
      <span className="wrap">{text}</span>
    </span>
  );
}

/** Marks a part with a file that has fewer copies than it could have. */
export function MissingCopy({ row: { files } }: RowProps) {
  const translator = useTranslator();
  const warning = useReplica(({ health }) => {
    const members = health?.members ?? [];
    return files
      .filter(({ holders }) => members.some(({ id }) => !holders.includes(id)))
      .map(({ holders }) => describeHolders(translator, holders, members))
      .find(({ isRedundant }) => !isRedundant)?.text;
  });
  if (warning === undefined) return null;
  return (
    <span role="img" className="file-holders" data-redundant={false} aria-label={warning} title={warning}>
      <TriangleAlert aria-hidden size={13} />
    </span>
  );
}

/** The computers that hold the file. */
export function Holders({ file }: Readonly<{ file: LibraryFile }>) {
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
      {isRedundant ? `${text}: ${names}` : text}
    </p>
  );
}

export function Tags({ tags }: Readonly<{ tags: readonly string[] }>) {
  if (tags.length === 0) return null;
  return (
    <ul className="file-tags">
      {tags.map((tag) => (
        <li key={tag} className="tag wrap">
          {tag}
        </li>
      ))}
    </ul>
  );
}
