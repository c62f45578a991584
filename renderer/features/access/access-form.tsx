import { type ReactNode, useState } from 'react';
import { FormProvider, useForm } from 'react-hook-form';
import type { z } from 'zod';
import { BusyButton } from '../../components/busy-button.tsx';
import { FormError } from '../../components/forms/form-error.tsx';
import { createResolver, type Values } from '../../components/forms/resolver.ts';
import type { Answer } from '../../store/request-client.ts';
import { CloseButton } from '../../components/modal.tsx';

type AccessFormProps<Body> = Readonly<{
  /** Label of the submit button. */
  submit: string;
  danger?: boolean;
  schema: z.ZodType<Body>;
  defaults?: Values;
  send: (body: Body) => Promise<Answer>;
  /** The field to clear and focus after a failure. */
  retype?: string;
  /** Closes the dialog that the form is in, after a success. The Close button appears only if this is set. */
  onClose?: () => void;
  /** Skips `onClose` after a success. */
  staysOpen?: boolean;
  children?: ReactNode;
}>;

/** A form for credentials. Unlike `CommandForm`, it keeps its input in memory only. */
export function AccessForm<Body>(props: AccessFormProps<Body>) {
  const {
    submit,
    danger = false,
    schema,
    defaults = {},
    send,
    retype,
    onClose,
    staysOpen = false,
    children,
  } = props;
  const form = useForm<Values, unknown, Body>({ defaultValues: defaults, resolver: createResolver(schema) });
  const busy = form.formState.isSubmitting;
  const [message, setMessage] = useState<string | null>(null);
  const onValid = async (body: Body) => {
    setMessage(null);
    const answer = await send(body);
    if (answer.ok) {
      if (!staysOpen) onClose?.();
      return;
    }
    setMessage(answer.message);
    if (retype === undefined) return;
    form.setValue(retype, '');
    form.setFocus(retype);
  };
  return (
    <FormProvider {...form}>
      <form
        noValidate
        onSubmit={(event) => {
          event.preventDefault();
          if (!busy) void form.handleSubmit(onValid)(event);
        }}
      >
        {children !== undefined && <fieldset className="fields">{children}</fieldset>}
        <FormError message={message} />
        <footer className="modal-foot">
          {onClose !== undefined && <CloseButton />}
          <BusyButton type="submit" kind={danger ? 'danger' : 'primary'} busy={busy}>
            {submit}
          </BusyButton>
        </footer>
      </form>
    </FormProvider>
  );
}
