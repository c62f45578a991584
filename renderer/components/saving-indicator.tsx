import { LoaderCircle } from 'lucide-react';
import type { CommandInput } from '#shared/domain/commands.ts';
import { partName } from '../store/replica/names.ts';
import { useTranslator } from '../store/preferences/language-store.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { pendingFor, type RecordType, usePendingCommands } from '../store/commands/pending-store.ts';

/** Shows an indicator while a command for this record is pending. */
export function SavingIndicator({ subject, id }: Readonly<{ subject: RecordType; id: string }>) {
  const pending = usePendingCommands(
    (pendingCommands) => pendingFor(pendingCommands, subject, id) !== undefined,
  );
  return pending ? <SavingLabel /> : null;
}

function SavingLabel() {
  const { t } = useTranslator();
  return (
    <span className="saving">
      <LoaderCircle size={13} className="spin" />
      {t('components.saving')}
    </span>
  );
}

/** Lists records of one kind whose creation is pending. */
export function PendingRecords({ subject }: Readonly<{ subject: RecordType }>) {
  const translator = useTranslator();
  const byKey = usePendingCommands((pendingCommands) => pendingCommands.byKey);
  const names = [...byKey].flatMap(([key, command]) => {
    const name = command.type === `${subject}.create` ? nameOf(translator, command) : null;
    return name === null ? [] : [{ key, name }];
  });
  if (names.length === 0) return null;
  return (
    <ul className="saving-new" aria-label={translator.t('components.savingNew')}>
      {names.map(({ key, name }) => (
        <li key={key}>
          <SavingLabel /> {name}
        </li>
      ))}
    </ul>
  );
}

function nameOf({ t }: Translator, command: CommandInput): string | null {
  switch (command.type) {
    case 'printer.create':
      return command.id ?? `${command.maker} ${command.model}`;
    case 'filament.create':
      return command.id ?? `${command.maker} ${command.material} ${command.colour}`;
    case 'spool.create':
      return command.id ?? t('components.aSpool');
    case 'job.create':
      return command.part ? partName(command.part) : (command.file ?? null);
    default:
      return null;
  }
}
