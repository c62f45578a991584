import { FlaskConical, Info, LockOpen } from 'lucide-react';
import { useController } from 'react-hook-form';
import type { Printer } from '#shared/domain/model.ts';
import { lacks } from '#shared/drivers/manifest.ts';
import { DRIVER_KINDS, type DriverKind, MANIFESTS } from '#shared/drivers/manifests.ts';
import { Field } from '../../../components/forms/fields.tsx';
import type { Values } from '../../../components/forms/resolver.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { BY_HAND } from './connection-form.ts';
import { RecordButton } from './experimental.tsx';

/** Sorted, so that a brand's printers are together whichever protocol they speak. */
const CHOICES = DRIVER_KINDS.flatMap((kind) => {
  const { name, otherNames = [] } = MANIFESTS[kind];
  return [{ kind, label: name, value: kind }, ...otherNames.map((label) => ({ kind, label, value: label }))];
}).sort((a, b) => a.label.localeCompare(b.label, 'en'));

/** Chooses a driver by its name, or by that of a printer which uses it. */
export function KindField({ isNew }: Readonly<{ isNew: boolean }>) {
  const { t } = useTranslator();
  const { field: kind } = useController<Values>({ name: 'kind' });
  const { field: brand } = useController<Values>({ name: 'brand' });
  const pick = (value: string) => {
    const choice = CHOICES.find((candidate) => candidate.value === value);
    kind.onChange(choice?.kind ?? value);
    brand.onChange(choice?.label ?? '');
  };
  return (
    <Field name="kind" label={t('connect.kind')}>
      {(control) => (
        <select
          {...control}
          name="kind"
          value={CHOICES.find(({ label }) => label === brand.value)?.value ?? kind.value}
          onChange={(event) => pick(event.target.value)}
        >
          <option value="" hidden>
            {t('connect.choose')}
          </option>
          {CHOICES.map(({ value, label }) => (
            <option key={value} value={value}>
              {label}
            </option>
          ))}
          {isNew && <option value={BY_HAND}>{t('connect.byHand')}</option>}
        </select>
      )}
    </Field>
  );
}

/** The missing capabilities that make work for a person. */
const LIMITS = ['deletion', 'startAnswer'] as const;

/** What to know before relying on a driver. */
export function KindNotes({ kind, printer }: Readonly<{ kind: DriverKind; printer: Printer | undefined }>) {
  const { t } = useTranslator();
  const { traits, fields } = MANIFESTS[kind];
  return (
    <div className="connection-notes" aria-live="polite">
      {!fields.secret && (
        <p>
          <LockOpen size={15} />
          <span>
            <strong>{t('connect.open.label')}</strong> {t('connect.open.help')}
          </span>
        </p>
      )}
      {LIMITS.filter((limit) => lacks(MANIFESTS[kind], limit)).map((limit) => (
        <p key={limit}>
          <Info size={15} />
          <span>{t(`connect.lacks.${limit}`)}</span>
        </p>
      ))}
      {traits.experimental && (
        <p>
          <FlaskConical size={15} />
          <span>
            <strong>{t('connect.experimental.label')}.</strong> {t('connect.experimental.help')}{' '}
            {printer?.connection?.kind !== kind && t('connect.experimental.record')}
          </span>
        </p>
      )}
      {traits.experimental && printer?.connection?.kind === kind && <RecordButton id={printer.id} />}
    </div>
  );
}
