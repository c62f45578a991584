import { useId, useRef } from 'react';
import { useFormContext, useWatch } from 'react-hook-form';
import type { PrinterInfo } from '#shared/contract/printer-status.ts';
import { formatNumberListInput } from '../../../components/forms/format-input.ts';
import type { Values } from '../../../components/forms/resolver.ts';
import { useSchemas } from '../../../components/forms/schemas/use-schemas.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { ConnectionFields } from './connection-fields.tsx';
import type { ConnectionForm } from './connection-form.ts';

/** The connection section of Add printer. It fills in the surrounding form, but never overwrites typed input. */
export function NewConnection({ form }: Readonly<{ form: ConnectionForm }>) {
  const { t } = useTranslator();
  const { decimal } = useSchemas();
  const headingId = useId();
  const { getValues, setValue, formState } = useFormContext<Values>();
  const hasChosen = useWatch({ control: form.control, name: 'kind' }) !== '';
  const typedModel = useWatch<Values>({ name: 'model' });
  const filled = useRef<Values>({});
  const pickedName = useRef('');
  const fill = ({ name, maker, model, nozzleUm, slots }: Partial<PrinterInfo>) => {
    const reported = {
      name: pickedName.current || name,
      maker,
      model,
      nozzlesUm: nozzleUm ? formatNumberListInput([nozzleUm], decimal, 1_000) : null,
      slots: slots?.toString(),
    };
    for (const [field, value] of Object.entries(reported)) {
      const initial = formState.defaultValues?.[field] ?? '';
      if (![initial, filled.current[field]].includes(getValues(field))) continue;
      filled.current[field] = value ?? initial;
      setValue(field, value ?? initial, { shouldDirty: true, shouldValidate: Boolean(value) });
    }
  };
  const pick = (name: string) => {
    pickedName.current = name;
    fill({});
  };
  return (
    <div className="new-connection" role="group" aria-labelledby={headingId}>
      <h3 id={headingId}>{t('connect.heading')}</h3>
      {!hasChosen && <p className="hint">{t('connect.optional')}</p>}
      <ConnectionFields form={form} model={typedModel} onPick={pick} onInfo={fill} />
    </div>
  );
}
