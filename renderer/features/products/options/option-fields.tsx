/** The options of the product form. */
import { Boxes, CircleSlash, Layers, Palette, Plus, Ruler, Type, X } from 'lucide-react';
import { useRef } from 'react';
import { flushSync } from 'react-dom';
import { useFormContext, useWatch } from 'react-hook-form';
import { MAX_OPTION_VALUES, MAX_OPTIONS, type OptionKind } from '#shared/domain/catalogue/option-schema.ts';
import type { Product } from '#shared/domain/catalogue/schema.ts';
import { ActionMenu } from '../../../components/action-menu.tsx';
import { CheckboxField, SelectField, SuggestField, TextField } from '../../../components/forms/fields.tsx';
import { MoreFields } from '../../../components/forms/more-fields.tsx';
import type { Values } from '../../../components/forms/resolver.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { MaterialField } from '../../filament/forms/product-fields.tsx';
import { useLibrary } from '../../files/parts.ts';
import { useShopColours } from '../../orders/form/choice-fields.tsx';
import { choiceIn, lineKeys, lineTexts, splitKeys } from '../../orders/form/lines.ts';
import { useSetValues } from '../../orders/form/use-set-values.ts';
import { ParameterFields } from '../../personalised/template-fields.tsx';
import { Combination } from './combination.tsx';
import {
  addOption,
  addValue,
  hasValues,
  optionField,
  OPTIONS_FIELD,
  parsePurpose,
  removeKey,
  valueField,
} from './option-values.ts';
import { PartTicks, type Tick } from './part-ticks.tsx';
import { formatPart, purposesFor } from './purposes.ts';

const ICONS = {
  parts: Ruler,
  colour: Palette,
  material: Layers,
  quantity: Boxes,
  text: Type,
  nothing: CircleSlash,
};

type PartsProps = Readonly<{ parts: Product['parts']; ticks: readonly Tick[] }>;

/** Sets form values, and then focuses a field that they have added. */
function useAdd() {
  const setValues = useSetValues();
  const { setFocus, getValues } = useFormContext<Values>();
  return (change: (values: Values) => Values, list: string, fieldOf: (key: string) => string) => {
    flushSync(() => setValues(change));
    setFocus(fieldOf(splitKeys(getValues(list)).at(-1) ?? ''), { shouldSelect: true });
  };
}

export function OptionFields() {
  const translator = useTranslator();
  const { t } = translator;
  const library = useLibrary();
  const values = useWatch<Values>();
  const setValues = useSetValues();
  const add = useAdd();
  const head = useRef<HTMLDivElement>(null);
  const lines = lineKeys(values).map((key) => {
    const texts = lineTexts(values, key);
    return { key, part: { ...choiceIn(library, texts), quantity: Number(texts.quantity) || 1 } };
  });
  const parts = lines.map(({ part }) => part);
  const ticks = lines.map(({ key, part }) => ({ key, label: formatPart(translator, library, part) }));
  const keys = splitKeys(values[OPTIONS_FIELD]);
  const addOfKind = (kind: OptionKind) => {
    const taken = keys.map((key) => values[optionField(key, 'kind')]);
    const free = purposesFor(translator, library, parts).find(
      (purpose) => purpose.kind === kind && !taken.includes(purpose.id),
    );
    const name = kind === 'nothing' || taken.includes(kind) ? '' : t(`optionScreens.usualNames.${kind}`);
    add(
      (current) => addOption(current, name, { kind, filament: free?.filament ?? 0 }),
      OPTIONS_FIELD,
      (key) => optionField(key, 'name'),
    );
  };
  const remove = (key: string) => {
    setValues((current) => removeKey(current, OPTIONS_FIELD, key));
    head.current?.querySelector('button')?.focus();
  };
  return (
    <div className="product-options">
      <div ref={head} className="product-options-head">
        <div>
          <h3>{t('optionScreens.title')}</h3>
          <p className="hint">{t('optionScreens.intro')}</p>
        </div>
        <ActionMenu
          label={t('optionScreens.add')}
          trigger={t('optionScreens.add')}
          actions={Object.entries(ICONS).map(([name, Icon]) => ({
            label: t(`optionScreens.presets.${name as OptionKind}`),
            icon: <Icon aria-hidden size={15} />,
            disabled: keys.length >= MAX_OPTIONS,
            run: () => addOfKind(name as OptionKind),
          }))}
        />
      </div>
      {keys.map((key) => (
        <Option key={key} option={key} parts={parts} ticks={ticks} onRemove={() => remove(key)} />
      ))}
      {keys.length > 0 && parts.length > 0 && <Combination parts={parts} />}
    </div>
  );
}

type OptionProps = PartsProps & Readonly<{ option: string }>;

function Option({ onRemove, ...props }: OptionProps & Readonly<{ onRemove: () => void }>) {
  const { option, parts, ticks } = props;
  const translator = useTranslator();
  const { t } = translator;
  const values = useWatch<Values>();
  const setValues = useSetValues();
  const purposes = purposesFor(translator, useLibrary(), parts);
  const purpose = values[optionField(option, 'kind')];
  const { kind, filament } = parsePurpose(purpose);
  const name = values[optionField(option, 'name')]?.trim() || t('optionScreens.unnamed');
  const keys = splitKeys(values[optionField(option, 'values')]);
  // What a value meant for another kind, such as 10 for a pack, means nothing now.
  const clearMeanings = (next: string) =>
    parsePurpose(next).kind !== kind &&
    setValues(() => Object.fromEntries(keys.map((key) => [valueField(option, key, 'meaning'), ''])));
  return (
    <div role="group" aria-label={name} className="product-option">
      <div className="option-row">
        <TextField name={optionField(option, 'name')} label={t('optionScreens.name')} />
        <SelectField
          name={optionField(option, 'kind')}
          label={t('optionScreens.kind')}
          onPick={clearMeanings}
        >
          {purposes.map(({ id, label }) => (
            <option key={id} value={id}>
              {label}
            </option>
          ))}
          {!purposes.some(({ id }) => id === purpose) && (
            <option value={purpose}>
              {t('optionScreens.otherColour', { position: filament + 1, colour: '?' })}
            </option>
          )}
        </SelectField>
        <RemoveButton name={name} onClick={onRemove} />
      </div>
      {ticks.length > 1 && (kind === 'colour' || kind === 'material' || kind === 'text') && (
        <PartTicks
          name={optionField(option, 'parts')}
          label={t('optionScreens.appliesTo')}
          parts={ticks}
          hint={values[optionField(option, 'parts')] ? undefined : t('optionScreens.wholeProduct')}
        />
      )}
      {hasValues(kind) ? (
        <ValueRows {...props} kind={kind} />
      ) : (
        <p className="hint">{t(`optionScreens.hints.${kind}`)}</p>
      )}
      {kind === 'text' && (
        <CheckboxField name={optionField(option, 'isOptional')} label={t('optionScreens.optionalText')} />
      )}
      <ParameterFields option={option} kind={kind} />
      <Spellings option={option} keys={hasValues(kind) ? keys : []} />
    </div>
  );
}

function ValueRows({ option, kind, parts, ticks }: OptionProps & Readonly<{ kind: OptionKind }>) {
  const { t, andList } = useTranslator();
  const values = useWatch<Values>();
  const setValues = useSetValues();
  const add = useAdd();
  const button = useRef<HTMLButtonElement>(null);
  const colours = useShopColours(parts);
  const list = optionField(option, 'values');
  const keys = splitKeys(values[list]);
  const chosen = keys.flatMap((key) => splitKeys(values[valueField(option, key, 'parts')]));
  const spare = ticks.filter(
    ({ key }) => splitKeys(values[optionField(option, 'spare')]).includes(key) && !chosen.includes(key),
  );
  return (
    <>
      {keys.map((key, position) => {
        const field = (name: Parameters<typeof valueField>[2]) => valueField(option, key, name);
        const value = values[field('value')]?.trim() ?? '';
        const name = value || t('optionScreens.nthValue', { position: position + 1 });
        const meaning = {
          name: field('meaning'),
          label: t('optionScreens.printIn'),
          placeholder: values[field('isOwn')] ? t('optionScreens.asSliced') : value,
        };
        const remove = () => {
          setValues((current) => removeKey(current, list, key));
          button.current?.focus();
        };
        return (
          <div key={key} role="group" aria-label={name} className="option-row option-value">
            <SuggestField
              name={field('value')}
              label={t('optionScreens.value')}
              suggestions={kind === 'colour' ? colours : []}
              placeholder={values[field('isDefault')] ? t('optionScreens.noValue') : undefined}
            />
            {kind === 'parts' && (
              <PartTicks name={field('parts')} label={t('optionScreens.prints')} parts={ticks} />
            )}
            {kind === 'colour' && <SuggestField {...meaning} suggestions={colours} />}
            {kind === 'material' && <MaterialField {...meaning} />}
            {kind === 'quantity' && (
              <TextField name={field('meaning')} label={t('optionScreens.times')} numeric />
            )}
            <RemoveButton name={name} onClick={remove} />
          </div>
        );
      })}
      {kind === 'parts' && spare.length > 0 && (
        <div className="option-foot">
          <button
            type="button"
            className="button"
            onClick={() => setValues(() => ({ [optionField(option, 'spare')]: '' }))}
          >
            {t('optionScreens.alwaysPrint')}
          </button>
          <p className="hint">
            {t('optionScreens.spare', { parts: andList(spare.map(({ label }) => label)) })}
          </p>
        </div>
      )}
      <div className="option-foot">
        <button
          ref={button}
          type="button"
          className="button"
          disabled={keys.length >= MAX_OPTION_VALUES}
          onClick={() =>
            add(
              (current) => addValue(current, option),
              list,
              (key) => valueField(option, key, 'value'),
            )
          }
        >
          <Plus aria-hidden size={15} />
          {t('optionScreens.addValue')}
        </button>
        <p className="hint">{t(`optionScreens.hints.${kind}`)}</p>
      </div>
    </>
  );
}

/** What stores call the option and its values. Answers fill these in, and this is where to correct one. */
function Spellings({ option, keys }: Readonly<{ option: string; keys: readonly string[] }>) {
  const { t } = useTranslator();
  const values = useWatch<Values>();
  const shown = ['aliases', 'skus'] as const;
  const fields = keys.flatMap((key) => {
    const value = values[valueField(option, key, 'value')]?.trim() ?? '';
    return (value ? shown : []).map((field) => ({
      name: valueField(option, key, field),
      label: t(`optionScreens.spellings.${field}`, { value }),
    }));
  });
  const aliases = optionField(option, 'aliases');
  return (
    <MoreFields
      label={t('optionScreens.spellings.title')}
      names={[aliases, ...fields.map(({ name }) => name)]}
    >
      <TextField
        name={aliases}
        label={t('optionScreens.spellings.names')}
        hint={t('optionScreens.spellings.hint')}
      />
      {fields.map((field) => (
        <TextField key={field.name} {...field} width={3} />
      ))}
    </MoreFields>
  );
}

function RemoveButton({ name, onClick }: Readonly<{ name: string; onClick: () => void }>) {
  const label = useTranslator().t('orderScreens.form.remove', { name });
  return (
    <button type="button" className="button icon quiet" aria-label={label} title={label} onClick={onClick}>
      <X size={15} />
    </button>
  );
}
