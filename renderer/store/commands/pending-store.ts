/** Commands that were sent but whose effect is not yet rendered. */
import { create } from 'zustand';
import type { CommandInput, SingleInput } from '#shared/domain/commands.ts';
import { weakMemo } from '../../lib/collections.ts';

export type PendingCommands = Readonly<{ byKey: ReadonlyMap<string, CommandInput> }>;

export const usePendingCommands = create<PendingCommands>()(() => ({ byKey: new Map() }));

/** The record type that a command targets: the part of its `type` before the dot. */
export type RecordType = 'filament' | 'spool' | 'printer' | 'job';

/** Returns the latest pending command for a record, including those inside batches. */
export function pendingFor(
  { byKey }: PendingCommands,
  recordType: RecordType,
  id: string,
): SingleInput | undefined {
  let found: SingleInput | undefined;
  for (const command of byKey.values()) {
    if (command.type === 'batch') found = byRecord(command).get(`${recordType} ${id}`) ?? found;
    else if (recordKey(command) === `${recordType} ${id}`) found = command;
  }
  return found;
}

/** Returns the command's target, such as `spool S-1`, or null if it has no id yet. */
function recordKey(command: SingleInput): string | null {
  const [recordType = ''] = command.type.split('.');
  return 'id' in command && typeof command.id === 'string' ? `${recordType} ${command.id}` : null;
}

/** Indexed once per batch, because every row of a long list does a lookup. */
const byRecord = weakMemo(({ commands }: Batch): ReadonlyMap<string, SingleInput> => {
  const found = new Map<string, SingleInput>();
  for (const command of commands) {
    const record = recordKey(command);
    if (record !== null) found.set(record, command);
  }
  return found;
});
type Batch = Extract<CommandInput, { type: 'batch' }>;
