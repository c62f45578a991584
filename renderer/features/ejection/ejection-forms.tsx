import { useFormContext, useWatch } from 'react-hook-form';
import { z } from 'zod';
import { hasKnownPath } from '#shared/domain/ejection/reach.ts';
import { printerEjectionFields } from '#shared/domain/ejection/schema.ts';
import type { Printer } from '#shared/domain/model.ts';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { formSchema, formValues } from '../../components/forms/entity-form.ts';
import { CheckboxField, Field, SelectField, TextField } from '../../components/forms/fields.tsx';
import { amount, WHOLE } from '../../components/forms/parse-input.ts';
import { pickChanged } from '../../components/forms/pick-changed.ts';
import type { Values } from '../../components/forms/resolver.ts';
import { useSchemas } from '../../components/forms/schemas/use-schemas.ts';
import { useAllows } from '../../store/access/auth-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { SnippetWarning } from './snippet-warning.tsx';

type PrinterProps = Readonly<{ printer: Printer }>;

/** With `isArea`, a person has just answered that only an area is cleared. */
export function EjectionSettings({ printer, isArea }: PrinterProps & Readonly<{ isArea?: boolean }>) {
  const { t } = useTranslator();
  const { decimal } = useSchemas();
  const { id } = printer;
  const limit = (name: 'maxEjectHeightMm' | 'maxCycles' | 'stackSize', placeholder?: string) => (
    <TextField
      name={name}
      label={t(`ejection.settings.${name}`)}
      placeholder={placeholder}
      width={2}
      numeric
    />
  );
  return (
    <CommandForm
      edits
      title={t('ejection.settings.title', { printer: id })}
      description={t('ejection.settings.description')}
      submit={t('forms.save')}
      schema={formSchema(printerEjectionFields, decimal)}
      defaults={formValues(printerEjectionFields, decimal, {
        ...printer,
        clears: isArea ? 'area' : printer.clears === 'assumed' ? 'plate' : printer.clears,
      })}
      // The answer is on screen beside the G-code, so saving confirms it.
      command={(body, changed) => ({
        type: 'printer.edit',
        id,
        ...pickChanged(body, changed),
        clears: body.clears,
      })}
    >
      <CheckboxField name="selfClearing" label={t('ejection.settings.selfClearing')} />
      {limit('maxEjectHeightMm', t('ejection.settings.noLimit'))}
      {limit('maxCycles')}
      {limit('stackSize', t('ejection.settings.noChanger'))}
      <SnippetField printer={printer} />
      <ReachFields printer={printer} />
    </CommandForm>
  );
}

function SnippetField({ printer }: PrinterProps) {
  const { t } = useTranslator();
  const { register, formState } = useFormContext<Values>();
  const typed = useWatch<Record<string, string>>({ name: 'ejectSnippet' });
  const isAdmin = useAllows()('settings.manage');
  return (
    <Field
      name="ejectSnippet"
      label={t('ejection.settings.ejectSnippet')}
      hint={t(isAdmin ? 'ejection.settings.snippetHint' : 'ejection.settings.adminOnly')}
    >
      {(control) => (
        <>
          <textarea
            {...control}
            {...register('ejectSnippet')}
            className="gcode"
            rows={7}
            readOnly={!isAdmin}
            spellCheck={false}
            autoCapitalize="off"
          />
          <div role="status">
            {!formState.errors.ejectSnippet && (
              <SnippetWarning printer={{ ...printer, ejectSnippet: typed }} />
            )}
          </div>
        </>
      )}
    </Field>
  );
}

const AREA_EDGES = ['clearsFromXMm', 'clearsToXMm', 'clearsFromYMm', 'clearsToYMm'] as const;

/** Asks for the width of what pushes if the moves can be followed, and otherwise for what is cleared. */
function ReachFields({ printer }: PrinterProps) {
  const { t } = useTranslator();
  const { ejectSnippet = '', stackSize = '', clears } = useWatch<Record<string, string>>();
  if (hasKnownPath({ ...printer, ejectSnippet, stackSize: Number(stackSize) || null }))
    return (
      <TextField
        name="pusherWidthMm"
        label={t('ejection.settings.pusherWidthMm')}
        hint={t('ejection.settings.pusherHint')}
        numeric
      />
    );
  return (
    <>
      <SelectField
        name="clears"
        label={t('ejection.settings.clears')}
        hint={t('ejection.settings.clearsHint')}
      >
        <option value="">{t('ejection.clears.unknown')}</option>
        <option value="plate">{t('ejection.clears.plate')}</option>
        <option value="area">{t('ejection.clears.area')}</option>
      </SelectField>
      {clears === 'area' &&
        AREA_EDGES.map((name) => (
          <TextField
            key={name}
            name={name}
            label={t(`ejection.settings.${name}`)}
            placeholder={t('ejection.settings.edge')}
            width={3}
            numeric
          />
        ))}
    </>
  );
}

export function RefillStack({ printer: { id, stackSize } }: PrinterProps) {
  const { t } = useTranslator();
  const { decimal } = useSchemas();
  return (
    <CommandForm
      title={t('ejection.refill.title', { printer: id })}
      submit={t('ejection.refill.action')}
      schema={z.object({ plates: amount(z.int().min(0), WHOLE, decimal) })}
      defaults={{ plates: String(stackSize ?? 0) }}
      command={({ plates }) => ({ type: 'printer.refill', id, plates })}
    >
      <TextField name="plates" label={t('ejection.refill.plates')} hint={t('ejection.refill.hint')} numeric />
    </CommandForm>
  );
}
