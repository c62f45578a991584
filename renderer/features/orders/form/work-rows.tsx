import { Plus, X } from 'lucide-react';
import { useId } from 'react';
import { flushSync } from 'react-dom';
import { useFormContext, useWatch } from 'react-hook-form';
import { MAX_WORK_LINES } from '#shared/domain/orders/schema.ts';
import { TextField } from '../../../components/forms/fields.tsx';
import type { Values } from '../../../components/forms/resolver.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { splitKeys } from './lines.ts';
import { useSetValues } from './use-set-values.ts';
import { addWork, removeWork, workField } from './work.ts';

export const useWorkKeys = () => splitKeys(useWatch<Values>().work);

/** What the customer pays for besides parts, such as design or finishing. */
export function WorkRows() {
  const { t } = useTranslator();
  const { getValues, setFocus } = useFormContext<Values>();
  const setValues = useSetValues();
  const keys = useWorkKeys();
  const addId = useId();
  const add = () => {
    flushSync(() => setValues(addWork));
    setFocus(workField(splitKeys(getValues().work).at(-1) ?? '', 'name'));
  };
  const remove = (key: string) => {
    flushSync(() => setValues((values) => removeWork(values, key)));
    document.getElementById(addId)?.focus();
  };
  return (
    <div className="work-rows">
      {keys.map((key) => (
        <div key={key} className="work-row">
          <TextField
            name={workField(key, 'name')}
            label={t('sales.work.name')}
            placeholder={t('sales.work.example')}
          />
          <TextField name={workField(key, 'priceCents')} label={t('sales.work.price')} numeric />
          <button
            type="button"
            className="button icon quiet"
            aria-label={t('sales.work.remove')}
            title={t('sales.work.remove')}
            onClick={() => remove(key)}
          >
            <X size={15} />
          </button>
        </div>
      ))}
      {keys.length < MAX_WORK_LINES && (
        <button id={addId} type="button" className="button small" onClick={add}>
          <Plus size={15} />
          {t('sales.work.add')}
        </button>
      )}
    </div>
  );
}
