/** Which parameter makes a template draw one colour at a time, and its value for each. A choice is saved at once. */
import { useId } from 'react';
import type { Part } from '#shared/domain/parts/schema.ts';
import type { TemplateColours } from '#shared/domain/parts/template-schema.ts';
import { selectorsOf } from '#shared/domain/templates/selectors.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { useAllows } from '../../store/access/auth-store.ts';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';

type ChoiceProps = Readonly<{
  label: string;
  names: readonly string[];
  chosen: number;
  onChoose: (position: number) => void;
}>;

function Choice({ label, names, chosen, onChoose }: ChoiceProps) {
  const id = useId();
  return (
    <div className="field">
      <label htmlFor={id}>{label}</label>
      <select id={id} value={chosen} onChange={({ target }) => onChoose(target.selectedIndex)}>
        {names.map((name, position) => (
          <option key={name} value={position}>
            {name}
          </option>
        ))}
      </select>
    </div>
  );
}

/** Nothing if the template has no such parameter. A failed command is shown at `scope`. */
export function ColourChoices({ template, scope }: Readonly<{ template: Part; scope: string }>) {
  const { t } = useTranslator();
  const run = useRunCommand();
  const mayChange = useAllows()('part.setTemplate');
  const { id, templateColours: current } = template;
  const selectors = selectorsOf(template.template ?? '');
  const parameters = distinct([
    ...selectors.map(({ parameter }) => parameter),
    ...(current ? [current.parameter] : []),
  ]);
  if (parameters.length === 0) return null;
  const save = (colours: TemplateColours | null) => run({ type: 'part.setTemplate', id, colours }, scope);
  const valuesOf = (name?: string) => selectors.find(({ parameter }) => parameter === name)?.values ?? [];
  const values = distinct([...valuesOf(current?.parameter), ...(current?.values ?? [])]);
  return (
    <fieldset className="template-colours" disabled={!mayChange}>
      <Choice
        label={t('personalised.colours.title')}
        names={[
          t('personalised.colours.single'),
          ...parameters.map((parameter) => t('personalised.colours.by', { parameter })),
        ]}
        chosen={parameters.indexOf(current?.parameter ?? '') + 1}
        onChoose={(position) => {
          const parameter = parameters[position - 1];
          save(parameter === undefined ? null : { parameter, values: valuesOf(parameter).slice(0, 2) });
        }}
      />
      {current?.values.map((old, colour) => (
        <Choice
          key={colour === 0 ? 'main' : 'second'}
          label={t(colour === 0 ? 'personalised.colours.main' : 'personalised.colours.second')}
          names={values.map(String)}
          chosen={values.indexOf(old)}
          onChoose={(position) => {
            const value = values[position] ?? old;
            // Choosing the other colour's value swaps the two.
            const others = current.values.map((other) => (other === value ? old : other));
            save({ ...current, values: others.with(colour, value) });
          }}
        />
      ))}
    </fieldset>
  );
}
