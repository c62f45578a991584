import { z } from 'zod';
import { editSchema, omitUndefined } from '../fields.ts';
import { accept, command } from '../handler.ts';
import { DEFAULT_SETTINGS, type Settings, settingsFields } from './schema.ts';
import { logAccessEvent } from '../access/actor.ts';
import type { Draft } from '../state/draft.ts';

/**
 * Edits the settings. Omitted ones keep their value. Only changes that affect access are recorded in the
 * activity log.
 */
export const editSettings = command(
  { permission: 'settings.manage', summary: 'Update the settings that all workstations share.' },
  editSchema(settingsFields).omit({ id: true }),
  (draft, fields, meta) => {
    const current = draft.settings;
    const staffedHoursSet = current.staffedHoursSet || fields.staffedHours !== undefined;
    const { approvalRequired = current.approvalRequired } = fields;
    const approvalWaived = !approvalRequired && (current.approvalWaived || current.approvalRequired);
    const next = { ...current, ...omitUndefined(fields), staffedHoursSet, approvalWaived };
    draft.put('settings', next);
    if (next.approvalRequired !== current.approvalRequired)
      logAccessEvent(draft, meta, next.approvalRequired ? 'approval.enable' : 'approval.disable');
    if (next.v1Enabled !== current.v1Enabled)
      logAccessEvent(draft, meta, next.v1Enabled ? 'v1.enable' : 'v1.disable');
    if (next.printerControl !== current.printerControl)
      logAccessEvent(draft, meta, next.printerControl ? 'control.enable' : 'control.disable');
    if (next.accessHeld !== current.accessHeld)
      logAccessEvent(draft, meta, next.accessHeld ? 'access.hold' : 'access.release');
    return accept(current.id);
  },
);

/** Whether the current command has changed a setting. */
export const hasSettingChanged = (draft: Draft, name: keyof Settings): boolean =>
  draft
    .touched()
    .some(
      ({ table, before }) =>
        table === 'settings' && (before ?? DEFAULT_SETTINGS)[name] !== draft.settings[name],
    );

/** Records that a person has confirmed that a workstation's clock is right. */
export const confirmClock = command({ permission: 'workstations.manage' }, z.object({}), (draft, _, meta) => {
  logAccessEvent(draft, meta, 'clock.confirm');
  return accept('');
});
