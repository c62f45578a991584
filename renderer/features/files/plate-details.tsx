import { TriangleAlert } from 'lucide-react';
import { formatBlocker, formatFix } from '#shared/contract/blocker-messages.ts';
import { modelOf } from '#shared/dispatch/missing-plates.ts';
import { mayBeCut, type PlateFilament } from '#shared/domain/files/schema.ts';
import { plateName } from '#shared/domain/jobs/figures.ts';
import type { LibraryFile } from '#shared/domain/model.ts';
import { latestRevision, type LibraryPlate } from '#shared/domain/parts/plates.ts';
import { isSameSetup } from '#shared/domain/parts/suggestions.ts';
import type { Blocker } from '#shared/domain/preflight/schema.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { Fact } from '../../components/fact.tsx';
import { InlineNotice } from '../../components/inline-notice.tsx';
import { Swatch } from '../../components/swatch.tsx';
import { useAllows } from '../../store/access/auth-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useRecord, useTable } from '../../store/replica/replica-store.ts';
import { CommandButton } from '../today/buttons.tsx';
import { AcceptFile, PlateMenu } from './file-actions.tsx';
import { Holders, Tags } from './part-card.tsx';
import { PlateQuantity } from './plate-quantity.tsx';
import { modelsFor, type PartRow } from './selectors.ts';
import { Thumbnail } from './thumbnail.tsx';
import { Warning } from '../models/model-facts.tsx';
import { ProfileInUse } from '../models/profile-test.tsx';

type FileProps = Readonly<{ file: LibraryFile }>;
type PlateProps = Readonly<{ row: PartRow; plate: LibraryPlate }>;

/** One plate on its part's page. */
export function PlateDetails({ row, plate }: PlateProps) {
  const { t, duration, millimetres, dateAndTime, modelName } = useTranslator();
  const { file, plateIndex, filaments } = plate;
  const { estimateSeconds, objectCount, plateType, changer, scan } = plate.plate;
  const name = plateName(file, plateIndex);
  const objects = objectCount !== null && t('files.objects', { count: objectCount });
  const isCurrent = useRecord('parts', row.id)?.supersededBy === null;
  const times = scan?.repeats ?? 1;
  return (
    <section className="file-plate" aria-label={name}>
      <Thumbnail file={file} plateIndex={plateIndex} />
      <div>
        <h3>{file.printerModel ? modelName(file.printerModel) : t('files.anyPrinter')}</h3>
        <p className="muted">
          {joinFacts(
            // Revisions often differ in nothing else that is shown.
            plate.replacedBy !== null && dateAndTime(file.createdAt),
            ...nozzlesOf(file).map((um) => millimetres(um)),
            estimateSeconds !== null && duration(estimateSeconds * 1_000),
            objects && (times > 1 ? t('files.page.repeats', { objects, times }) : objects),
            plateType ?? false,
            changer !== undefined && t('files.page.changer', { changer }),
          )}
        </p>
        {filaments.map((filament) => (
          <FilamentLine key={filament.tool} file={file} filament={filament} />
        ))}
        <details>
          <summary className="muted wrap">{name}</summary>
          <FileDetails file={file} />
        </details>
        {file.profile !== null && <ProfileInUse file={file} />}
        {plate.slice?.warnings.map((text) => (
          <Warning key={text} text={text} />
        ))}
        {plate.replacedBy === null && <PlateBlockers plate={plate} name={row.name} />}
        {!file.acceptedAsWhole && mayBeCut(file) && <AcceptFile file={file} />}
        <InlineNotice scope={`file:${file.id}`} />
      </div>
      <div className="plate-actions">
        {isCurrent && <PlateQuantity plate={plate} of={row.id} />}
        {isCurrent && <Replace row={row} plate={plate} />}
        <PlateMenu row={row} plate={plate} />
      </div>
    </section>
  );
}

type BlockersProps = Readonly<{
  plate: LibraryPlate;
  /** What to call the plate's part. */
  name: string;
  /** Only these models matter, as `MissingPlates` names them. */
  among?: readonly string[];
}>;

/** Why models that the plate is sliced for cannot print it, and what to do about that. */
export function PlateBlockers({ plate, name, among }: BlockersProps) {
  const translator = useTranslator();
  const { t, andList } = translator;
  const explain = (blocker: Blocker) =>
    `${formatBlocker(translator, blocker)}. ${formatFix(translator, blocker)}.`;
  const blocked = modelsFor(useTable('printers'), plate).filter(
    ({ printer, blockers }) => blockers.length > 0 && (among?.includes(modelOf(printer)) ?? true),
  );
  return [...Map.groupBy(blocked, ({ blockers }) => blockers.map(explain).join(' '))].map(
    ([reason, models]) => (
      <p key={reason} className="printer-alert">
        <TriangleAlert size={14} />
        {t('files.page.blocked', { name, models: andList(models.map((model) => model.name)), reason })}
      </p>
    ),
  );
}

/** Brings an earlier revision back, or makes a plate the revision of an older one for the same printer. */
function Replace({ row: { part, plates }, plate }: PlateProps) {
  const { t } = useTranslator();
  const old = plate.replacedBy
    ? latestRevision(part, plate)
    : plates.findLast((other) => other.file.createdAt < plate.file.createdAt && isSameSetup(other, plate));
  if (!useAllows()('part.edit') || !old?.fileId || (plate.slice && !plate.replacedBy)) return null;
  const replaces = { fileId: old.fileId, plate: old.plateIndex };
  return (
    <CommandButton
      needs="part.setPlate"
      command={{
        type: 'part.setPlate',
        id: part.id,
        fileId: plate.fileId,
        plate: plate.plateIndex,
        replaces,
      }}
    >
      {t(plate.replacedBy ? 'files.page.useAgain' : 'files.page.replaceOlder')}
    </CommandButton>
  );
}

/** Every nozzle size that the file uses, in µm. */
const nozzlesOf = ({ nozzleUm, plates }: LibraryFile) =>
  distinct([
    nozzleUm,
    ...plates.flatMap(({ filaments }) => filaments.map((filament) => filament.nozzleUm)),
  ]).filter((um) => typeof um === 'number');

function FilamentLine({ file, filament }: FileProps & Readonly<{ filament: PlateFilament }>) {
  const { t, grams, millimetres } = useTranslator();
  const {
    tool,
    material,
    colourHex,
    defaultColour,
    weightMg,
    flushMg,
    side,
    nozzleUm = file.nozzleUm,
  } = filament;
  const hasTools = file.plates.some(({ filaments }) => filaments.some((sibling) => sibling.tool > 0));
  return (
    <p className="product">
      <Swatch hex={defaultColour ? null : colourHex} />
      {joinFacts(
        hasTools && t('files.page.tool', { number: tool + 1 }),
        material ?? t('files.unknownMaterial'),
        weightMg !== null && grams(weightMg),
        flushMg !== undefined && t('files.page.flushed', { weight: grams(flushMg) }),
        side !== undefined && t(`files.page.side.${side}`),
        nozzleUm !== null && nozzlesOf(file).length > 1 && millimetres(nozzleUm).replace(' ', '\u00a0'),
        defaultColour === true && t('files.page.defaultColour'),
      )}
    </p>
  );
}

function FileDetails({ file }: FileProps) {
  const { t, fileSize, dateAndTime } = useTranslator();
  const { slicer, slicerVersion, tags } = file;
  return (
    <dl className="printer-facts">
      <Fact name={t('files.page.file')}>{file.name}</Fact>
      <Fact name={t('files.page.slicer')}>{slicer && `${slicer} ${slicerVersion ?? ''}`}</Fact>
      <Fact name={t('ejection.file.label')}>{file.ejects ? t('ejection.file.marked') : null}</Fact>
      <Fact name={t('files.page.size')}>{fileSize(file.sizeBytes)}</Fact>
      <Fact name={t('files.page.added')}>{dateAndTime(file.createdAt)}</Fact>
      <Fact name={t('files.page.stored')}>
        <Holders file={file} />
      </Fact>
      <Fact name={t('forms.fields.folder')}>{file.folder}</Fact>
      <Fact name={t('files.tags')}>{tags.length === 0 ? null : <Tags tags={tags} />}</Fact>
    </dl>
  );
}
