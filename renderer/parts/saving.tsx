import { LoaderCircle } from 'lucide-react';
import type { CommandInput } from '../../shared/domain/commands.ts';
import { useWords } from '../store/language.ts';
import type { Words } from '../../shared/words/words.ts';
import { pendingFor, usePendings } from '../store/pendings.ts';
import type { Subject } from '../store/pendings.ts';

/** Shows an indicator while a command for this record is pending. */
export function Saving({ subject, id }: Readonly<{ subject: Subject; id: string }>) {
  const pending = usePendings((pendings) => pendingFor(pendings, subject, id) !== undefined);
  return pending ? <SavingWord /> : null;
}

function SavingWord() {
  const { t } = useWords();
  return (
    <span className="saving">
      <LoaderCircle aria-hidden size={13} className="spin" />
      {t('parts.saving')}
    </span>
  );
}

/** Lists records of one kind whose creation is pending. */
export function SavingNew({ subject }: Readonly<{ subject: Subject }>) {
  const words = useWords();
  const byKey = usePendings((pendings) => pendings.byKey);
  const names = [...byKey].flatMap(([key, command]) => {
    const name = command.type === `${subject}.create` ? nameOf(words, command) : null;
    return name === null ? [] : [{ key, name }];
  });
  if (names.length === 0) return null;
  return (
    <ul className="saving-new" aria-label={words.t('parts.savingNew')}>
      {names.map(({ key, name }) => (
        <li key={key}>
          <SavingWord /> {name}
        </li>
      ))}
    </ul>
  );
}

function nameOf({ t }: Words, command: CommandInput): string | null {
  switch (command.type) {
    case 'printer.create':
      return command.id ?? `${command.maker} ${command.model}`;
    case 'filament.create':
      return command.id ?? `${command.maker} ${command.material} ${command.colour}`;
    case 'spool.create':
      return command.id ?? t('parts.aSpool');
    case 'job.create':
      return command.file;
    default:
      return null;
  }
}
