import { z } from 'zod';
import { accept, command } from '../handler.ts';
import { SettingKey, SettingValue } from './schema.ts';

/** Stores a setting for other clients to read. PrintRaft never acts on it. Null restores the default. */
export const saveSetting = command(
  { permission: 'filament.manage' },
  z.object({ key: SettingKey, value: SettingValue.nullable() }),
  (draft, { key, value }) => {
    draft.put('spoolmanSettings', { id: key, value });
    return accept(key);
  },
);
