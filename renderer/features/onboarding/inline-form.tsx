import { type KeyboardEvent, type ReactNode, useId, useRef, useState } from 'react';
import { BusyButton } from '../../components/busy-button.tsx';
import type { ValidationResult } from './format-onboarding.ts';

type InlineFormProps<T> = Readonly<{
  label: string;
  hint: string;
  placeholder?: string;
  /** Renders a textarea, for pasted text with line breaks. */
  multiline?: boolean;
  autoFocus?: boolean;
  submit: string;
  icon: ReactNode;
  kind?: 'primary' | 'plain';
  busy: boolean;
  /** Controlled value. The parent persists it. */
  text: string;
  onText: (text: string) => void;
  check: (text: string) => ValidationResult<T>;
  send: (value: T) => void;
}>;

/** A single field with a submit button. Shows validation errors after submission. */
export function InlineForm<T>(props: InlineFormProps<T>) {
  const { label, hint, placeholder, multiline = false, submit, icon, kind = 'plain', busy } = props;
  const { text, onText, check, send } = props;
  const id = useId();
  const field = useRef<HTMLInputElement & HTMLTextAreaElement>(null);
  const [submitted, setSubmitted] = useState(false);
  const checked = check(text);
  const error = submitted && !checked.ok ? checked.message : null;
  const Field = multiline ? 'textarea' : 'input';
  return (
    <form
      noValidate
      className="onboarding-form"
      onSubmit={(event) => {
        event.preventDefault();
        if (busy) return;
        setSubmitted(true);
        if (checked.ok) send(checked.value);
        else field.current?.focus();
      }}
    >
      <div className="field" data-width={6}>
        <label htmlFor={id}>{label}</label>
        <Field
          ref={field}
          id={id}
          {...(multiline ? { rows: 1 } : { type: 'text' })}
          autoComplete="off"
          spellCheck={false}
          autoFocus={props.autoFocus}
          placeholder={placeholder}
          value={text}
          aria-invalid={error !== null}
          aria-describedby={`${id}-below`}
          onKeyDown={(event: KeyboardEvent<HTMLElement>) => {
            if (event.key !== 'Enter' || event.shiftKey) return;
            event.preventDefault();
            field.current?.form?.requestSubmit();
          }}
          onChange={(event) => {
            setSubmitted(false);
            onText(event.target.value);
          }}
        />
        <p id={`${id}-below`} className={error === null ? 'hint' : 'field-error'}>
          {error ?? hint}
        </p>
      </div>
      <BusyButton type="submit" kind={kind} busy={busy} icon={icon}>
        {submit}
      </BusyButton>
    </form>
  );
}
