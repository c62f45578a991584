import { useId } from 'react';
import type { ComponentProps, ReactNode } from 'react';
import { useFormContext, useWatch } from 'react-hook-form';
import type { Words } from '../../shared/words/words.ts';
import { useWords } from '../store/language.ts';
import { issueWords } from './issue-words.ts';
import { useMeanwhile } from './meanwhile.ts';
import type { Wrong } from './resolver.ts';

/** Error type whose message is a full sentence. Other errors without an issue are appended to the label. */
export const REFUSED = 'refused';

type FieldProps = Readonly<{
  name: string;
  label: string;
  hint?: string;
  /** Width in columns, out of six. */
  width?: 2 | 3 | 4 | 6;
}>;

type Described = Readonly<{ id: string; 'aria-invalid': boolean; 'aria-describedby': string | undefined }>;

function Field({
  name,
  label,
  hint,
  width = 6,
  children,
}: FieldProps & { children: (of: Described) => ReactNode }) {
  const id = useId();
  const { formState } = useFormContext<Record<string, string>>();
  const words = useWords();
  const said = wrongWords(words, formState.errors[name], label, name);
  const changed = useMeanwhile(name);
  const more = changed ?? hint;
  const below = said !== undefined || more !== undefined;
  return (
    <div className="field" data-width={width}>
      <label htmlFor={id}>{label}</label>
      {children({
        id,
        'aria-invalid': said !== undefined,
        'aria-describedby': below ? `${id}-below` : undefined,
      })}
      {below && (
        <p id={`${id}-below`} className={said === undefined ? 'hint' : 'field-error'}>
          {said ?? more}
        </p>
      )}
    </div>
  );
}

function wrongWords(words: Words, error: Wrong | undefined, label: string, name: string): string | undefined {
  if (!error) return undefined;
  if (error.issue) return issueWords(words, error.issue, label, name);
  if (error.message === undefined) return words.t('forms.issues.wrong', { field: label });
  return error.type === REFUSED ? error.message : `${label} ${error.message}.`;
}

type TextInputProps = ComponentProps<'input'> & Readonly<{ of: Described; name: string }>;

function TextInput({ of, name, ...more }: TextInputProps) {
  const { register } = useFormContext<Record<string, string>>();
  return <input {...of} {...register(name)} type="text" autoComplete="off" spellCheck={false} {...more} />;
}

type TextFieldProps = FieldProps &
  Readonly<{
    placeholder?: string;
    numeric?: boolean;
    /** For a field added after the form was initialised. */
    defaultValue?: string;
  }>;

export function TextField({ placeholder, defaultValue, numeric = false, ...field }: TextFieldProps) {
  const kind = numeric ? ({ inputMode: 'decimal', className: 'numeric' } as const) : {};
  const own = { name: field.name, placeholder, defaultValue, ...kind };
  return <Field {...field}>{(of) => <TextInput of={of} {...own} />}</Field>;
}

/** Free text with suggestions. Focus selects the text, since most users replace it. */
export function SuggestField({
  suggestions,
  ...field
}: FieldProps & Readonly<{ suggestions: readonly string[] }>) {
  const listId = useId();
  return (
    <Field {...field}>
      {(of) => (
        <>
          <TextInput of={of} name={field.name} list={listId} onFocus={(event) => event.target.select()} />
          <datalist id={listId}>
            {suggestions.map((each) => (
              <option key={each} value={each} />
            ))}
          </datalist>
        </>
      )}
    </Field>
  );
}

export function SelectField({ children, ...field }: FieldProps & Readonly<{ children: ReactNode }>) {
  const { register } = useFormContext<Record<string, string>>();
  return (
    <Field {...field}>
      {(of) => (
        <select {...of} {...register(field.name)}>
          {children}
        </select>
      )}
    </Field>
  );
}

/** Native date and time input. */
export function MomentField(field: FieldProps) {
  const { register } = useFormContext<Record<string, string>>();
  const { locale } = useWords();
  return (
    <Field {...field}>
      {(of) => <input {...of} {...register(field.name)} lang={locale} type="datetime-local" />}
    </Field>
  );
}

/** A checkbox stored as `yes` or an empty string, since all form values are text. */
export function CheckField({ name, label }: Pick<FieldProps, 'name' | 'label'>) {
  const { setValue } = useFormContext<Record<string, string>>();
  const ticked = useWatch<Record<string, string>>({ name }) === 'yes';
  return (
    <label className="check field-check">
      <input
        type="checkbox"
        checked={ticked}
        onChange={(event) => setValue(name, event.target.checked ? 'yes' : '', { shouldDirty: true })}
      />
      {label}
    </label>
  );
}

/** A hex colour input next to the native colour picker. */
export function ColourValueField(field: FieldProps) {
  const { t } = useWords();
  const { setValue } = useFormContext<Record<string, string>>();
  const typed = useWatch<Record<string, string>>({ name: field.name });
  const valid = typeof typed === 'string' && /^#[0-9a-f]{6}$/i.test(typed.trim());
  return (
    <Field {...field}>
      {(of) => (
        <span className="colour-value">
          <input
            type="color"
            aria-label={t('forms.pickColour')}
            data-unknown={!valid}
            value={valid ? typed.trim().toLowerCase() : '#808080'}
            onChange={(event) =>
              setValue(field.name, event.target.value, { shouldDirty: true, shouldValidate: true })
            }
          />
          <TextInput of={of} name={field.name} placeholder={t('forms.hexExample')} />
        </span>
      )}
    </Field>
  );
}
