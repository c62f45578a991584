import { Clock } from 'lucide-react';
import { type ChangeEvent, type ComponentProps, type ReactNode, useId, useState } from 'react';
import { flushSync } from 'react-dom';
import { useController, useFormContext, useWatch } from 'react-hook-form';
import { systemTimeZone } from '#shared/i18n/zoned-time.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useShopTimeZone } from '../../store/replica/time-zone.ts';
import { formatIssue } from './format-issue.ts';
import { useConcurrentEditHint } from './concurrent-edits.ts';
import type { FormFieldError } from './resolver.ts';

export type FieldProps = Readonly<{
  name: string;
  label: string;
  hint?: string;
  /** Width in columns, out of six. */
  width?: 2 | 3 | 4 | 6;
}>;

type ControlProps = Readonly<{ id: string; 'aria-invalid': boolean; 'aria-describedby': string | undefined }>;

/** The field's error in words, if it has one. */
export function useFieldError(name: string, isChoice = false): string | undefined {
  const translator = useTranslator();
  const error: FormFieldError | undefined = useFormContext<Record<string, string>>().formState.errors[name];
  if (!error?.issue) return error?.message;
  const text = formatIssue(translator, error.issue, name);
  return isChoice && text === translator.t('forms.issues.empty')
    ? translator.t('forms.issues.unchosen')
    : text;
}

export function Field({
  name,
  label,
  hint,
  width = 6,
  children,
}: FieldProps & { children: (control: ControlProps) => ReactNode }) {
  const id = useId();
  const errorText = useFieldError(name);
  const concurrentEdit = useConcurrentEditHint(name);
  const helpText = concurrentEdit ?? hint;
  const hasDescription = errorText !== undefined || helpText !== undefined;
  return (
    <div className="field" data-width={width}>
      <label htmlFor={id}>{label}</label>
      {children({
        id,
        'aria-invalid': errorText !== undefined,
        'aria-describedby': hasDescription ? `${id}-below` : undefined,
      })}
      {hasDescription && (
        <p id={`${id}-below`} className={errorText === undefined ? 'hint' : 'field-error'}>
          {errorText ?? helpText}
        </p>
      )}
    </div>
  );
}

type TextInputProps = ComponentProps<'input'> & Readonly<{ control: ControlProps; name: string }>;

function TextInput({ control, name, ...helpText }: TextInputProps) {
  const { register } = useFormContext<Record<string, string>>();
  return (
    <input {...control} {...register(name)} type="text" autoComplete="off" spellCheck={false} {...helpText} />
  );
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
  const inputProps = { name: field.name, placeholder, defaultValue, ...kind };
  return <Field {...field}>{(control) => <TextInput control={control} {...inputProps} />}</Field>;
}

export function TextAreaField(field: FieldProps) {
  const { register } = useFormContext<Record<string, string>>();
  return (
    <Field {...field}>
      {(control) => <textarea {...control} {...register(field.name)} className="prose" rows={4} />}
    </Field>
  );
}

/** The attributes also tell password managers what to fill in and what to save. */
const CREDENTIAL_INPUTS = {
  name: { autoComplete: 'username' },
  password: { type: 'password', autoComplete: 'current-password' },
  newPassword: { type: 'password', autoComplete: 'new-password' },
  pin: { type: 'password', inputMode: 'numeric', autoComplete: 'one-time-code' },
  token: { type: 'password' },
  // Browsers ignore `off`, and would fill in the user's PrintRaft password.
  deviceKey: { type: 'password', autoComplete: 'new-password' },
} as const;

type CredentialFieldProps = FieldProps &
  Readonly<{ kind: keyof typeof CREDENTIAL_INPUTS; autoFocus?: boolean; placeholder?: string }>;

/** A field for a password, PIN or key. Never register it with a `CommandForm`, which stores its input. */
export function CredentialField({ kind, autoFocus, placeholder, ...field }: CredentialFieldProps) {
  const inputProps = { name: field.name, autoFocus, placeholder, ...CREDENTIAL_INPUTS[kind] };
  return <Field {...field}>{(control) => <TextInput control={control} {...inputProps} />}</Field>;
}

/** Free text with suggestions. Focus selects the text, since most users replace it. */
type SuggestFieldProps = FieldProps &
  Readonly<{
    suggestions: readonly string[];
    placeholder?: string;
    icon?: ReactNode;
    /** Puts a value that nobody typed into words, such as a file's colour. The form keeps the value itself. */
    describe?: (value: string) => string;
  }>;

export function SuggestField({
  suggestions,
  placeholder,
  icon,
  describe = String,
  ...field
}: SuggestFieldProps) {
  const {
    value = '',
    onChange,
    ...input
  } = useController<Partial<Record<string, string>>>({ name: field.name }).field;
  const [typed, setTyped] = useState<string | null>(null);
  const listId = useId();
  return (
    <Field {...field}>
      {(control) => (
        <span className="suggest">
          <input
            {...control}
            {...input}
            type="text"
            autoComplete="off"
            spellCheck={false}
            value={value === typed ? value : describe(value)}
            onChange={({ target }) => {
              setTyped(target.value);
              onChange(target.value);
            }}
            list={listId}
            placeholder={placeholder}
            onFocus={(event) => event.target.select()}
          />
          <datalist id={listId}>
            {suggestions.map((suggestion) => (
              <option key={suggestion} value={suggestion} />
            ))}
          </datalist>
          {icon}
        </span>
      )}
    </Field>
  );
}

type SelectFieldProps = FieldProps &
  Readonly<{
    children: ReactNode;
    icon?: ReactNode;
    /** Called when the user picks an option, but not when a draft is restored. */
    onPick?: (value: string) => void;
  }>;

export function SelectField({ children, icon, onPick, ...field }: SelectFieldProps) {
  const { register } = useFormContext<Record<string, string>>();
  return (
    <Field {...field}>
      {(control) => (
        <span className="suggest">
          <select
            {...control}
            {...register(field.name, {
              onChange: (event: ChangeEvent<HTMLSelectElement>) => onPick?.(event.target.value),
            })}
          >
            {children}
          </select>
          {icon}
        </span>
      )}
    </Field>
  );
}

type ChoiceFieldProps = Pick<SelectFieldProps, 'name' | 'label' | 'onPick'> &
  Readonly<{ choices: readonly Readonly<{ value: string; label: string; icon?: ReactNode }>[] }>;

/** A few choices, each one tap away. */
export function ChoiceField({ name, label, choices, onPick }: ChoiceFieldProps) {
  const { register } = useFormContext<Record<string, string>>();
  const error = useFieldError(name, true);
  const errorId = useId();
  const onChange = (event: ChangeEvent<HTMLInputElement>) => onPick?.(event.target.value);
  return (
    <fieldset className="choices" aria-describedby={error === undefined ? undefined : errorId}>
      <legend>{label}</legend>
      {choices.map(({ value, label, icon }) => (
        <label key={value}>
          <input type="radio" value={value} {...register(name, { onChange })} />
          {icon}
          {label}
        </label>
      ))}
      {error !== undefined && (
        <p id={errorId} className="field-error">
          {error}
        </p>
      )}
    </fieldset>
  );
}

/** Native date and time input. */
export function DateTimeField(field: FieldProps) {
  const { register } = useFormContext<Record<string, string>>();
  const { locale } = useTranslator();
  return (
    <Field {...field}>
      {(control) => <input {...control} {...register(field.name)} lang={locale} type="datetime-local" />}
    </Field>
  );
}

/** A date in the shop's time zone, with a button that adds a time. */
export function DeadlineField(field: FieldProps) {
  const { name } = field;
  const { register, setValue } = useFormContext<Record<string, string>>();
  const { t, locale } = useTranslator();
  const timeZone = useShopTimeZone();
  const [ownZone] = useState(systemTimeZone);
  const [date = '', time] = useWatch<Record<string, string>>({ name }).split('T');
  // Kept in state, because the value is empty while the input is incomplete.
  const [hasTime, setHasTime] = useState(false);
  if (date !== '' && hasTime !== (time !== undefined)) setHasTime(!hasTime);
  const toggleTime = () => {
    // Each input type rejects the other's values, so the type changes while the input is empty.
    flushSync(() => {
      setValue(name, '');
      setHasTime(!hasTime);
    });
    if (date !== '') setValue(name, hasTime ? date : `${date}T12:00`, { shouldDirty: true });
  };
  const type = hasTime ? 'datetime-local' : 'date';
  const action = t(hasTime ? 'forms.removeTime' : 'forms.addTime');
  return (
    <Field {...field} hint={timeZone === ownZone ? undefined : t('forms.shopTime', { timeZone })}>
      {(control) => (
        <span className="deadline-input">
          <input key={type} {...control} {...register(name)} lang={locale} type={type} />
          <button
            type="button"
            className="button icon"
            aria-label={action}
            title={action}
            onClick={toggleTime}
          >
            <Clock size={15} />
          </button>
        </span>
      )}
    </Field>
  );
}

/** A checkbox stored as `yes` or an empty string, since all form values are text. */
export function CheckboxField({ name, label }: Pick<FieldProps, 'name' | 'label'>) {
  const { setValue } = useFormContext<Record<string, string>>();
  const checked = useWatch<Record<string, string>>({ name }) === 'yes';
  return (
    <label className="check field-check">
      <input
        type="checkbox"
        checked={checked}
        onChange={(event) => setValue(name, event.target.checked ? 'yes' : '', { shouldDirty: true })}
      />
      {label}
    </label>
  );
}

/** A hex colour input next to the native colour picker. */
export function ColourValueField(field: FieldProps) {
  const { t } = useTranslator();
  const { setValue } = useFormContext<Record<string, string>>();
  const value = useWatch<Record<string, string>>({ name: field.name });
  const valid = typeof value === 'string' && /^#[0-9a-f]{6}$/i.test(value.trim());
  return (
    <Field {...field}>
      {(control) => (
        <span className="colour-value">
          <input
            type="color"
            aria-label={t('forms.pickColour')}
            data-unknown={!valid}
            value={valid ? value.trim().toLowerCase() : '#808080'}
            onChange={(event) =>
              setValue(field.name, event.target.value, { shouldDirty: true, shouldValidate: true })
            }
          />
          <TextInput control={control} name={field.name} placeholder={t('forms.hexExample')} />
        </span>
      )}
    </Field>
  );
}
