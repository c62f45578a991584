import { z } from 'zod';
import { editSchema, omitUndefined } from '../fields.ts';
import { accept, command, edit } from '../handler.ts';
import { DEFAULT_SETTINGS, settingsFields } from './schema.ts';
import { logAccessEvent } from '../access/events.ts';
import { applyShopColours } from '../jobs/colours.ts';
import { editConfirmation } from '../printers/connected.ts';
import { byId } from '../text.ts';

/** Omitted settings keep their value. Only those that affect access are recorded in the activity log. */
export const editSettings = command(
  { permission: 'settings.manage', summary: 'Update the settings that all workstations share.' },
  editSchema(settingsFields).omit({ id: true }),
  (draft, fields, meta) => {
    const current = draft.get('settings', DEFAULT_SETTINGS.id) ?? DEFAULT_SETTINGS;
    const staffedHoursSet = current.staffedHoursSet || fields.staffedHours !== undefined;
    const next = { ...current, ...omitUndefined(fields), staffedHoursSet };
    draft.put('settings', next);
    if (next.anyColour !== current.anyColour) applyShopColours(draft);
    if (next.approvalRequired !== current.approvalRequired)
      logAccessEvent(draft, meta, next.approvalRequired ? 'approval.enable' : 'approval.disable');
    if (next.v1Enabled !== current.v1Enabled)
      logAccessEvent(draft, meta, next.v1Enabled ? 'v1.enable' : 'v1.disable');
    if (next.printerControl !== current.printerControl) {
      logAccessEvent(draft, meta, next.printerControl ? 'control.enable' : 'control.disable');
      // Confirmations are also voided when control is turned on, because a restore turns it off without this command.
      for (const { id } of [...draft.all('printers')].sort((a, b) => byId(a.id, b.id))) {
        editConfirmation(draft, id, { voided: 'controlOff' });
        // A backup's count of spare plates may be days old.
        if (next.printerControl) edit(draft, 'printers', id, { platesLeft: 0 });
      }
    }
    return accept(current.id);
  },
);

/** Records that a person has vouched for a workstation's clock. */
export const confirmClock = command({ permission: 'workstations.manage' }, z.object({}), (draft, _, meta) => {
  logAccessEvent(draft, meta, 'clock.confirm');
  return accept('');
});
