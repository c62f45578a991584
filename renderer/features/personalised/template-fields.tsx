/** A product's template in its form: adding one, and saying which option fills which parameter. */
import { useWatch } from 'react-hook-form';
import type { OptionKind } from '#shared/domain/catalogue/option-schema.ts';
import type { Library } from '#shared/domain/parts/plates.ts';
import { likelyText, parametersOf } from '#shared/domain/templates/parameters.ts';
import { distinct, distinctBy } from '#shared/lib/arrays.ts';
import { CheckboxField, SelectField, SuggestField } from '../../components/forms/fields.tsx';
import type { Values } from '../../components/forms/resolver.ts';
import { InlineNotice } from '../../components/inline-notice.tsx';
import { useClients } from '../../store/clients.ts';
import { newKey } from '../../store/commands/command-client.ts';
import { runCommand } from '../../store/commands/run-command.ts';
import { unconfirmedCommands } from '../../store/commands/unconfirmed-commands.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useLibrary } from '../files/parts.ts';
import { addLines, lineKeys, lineTexts, splitKeys } from '../orders/form/lines.ts';
import { useSetValues } from '../orders/form/use-set-values.ts';
import { addOption, OPTIONS_FIELD, optionField, valueField } from '../products/options/option-values.ts';
import { type PickedTemplate, PickTemplateButton } from './pick-template.tsx';
import { TemplateTrial } from './trial.tsx';

const SCOPE = 'template';

const templatesIn = ({ parts }: Library, values: Partial<Values>) =>
  distinct(lineKeys(values).flatMap((key) => parts.get(lineTexts(values, key).part) ?? [])).filter(
    ({ template }) => template !== null,
  );

/** Returns the form values that give a template's likeliest text to the product's text option, or to a new one. */
function withTextOption(values: Partial<Values>, source: string, name: string): Values {
  const parameter = likelyText(source);
  if (parameter === undefined) return {};
  const own = splitKeys(values[OPTIONS_FIELD]).find((key) => values[optionField(key, 'kind')] === 'text');
  const added = own === undefined ? addOption(values, name, { kind: 'text', filament: 0 }) : {};
  const field = optionField(own ?? splitKeys(added[OPTIONS_FIELD]).at(-1) ?? '', 'parameter');
  return { ...added, [field]: (own !== undefined && values[field]) || parameter.name };
}

/** Goes below the product's parts. */
export function TemplateFields() {
  const translator = useTranslator();
  const { t } = translator;
  const { commandClient } = useClients();
  const library = useLibrary();
  const setValues = useSetValues();
  const templates = templatesIn(library, useWatch<Values>());
  const add = async (template: PickedTemplate) => {
    const deps = { commandClient, translator, unconfirmedStorage: unconfirmedCommands };
    const outcome = await runCommand(deps, { type: 'part.addTemplate', ...template }, SCOPE, newKey());
    if (outcome.kind !== 'accepted') return;
    setValues((values) => ({
      ...addLines(values, [{ part: outcome.id, quantity: '1' }]),
      ...withTextOption(values, template.source, t('optionScreens.usualNames.text')),
    }));
  };
  return (
    <div className="template-fields">
      <PickTemplateButton
        label={t('personalised.template.add')}
        scope={SCOPE}
        onPick={(template) => void add(template)}
      />
      {templates.length > 0 && (
        <CheckboxField name="checkPictures" label={t('personalised.template.checkPictures')} />
      )}
      {templates.map((template) => (
        <TemplateTrial key={template.id} template={template} scope={SCOPE} />
      ))}
      <InlineNotice scope={SCOPE} />
    </div>
  );
}

/** The parameter that an option fills, and what each of its values puts there. Nothing unless the product has a template. */
export function ParameterFields({ option, kind }: Readonly<{ option: string; kind: OptionKind }>) {
  const { t } = useTranslator();
  const values = useWatch<Values>();
  const templates = templatesIn(useLibrary(), values);
  if (templates.length === 0 || (kind !== 'text' && kind !== 'parts')) return null;
  const name = optionField(option, 'parameter');
  const chosen = values[name] ?? '';
  const parameters = distinctBy(
    templates.flatMap(({ template }) => parametersOf(template ?? '')),
    (declared) => declared.name,
  );
  const parameter = parameters.find((candidate) => candidate.name === chosen);
  const offered = parameters.filter(({ value }) => kind !== 'text' || typeof value !== 'boolean');
  const keys = kind === 'parts' && chosen !== '' ? splitKeys(values[optionField(option, 'values')]) : [];
  return (
    <div className="line-values">
      <SelectField name={name} label={t('personalised.template.parameter')}>
        <option value="">{t('personalised.template.noParameter')}</option>
        {chosen !== '' && !offered.some((candidate) => candidate.name === chosen) && (
          <option>{chosen}</option>
        )}
        {offered.map((offer) => (
          <option key={offer.name}>{offer.name}</option>
        ))}
      </SelectField>
      {keys.map((key) => {
        const value = values[valueField(option, key, 'value')]?.trim();
        return (
          value && (
            <SuggestField
              key={key}
              name={valueField(option, key, 'argument')}
              label={t('personalised.template.argument', { parameter: chosen, value })}
              suggestions={parameter?.choices?.map((choice) => String(choice.value)) ?? []}
              placeholder={value}
            />
          )
        );
      })}
    </div>
  );
}
