import { useId, useState } from 'react';
import {
  CONFLICT_SIDES,
  DATE_ORDERS,
  DECIMAL_MARKS,
  type ImportOptions,
  type ImportPreview,
} from '#shared/contract/import-export.ts';
import { CheckBox } from '../../components/check-box.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { formatImportField } from './format-import.ts';
import { withColumn } from './import-steps.ts';

export type MappingProps = Readonly<{
  planned: ImportPreview;
  options: ImportOptions;
  enabled: boolean;
  onChange: (options: ImportOptions) => void;
}>;

const hasError = ({ errors }: ImportPreview, ...codes: string[]) =>
  errors.some(({ reason }) => codes.includes(reason?.code ?? ''));

/** Shows which field each column of a CSV file goes to, and lets the user change it. */
export function ColumnMapping({ planned, options, enabled, onChange }: MappingProps) {
  const translator = useTranslator();
  const { t, locale } = translator;
  const { columns = [], fields = [] } = planned;
  // Does not follow later previews, which would close it while it has the focus.
  const [startsOpen] = useState(hasError(planned, 'columnsMissing', 'duplicateColumn'));
  if (columns.length === 0) return null;
  const mapped = columns.filter(({ field }) => field !== null).length;
  const hasExamples = columns.some(({ example }) => example !== '');
  const choices = fields
    .map((field) => ({ field, label: formatImportField(translator, field) }))
    .sort((a, b) => a.label.localeCompare(b.label, locale));
  return (
    <details className="plan-columns" open={startsOpen}>
      <summary>{t('imports.mapping.title', { mapped, all: columns.length })}</summary>
      <div className="mapping-list">
        <table className="mapping-rows">
          <thead>
            <tr>
              <th scope="col">{t('imports.mapping.column')}</th>
              {hasExamples && <th scope="col">{t('imports.mapping.example')}</th>}
              <th scope="col">{t('imports.mapping.field')}</th>
            </tr>
          </thead>
          <tbody>
            {columns.map((column, n) => {
              const { header, example } = column;
              const { field } = options.columns?.find((chosen) => chosen.header === header) ?? column;
              return (
                <tr key={`${n} ${header}`}>
                  <th scope="row" translate="no">
                    {header}
                  </th>
                  {hasExamples && (
                    <td className="muted" translate="no">
                      {example}
                    </td>
                  )}
                  <td>
                    <select
                      aria-label={t('imports.mapping.fieldFor', { header })}
                      value={field ?? ''}
                      disabled={!enabled}
                      onChange={({ target }) => onChange(withColumn(options, header, target.value || null))}
                    >
                      <option value="">{t('imports.mapping.ignore')}</option>
                      {choices.map((choice) => (
                        <option key={choice.field} value={choice.field}>
                          {choice.label}
                        </option>
                      ))}
                    </select>
                  </td>
                </tr>
              );
            })}
          </tbody>
        </table>
      </div>
    </details>
  );
}

const QUESTIONS = {
  dateOrder: { values: DATE_ORDERS, issue: 'ambiguousDate' },
  decimal: { values: DECIMAL_MARKS, issue: 'ambiguousNumber' },
  keep: { values: CONFLICT_SIDES, issue: 'changedSinceExport' },
} as const;

/** Asks how the file writes dates or numbers, or whose change counts. Shown only if the file leaves that open. */
export function QuestionField({
  name,
  planned,
  options,
  enabled,
  onChange,
}: MappingProps & Readonly<{ name: keyof typeof QUESTIONS }>) {
  const id = useId();
  const { t } = useTranslator();
  const { values, issue } = QUESTIONS[name];
  if (options[name] === undefined && !hasError(planned, issue)) return null;
  return (
    <div className="field">
      <label htmlFor={id}>{t(`imports.notation.${name}`)}</label>
      <select
        id={id}
        value={options[name] ?? ''}
        disabled={!enabled}
        onChange={({ target }) => onChange({ ...options, [name]: target.value })}
      >
        {options[name] === undefined && <option value="">{t('imports.notation.choose')}</option>}
        {values.map((value) => (
          <option key={value} value={value}>
            {t(`imports.notation.${value}`)}
          </option>
        ))}
      </select>
    </div>
  );
}

/** Asks which sheet of a workbook to import, if it has several. */
export function SheetField({ planned: { sheets = [] }, options, enabled, onChange }: MappingProps) {
  const id = useId();
  const { t } = useTranslator();
  if (sheets.length < 2) return null;
  return (
    <div className="field">
      <label htmlFor={id}>{t('imports.sheet')}</label>
      <select
        id={id}
        value={options.sheet ?? ''}
        disabled={!enabled}
        onChange={({ target }) => onChange({ sheet: target.value })}
      >
        {options.sheet === undefined && <option value="">{t('imports.notation.choose')}</option>}
        {sheets.map((name) => (
          <option key={name} value={name} translate="no">
            {name}
          </option>
        ))}
      </select>
    </div>
  );
}

const CONFIRMATIONS = {
  weights: { label: 'imports.confirmWeights', issues: ['implausibleTotal', 'implausibleRemaining'] },
  repeats: { label: 'imports.confirmRepeats', issues: ['repeatedSpool'] },
  prices: { label: 'imports.confirmPrices', issues: ['foreignPrice'] },
} as const;

/** Lets the user confirm the weights, spools or prices that the preview doubts. */
export function ConfirmationField({
  name,
  planned,
  options,
  enabled,
  onChange,
}: MappingProps & Readonly<{ name: keyof typeof CONFIRMATIONS }>) {
  const { t } = useTranslator();
  const { label, issues } = CONFIRMATIONS[name];
  const isConfirmed = options[name] !== undefined;
  if (!isConfirmed && !hasError(planned, ...issues)) return null;
  return (
    <CheckBox
      label={t(label)}
      checked={isConfirmed}
      onChange={(checked) => enabled && onChange({ ...options, [name]: checked ? 'confirmed' : undefined })}
    />
  );
}
