/** The buttons of Today's rows that lead elsewhere. */
import type { ReactNode } from 'react';
import type { Requirement } from '#shared/contract/requirements.ts';
import type { CommandInput } from '#shared/domain/commands.ts';
import { Allowed } from '../../components/allowed.tsx';
import { BusyButton } from '../../components/busy-button.tsx';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { usePendingCommands } from '../../store/commands/pending-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';

export function Open({ href, onClick }: Readonly<{ href: string; onClick?: () => void }>) {
  return (
    <a className="button" href={href} onClick={onClick}>
      {useTranslator().t('tasks.actions.open')}
    </a>
  );
}

export function Runs({
  needs,
  command,
  printer,
  children,
}: Readonly<{ needs: Requirement; children: ReactNode; command: CommandInput; printer?: string }>) {
  const runCommand = useRunCommand();
  const text = JSON.stringify(command);
  const busy = usePendingCommands(({ byKey }) =>
    [...byKey.values()].some((one) => JSON.stringify(one) === text),
  );
  return (
    <Allowed needs={needs}>
      <BusyButton
        busy={busy}
        onClick={({ detail }) =>
          detail > 1 || runCommand(command, printer === undefined ? 'page' : `printer:${printer}`)
        }
      >
        {children}
      </BusyButton>
    </Allowed>
  );
}
