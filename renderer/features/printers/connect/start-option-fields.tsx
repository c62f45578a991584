import { useWatch } from 'react-hook-form';
import { type DriverKind, MANIFESTS } from '#shared/drivers/manifests.ts';
import { optionFor } from '#shared/drivers/start-options.ts';
import { SelectField } from '../../../components/forms/fields.tsx';
import { MoreFields } from '../../../components/forms/more-fields.tsx';
import type { Values } from '../../../components/forms/resolver.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { startOptionField } from './connection-form.ts';

/** The start options that a model has. An empty value means its default. */
export function StartOptionFields({ kind, model }: Readonly<{ kind: DriverKind; model: string }>) {
  const { t, language } = useTranslator();
  const values = useWatch<Values>();
  const fields = Object.entries(MANIFESTS[kind].startOptions ?? {}).flatMap(([name, option]) => {
    const field = startOptionField(kind, name);
    const offered = optionFor(option, model);
    // A choice that was made for another model stays visible, so that it can be undone.
    const choices = Object.entries(option.choices).filter(
      ([choice]) => offered.choices.includes(choice) || choice === values[field],
    );
    if (choices.length < 2) return [];
    return (
      <SelectField key={field} name={field} label={option.label[language]} width={3}>
        <option value="">
          {t('connect.defaultChoice', { choice: option.choices[offered.default]?.[language] ?? '' })}
        </option>
        {choices.map(([choice, label]) => (
          <option key={choice} value={choice}>
            {label[language]}
          </option>
        ))}
      </SelectField>
    );
  });
  if (fields.length === 0) return null;
  return (
    <MoreFields names={[]} label={t('connect.startOptions')}>
      {fields}
    </MoreFields>
  );
}
