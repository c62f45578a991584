/** Commands that were sent and whose effect is not on the screen yet. */
import { create } from 'zustand';
import type { CommandInput, SingleInput } from '../../shared/domain/commands.ts';
import { perObject } from '../view/memo.ts';

export type Pendings = Readonly<{ byKey: ReadonlyMap<string, CommandInput> }>;

export const usePendings = create<Pendings>()(() => ({ byKey: new Map() }));

/** Which kind of record a command is about: the part of its type before the dot. */
export type Subject = 'filament' | 'spool' | 'printer' | 'job';

/** The command that waits for the record, alone or with others; the latest of several. */
export function pendingFor({ byKey }: Pendings, subject: Subject, id: string): SingleInput | undefined {
  let found: SingleInput | undefined;
  for (const command of byKey.values()) {
    if (command.type === 'batch') found = byRecord(command).get(`${subject} ${id}`) ?? found;
    else if (recordOf(command) === `${subject} ${id}`) found = command;
  }
  return found;
}

/** `spool S-1`: what a command is about; null where that has no id yet. */
function recordOf(command: SingleInput): string | null {
  const [subject = ''] = command.type.split('.');
  return 'id' in command && typeof command.id === 'string' ? `${subject} ${command.id}` : null;
}

/** Every row of a long list asks for its own. */
const byRecord = perObject(({ commands }: Batch): ReadonlyMap<string, SingleInput> => {
  const found = new Map<string, SingleInput>();
  for (const command of commands) {
    const record = recordOf(command);
    if (record !== null) found.set(record, command);
  }
  return found;
});
type Batch = Extract<CommandInput, { type: 'batch' }>;
