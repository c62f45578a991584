import { z } from 'zod';
import type { CommandInput } from '#shared/domain/commands.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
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

export function RetireForm({ kind, id }: Readonly<{ kind: 'printer' | 'filament' | 'spool'; id: string }>) {
  const { t, filamentName } = useTranslator();
  return (
    <ConfirmForm
      title={t(`forms.${kind}.retire.title`, { id: filamentName(id), printer: id, spool: id })}
      description={t(`forms.${kind}.retire.description`)}
      submit={t(`forms.${kind}.retire.submit`)}
      command={{ type: `${kind}.retire`, id }}
    />
  );
}
