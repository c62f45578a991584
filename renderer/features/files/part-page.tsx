import { ArrowLeft, Pencil, SearchX } from 'lucide-react';
import { useMemo } from 'react';
import { formatPlateRef } from '#shared/domain/jobs/files.ts';
import { ANY_TIME } from '#shared/domain/jobs/search.ts';
import { withFile } from '#shared/domain/parts/plates.ts';
import { isOutdated, type Part } from '#shared/domain/parts/schema.ts';
import { stockKey } from '#shared/domain/parts/stock.ts';
import { hasModel } from '#shared/domain/slicing/tasks.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { DialogButton } from '../../components/dialog-button.tsx';
import { EmptyState } from '../../components/empty-state.tsx';
import { InlineNotice } from '../../components/inline-notice.tsx';
import { LoadMore } from '../../components/load-more.tsx';
import { routeHref, useRoute } from '../../shell/route.ts';
import { useAllows } from '../../store/access/auth-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useTable } from '../../store/replica/replica-store.ts';
import { openDialog } from '../../store/ui-store.ts';
import { FinishedJobActions } from '../jobs/archive/archive-section.tsx';
import { JobActions } from '../jobs/job-actions.tsx';
import type { JobProps } from '../jobs/job-row.tsx';
import { JobList } from '../jobs/job-table.tsx';
import { isOpen } from '../jobs/selectors.ts';
import { useHistorySearch } from '../jobs/use-history-search.ts';
import { formatComing, MadeOfName } from '../stock/figures.tsx';
import { useLevels } from '../stock/levels.ts';
import { PartMenu, QueueButton } from './file-actions.tsx';
import { EarlierVersions, SupersededNote } from './new-version.tsx';
import { Submitter } from './part-card.tsx';
import { useLibrary, useShownPart } from './parts.ts';
import { PlateDetails } from './plate-details.tsx';
import { historyOf, modelsFor, modelsOf, type PartRow, rowOf } from './selectors.ts';
import { Suggestions } from './suggestions.tsx';
import { PartThumbnail } from './thumbnail.tsx';
import { PickFilesButton } from './uploads/file-picker.tsx';
import { ArchivedPart } from '../personalised/archived-part.tsx';
import { MadeFor } from '../personalised/made-for.tsx';
import { TemplatePanel } from '../personalised/template.tsx';
import { ModelPanel } from '../models/model-panel.tsx';

type PartProps = Readonly<{ part: Part }>;

/** The plates, stock and jobs of the part that the route names. */
export function PartPage() {
  const { t } = useTranslator();
  const library = useLibrary();
  const part = useShownPart();
  const { item } = useRoute();
  const mayChange = useAllows()('part.edit');
  const back = (
    <a className="back" href={routeHref('files')}>
      <ArrowLeft aria-hidden size={15} />
      {t('shell.screens.files')}
    </a>
  );
  if (part === undefined) {
    const missing = (
      <EmptyState
        level={1}
        icon={<SearchX aria-hidden size={32} />}
        title={t('files.page.missing')}
        action={back}
      >
        {t('forms.gone.part')}
      </EmptyState>
    );
    return item === null ? missing : <ArchivedPart key={item} id={item} back={back} otherwise={missing} />;
  }
  const isCurrent = part.supersededBy === null;
  const row = rowOf(library, { ...part, supersededBy: null });
  const revisions = part.plates
    .filter((entry) => entry.replacedBy !== null || isOutdated(part, entry))
    .flatMap((entry) => withFile(library, entry) ?? []);
  return (
    <div className="file-page">
      {back}
      <header className="screen-head">
        <div className="screen-title">
          <h1 tabIndex={-1}>{part.name}</h1>
          {mayChange && (
            <button
              type="button"
              className="button icon quiet"
              aria-label={t('files.rename')}
              title={t('files.rename')}
              onClick={() => openDialog({ form: 'part.edit', id: part.id })}
            >
              <Pencil size={15} />
            </button>
          )}
        </div>
        <div className="screen-actions">
          {isCurrent && part.personal === null && <QueueButton row={row} kind="primary" />}
          <PartMenu row={row} />
        </div>
      </header>
      <Submitter row={row} />
      <InlineNotice scope={`part:${part.id}`} />
      <SupersededNote part={part} />
      <Suggestions about={[part.id]} />
      {part.template !== null && <TemplatePanel part={part} />}
      {!hasModel(part) && <MadeFor part={part} />}
      {hasModel(part) && isCurrent && (
        <section className="card page-part" aria-label={t('slicing.model')}>
          <ModelPanel key={part.id} part={part} />
        </section>
      )}
      <div className="file-columns" hidden={part.template !== null}>
        <section className="card page-part" aria-label={t('parts.plates')}>
          <h2>{t('parts.plates')}</h2>
          {row.plates.map((plate) => (
            <PlateDetails key={formatPlateRef(plate)} row={row} plate={plate} />
          ))}
          {isCurrent && (
            <div className="plate-add">
              <LackingModels row={row} />
              {part.personal === null && <PickFilesButton target={{ part: part.id }} />}
            </div>
          )}
          {revisions.length > 0 && (
            <details>
              <summary>{t('files.page.revisions', { count: revisions.length })}</summary>
              {revisions.toReversed().map((plate) => (
                <PlateDetails key={formatPlateRef(plate)} row={row} plate={plate} />
              ))}
            </details>
          )}
          <EarlierVersions part={part} />
        </section>
        {isCurrent && part.personal === null && <Stock part={part} />}
      </div>
      <PartJobs part={part} />
    </div>
  );
}

function LackingModels({ row: { plates } }: Readonly<{ row: PartRow }>) {
  const { t, andList } = useTranslator();
  const printers = useTable('printers');
  const models = plates.flatMap((plate) => modelsFor(printers, plate));
  const lacking = [...modelsOf(printers).keys()].filter(
    (model) => !models.some(({ name, blockers }) => name === model && blockers.length === 0),
  );
  return (
    <p className="muted">{lacking.length > 0 && t('files.page.lacking', { models: andList(lacking) })}</p>
  );
}

function Stock({ part }: PartProps) {
  const { id, model } = part;
  const levels = useLevels(part);
  const translator = useTranslator();
  const { t, number } = translator;
  const title = t('files.columns.stock');
  return (
    <section className="card page-part part-stock" aria-label={title}>
      {model === null && <PartThumbnail part={id} />}
      <h2>{title}</h2>
      {levels.length === 0 && <p className="muted">{t('files.page.noStock')}</p>}
      {levels.map((level) => (
        <div key={stockKey(level)}>
          <p className="product">
            {level.material === null && level.colours.length === 0 ? (
              t('files.unknownMaterial')
            ) : (
              <MadeOfName made={level} />
            )}
            <strong>{number(level.onHand)}</strong>
          </p>
          <p className="muted">
            {joinFacts(
              level.allocated > 0 && t('stock.allocated', { number: number(level.allocated) }),
              formatComing(translator, level),
            )}
          </p>
        </div>
      ))}
      <DialogButton needs="part.count" dialog={{ form: 'part.count', id }}>
        {t('files.page.count')}
      </DialogButton>
    </section>
  );
}

function HistoryActions({ job }: JobProps) {
  return isOpen(job.status) ? <JobActions job={job} /> : <FinishedJobActions job={job} />;
}

function PartJobs({ part: { id } }: PartProps) {
  const { t } = useTranslator();
  const current = useTable('jobs');
  const query = { text: '', status: null, ...ANY_TIME, part: id };
  const { found, searching, failed, progress, loadMore } = useHistorySearch(query);
  const jobs = useMemo(() => historyOf(id, current, found), [id, current, found]);
  const isComplete = progress !== null && progress.scanned === progress.total;
  const title = t('files.page.jobs');
  return (
    <section aria-label={title}>
      <h2 className="section-title">{title}</h2>
      {jobs.length > 0 && <JobList label={title} jobs={jobs} actions={HistoryActions} />}
      {jobs.length === 0 && isComplete && <p className="muted">{t('files.page.noJobs')}</p>}
      <LoadMore
        hasMore={failed || (progress !== null && !isComplete)}
        loading={searching}
        failed={failed}
        onLoad={loadMore}
      />
    </section>
  );
}
