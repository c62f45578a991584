import { z } from 'zod';
import type { CommandInput } from '../../../shared/domain/commands.ts';
import { CommandForm } from './command-form.tsx';

const emptySchema = z.object({});

type ConfirmFormProps = Readonly<{
  title: string;
  description: string;
  submit: string;
  command: CommandInput;
}>;

/** Confirmation dialog for a destructive command. */
export function ConfirmForm({ title, description, submit, command }: ConfirmFormProps) {
  return (
    <CommandForm
      title={title}
      description={description}
      submit={submit}
      danger
      schema={emptySchema}
      defaults={{}}
      command={() => command}
    />
  );
}
