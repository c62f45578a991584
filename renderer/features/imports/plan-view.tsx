import { CircleAlert, TriangleAlert } from 'lucide-react';
import { useId } from 'react';
import {
  FILE_KINDS,
  type FileKind,
  type FileNote,
  type ImportOptions,
  type ImportPreview,
} from '#shared/contract/import-export.ts';
import { CheckBox } from '../../components/check-box.tsx';
import { TextWithIds } from '../../components/text-with-ids.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import {
  formatImportIssue,
  formatFilePosition,
  formatImportPlan,
  toPreviewRows,
  formatFileError,
} from './format-import.ts';
import {
  ColumnMapping,
  ConfirmationField,
  type MappingProps,
  QuestionField,
  SheetField,
} from './column-mapping.tsx';
import { CurrencyOffer } from './currency-offer.tsx';
import { currencyOfImport } from './currency.ts';
import type { SelectedFile } from './import-steps.ts';

type PlanViewProps = Readonly<{
  planned: ImportPreview;
  chosen: SelectedFile;
  enabled: boolean;
  /** Called when the user overrides the detected file kind. */
  onKind: (kind: FileKind) => void;
  onOptions: (options: ImportOptions) => void;
}>;

/** Import preview: a summary followed by the changes per record, or by the errors. */
export function PlanView(props: PlanViewProps) {
  const { planned, chosen, enabled, onOptions } = props;
  const mapping = { planned, enabled, options: chosen.options ?? {}, onChange: onOptions };
  const translator = useTranslator();
  const { t } = translator;
  const { errors, warnings, ignored, counts } = planned;
  const needsSheet = errors[0]?.reason?.code === 'chooseSheet';
  return (
    <div className="plan">
      <SheetField {...mapping} />
      {!needsSheet && <KindField {...props} />}
      <CurrencyOffer currency={currencyOfImport(planned)} onChanged={() => onOptions(mapping.options)} />
      <ColumnMapping key={planned.kind} {...mapping} />
      <QuestionField name="dateOrder" {...mapping} />
      <QuestionField name="decimal" {...mapping} />
      <QuestionField name="keep" {...mapping} />
      <ConfirmationField name="weights" {...mapping} />
      <ConfirmationField name="repeats" {...mapping} />
      <ConfirmationField name="prices" {...mapping} />
      <p className="plan-summary" role="status" data-invalid={counts.errors > 0}>
        {counts.errors > 0 && <CircleAlert size={16} />}
        {formatImportPlan(translator, planned)}
      </p>
      {ignored.length > 0 && (
        <p className="muted plan-ignored">{t('imports.ignored', { columns: ignored.join(', ') })}</p>
      )}
      {counts.errors > 0 ? (
        formatFileError(translator, planned) === null && (
          <Notes
            title={t('imports.errorsTitle')}
            notes={errors}
            more={counts.errors - errors.length}
            isError
          />
        )
      ) : (
        <Rows {...mapping} />
      )}
      {warnings.length > 0 && (
        <Notes title={t('imports.warningsTitle')} notes={warnings} more={counts.warnings - warnings.length} />
      )}
    </div>
  );
}

function KindField({ planned: { kind, sure, preset }, chosen, enabled, onKind }: PlanViewProps) {
  const id = useId();
  const { t } = useTranslator();
  const hints = [
    ...(sure ? [] : [t(kind === null ? 'imports.chooseFileType' : 'imports.detected')]),
    ...(preset ? [t(`imports.presets.${preset}`)] : []),
    ...(kind === 'orders' ? [t('imports.discarded')] : []),
  ];
  return (
    <div className="field plan-kind">
      <label htmlFor={id}>{t('imports.fileType')}</label>
      <select
        id={id}
        value={chosen.kind ?? kind ?? ''}
        disabled={!enabled}
        aria-describedby={hints.length > 0 ? `${id}-below` : undefined}
        onChange={(event) => {
          const next = FILE_KINDS.find((option) => option === event.target.value);
          if (next !== undefined) onKind(next);
        }}
      >
        {kind === null && <option value="">{t('imports.notRecognised')}</option>}
        {FILE_KINDS.map((option) => (
          <option key={option} value={option}>
            {t(`imports.kinds.${option}`)}
          </option>
        ))}
      </select>
      {hints.length > 0 && (
        <p id={`${id}-below`} className="hint">
          {hints.join(' ')}
        </p>
      )}
    </div>
  );
}

type NotesProps = Readonly<{ title: string; notes: readonly FileNote[]; more: number; isError?: boolean }>;

function Notes({ title, notes, more, isError = false }: NotesProps) {
  const id = useId();
  const translator = useTranslator();
  const { t, number } = translator;
  return (
    <section aria-labelledby={id}>
      <h3 id={id} className="plan-title">
        {!isError && <TriangleAlert size={14} />}
        {title}
      </h3>
      <ul className="plan-list" tabIndex={0} aria-labelledby={id}>
        {notes.map((note, n) => (
          // Messages are not unique.
          <li key={`${n} ${note.message}`}>
            {formatFilePosition(translator, note) !== '' && (
              <span className="plan-place">{formatFilePosition(translator, note)}</span>
            )}
            <span>{formatImportIssue(translator, note)}</span>
          </li>
        ))}
        {more > 0 && <li className="muted">{t('imports.more', { number: number(more) })}</li>}
      </ul>
    </section>
  );
}

function Rows({ planned, options, enabled, onChange }: MappingProps) {
  const translator = useTranslator();
  const { t } = translator;
  const { creates, changes, counts, kind, preset } = planned;
  const { cancelled = [] } = options;
  const more = counts.creates + counts.changes - creates.length - changes.length;
  if (counts.creates + counts.changes === 0) return null;
  const tick = (number: string, isTicked: boolean) => {
    const others = cancelled.filter((other) => other !== number);
    if (enabled) onChange({ ...options, cancelled: isTicked ? others : [...others, number] });
  };
  return (
    <>
      {kind === 'orders' && counts.creates > 0 && (
        <p className="muted">
          {preset === 'etsy' && `${t('imports.untickEtsy')} `}
          {t('imports.untick')}
        </p>
      )}
      <div className="plan-list" tabIndex={0} role="region" aria-label={t('imports.preview')}>
        <table className="plan-rows">
          <thead>
            <tr>
              <th scope="col">{t('imports.record')}</th>
              <th scope="col">{t('imports.action')}</th>
              <th scope="col">{t('imports.source')}</th>
            </tr>
          </thead>
          <tbody>
            {toPreviewRows(translator, planned).map(({ position, id, number, isNew, description }, n) => {
              const isCancelled = number !== undefined && cancelled.includes(number);
              return (
                <tr key={`${n} ${number ?? id}`}>
                  <th scope="row">
                    {number === undefined ? (
                      <TextWithIds>{id}</TextWithIds>
                    ) : (
                      <CheckBox
                        label={t('imports.printOrder', { number })}
                        checked={!isCancelled}
                        onChange={(isTicked) => tick(number, isTicked)}
                      />
                    )}
                  </th>
                  <td>
                    <span className="plan-mark" data-new={isNew && !isCancelled}>
                      {t(isCancelled ? 'imports.isCancelled' : isNew ? 'imports.isNew' : 'imports.changes')}
                    </span>{' '}
                    {description}
                  </td>
                  <td className="muted">{position}</td>
                </tr>
              );
            })}
          </tbody>
        </table>
        {more > 0 && <p className="muted">{t('imports.more', { number: translator.number(more) })}</p>}
      </div>
    </>
  );
}
