/** The fields in which a person chooses the values of a product's options. */
import { useMemo } from 'react';
import { useController, useFormContext } from 'react-hook-form';
import { useShallow } from 'zustand/react/shallow';
import { assignOptions, type Configurable, optionContext } from '#shared/domain/catalogue/configure.ts';
import { isSpelt, nameAt } from '#shared/domain/catalogue/option-names.ts';
import { MAX_VALUE, type OrderedValue, type ProductOption } from '#shared/domain/catalogue/option-schema.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { Field, useFieldError } from '../../../components/forms/fields.tsx';
import type { Values } from '../../../components/forms/resolver.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { useShopColours } from './choice-fields.tsx';
import { choicesOf } from './value-choices.ts';
import { optionInput } from './values-text.ts';

export function useOptionContext() {
  const shop = useReplica(
    useShallow(({ tables: { parts, files, filaments, settings } }) => ({
      parts,
      files,
      filaments,
      settings,
    })),
  );
  return useMemo(() => optionContext(shop), [shop]);
}

type ValueFieldsProps = Readonly<{
  /** The form's field for all the values. Each option's error is under its `optionInput`. */
  name: string;
  product: Configurable | undefined;
  /** Those of the product's options that get a field. */
  options: readonly ProductOption[];
  values: readonly OrderedValue[];
  onChange: (values: readonly OrderedValue[]) => void;
}>;

/** A value that a store sent keeps its spelling until it is changed. One that is for no option gets a field of its own. */
export function ValueFields({ name, product, options, values, onChange }: ValueFieldsProps) {
  const error = useFieldError(name);
  const context = useOptionContext();
  const colours = useShopColours(product?.parts ?? []);
  const found = product && assignOptions(context, product, values).found;
  const offered = options.flatMap((option) => {
    const own = values.filter((value) => found?.get(value)?.name === option.name);
    return option.kind === 'nothing'
      ? []
      : (own.length > 0 ? own : [undefined]).map((given) => ({ label: option.name, option, given }));
  });
  const others = values.flatMap((given, position) => {
    const kind = found?.get(given)?.kind;
    const isShown =
      (kind === undefined || kind === 'text') && !offered.some((field) => field.given === given);
    return isShown ? { label: given.option || nameAt(position), option: undefined, given } : [];
  });
  if (offered.length + others.length === 0) return null;
  return (
    <div className="line-values">
      {[...offered, ...others].map(({ label, option, given }, position) => {
        const change = (value: string) => {
          const next = value === '' && option ? [] : [{ option: given?.option || label, value }];
          onChange(
            given ? values.flatMap((current) => (current === given ? next : current)) : [...values, ...next],
          );
        };
        return (
          <ValueField
            key={position}
            name={optionInput(name, label)}
            label={label}
            option={option}
            choices={option ? choicesOf(option, colours, product?.colours) : []}
            text={given?.value ?? ''}
            onChange={change}
          />
        );
      })}
      {error && <p className="field-error">{error}</p>}
    </div>
  );
}

type ValueFieldProps = Readonly<{
  name: string;
  label: string;
  option: ProductOption | undefined;
  choices: readonly string[];
  text: string;
  onChange: (value: string) => void;
}>;

function ValueField({ name, label, option, choices, text, onChange }: ValueFieldProps) {
  const { t } = useTranslator();
  const { clearErrors } = useFormContext<Values>();
  const { ref } = useController<Partial<Values>>({ name }).field;
  const change = ({ target }: Readonly<{ target: Readonly<{ value: string }> }>) => {
    onChange(target.value);
    clearErrors(name);
  };
  const value = option?.values.find((entry) => isSpelt(entry, text))?.value ?? text;
  const listed = option?.values.map((entry) => entry.value) ?? [];
  const blank = listed.length === 0 || listed.includes('') ? 'noValue' : 'choose';
  return (
    <Field name={name} label={label}>
      {(control) =>
        option === undefined || option.kind === 'text' ? (
          <textarea
            {...control}
            ref={ref}
            rows={1}
            dir="auto"
            maxLength={MAX_VALUE}
            value={text}
            onChange={change}
          />
        ) : (
          <select {...control} ref={ref} value={value} onChange={change}>
            {distinct(['', ...choices, value]).map((choice) => (
              <option key={choice} value={choice}>
                {choice || t(`optionScreens.${blank}`)}
              </option>
            ))}
          </select>
        )
      }
    </Field>
  );
}
