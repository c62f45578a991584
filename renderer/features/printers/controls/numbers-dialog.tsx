import type { ReactNode } from 'react';
import { FormProvider, useForm } from 'react-hook-form';
import { z } from 'zod';
import { TextField } from '../../../components/forms/fields.tsx';
import { amount, WHOLE } from '../../../components/forms/parse-input.ts';
import { createResolver, type Values } from '../../../components/forms/resolver.ts';
import { useSchemas } from '../../../components/forms/schemas/use-schemas.ts';
import { CloseButton, Modal } from '../../../components/modal.tsx';
import { useTranslator } from '../../../store/preferences/language-store.ts';

type NumberField = Readonly<{ name: string; label: string; min: number; max: number; initial: number }>;

type NumbersDialogProps = Readonly<{
  title: string;
  description: string;
  action: string;
  fields: readonly NumberField[];
  /** Shown above the fields, inside their form. */
  children?: ReactNode;
  onSubmit: (values: Record<string, number>) => void;
  onClose: () => void;
}>;

/** Asks for a control's whole numbers, within the printer's limits. It is not restored after a reload. */
export function NumbersDialog({
  title,
  description,
  action,
  fields,
  children,
  onSubmit,
  onClose,
}: NumbersDialogProps) {
  const { t } = useTranslator();
  const { decimal } = useSchemas();
  const shape = fields.map(
    ({ name, min, max }) => [name, amount(z.int().min(min).max(max), WHOLE, decimal)] as const,
  );
  const form = useForm<Values, unknown, Record<string, number>>({
    resolver: createResolver(z.object(Object.fromEntries(shape))),
    defaultValues: Object.fromEntries(fields.map(({ name, initial }) => [name, String(initial)])),
  });
  const submit = form.handleSubmit((values) => {
    onClose();
    onSubmit(values);
  });
  return (
    <Modal title={title} description={description} onClose={onClose}>
      <form noValidate onSubmit={(event) => void submit(event)}>
        <FormProvider {...form}>
          {children}
          <fieldset className="fields">
            {fields.map(({ name, label, min, max }) => (
              <TextField
                key={name}
                name={name}
                label={label}
                hint={t('controls.range', { min, max })}
                width={3}
                numeric
              />
            ))}
          </fieldset>
        </FormProvider>
        <footer className="modal-foot">
          <CloseButton />
          <button type="submit" className="button primary">
            {action}
          </button>
        </footer>
      </form>
    </Modal>
  );
}
