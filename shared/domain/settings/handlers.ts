import { editSchema } from '../fields.ts';
import { accept, command } from '../handler.ts';
import { DEFAULT_SETTINGS, settingsFields } from './schema.ts';

/** Omitted settings keep their value. The change is not recorded in the activity log. */
export const editSettings = command(editSchema(settingsFields).omit({ id: true }), (draft, fields) => {
  const current = draft.get('settings', DEFAULT_SETTINGS.id) ?? DEFAULT_SETTINGS;
  const given = Object.entries<unknown>(fields).filter(([, value]) => value !== undefined);
  draft.put('settings', { ...current, ...Object.fromEntries(given) });
  return accept(current.id);
});
