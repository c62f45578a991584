/** The buttons that many of Today's rows share. */
import type { ReactNode } from 'react';
import type { Requirement } from '#shared/contract/requirements.ts';
import type { CommandInput } from '#shared/domain/commands.ts';
import { Allowed } from '../../components/allowed.tsx';
import { BusyButton } from '../../components/busy-button.tsx';
import { DialogButton } from '../../components/dialog-button.tsx';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { usePendingCommands } from '../../store/commands/pending-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';

export function OpenLink({ href, onClick }: Readonly<{ href: string; onClick?: () => void }>) {
  return (
    <a className="button" href={href} onClick={onClick}>
      {useTranslator().t('tasks.actions.open')}
    </a>
  );
}

export function ChooseSpoolButton({ printer, slot }: Readonly<{ printer: string; slot?: number }>) {
  return (
    <DialogButton needs="spool.link" dialog={{ form: 'printer.linkSpool', id: printer, slot }}>
      {useTranslator().t('tasks.actions.chooseSpool')}
    </DialogButton>
  );
}

type CommandButtonProps = Readonly<{
  needs: Requirement;
  command: CommandInput;
  printer?: string;
  icon?: ReactNode;
  kind?: 'primary';
  /** The job that the command starts. */
  job?: string | undefined;
  /** Shows the button as busy, because its command is not known in full yet. */
  waits?: boolean;
  children: ReactNode;
}>;

export function CommandButton({
  needs,
  command,
  printer,
  icon,
  kind,
  job = '',
  waits = false,
  children,
}: CommandButtonProps) {
  const runCommand = useRunCommand();
  const text = JSON.stringify(command);
  const busy = usePendingCommands(({ byKey }) =>
    [...byKey.values()].some((pending) => JSON.stringify(pending) === text),
  );
  return (
    <Allowed needs={needs}>
      <BusyButton
        busy={busy || waits}
        icon={icon}
        kind={kind}
        data-job={job}
        onClick={() => runCommand(command, printer === undefined ? 'page' : `printer:${printer}`)}
      >
        {children}
      </BusyButton>
    </Allowed>
  );
}
