import { z } from 'zod';
import { input, managed, newRecord, type RecordOf } from '../fields.ts';

/**
 * An IANA time zone name. Only its syntax is checked, because every workstation must accept the same commands and
 * their runtimes may know different zones.
 */
export const TimeZone = z.string().regex(/^[\w+:/-]{1,64}$/, 'must be a time zone like America/Chicago');

/** Every setting needs a default. */
export const settingsFields = {
  id: managed(z.string()),
  timeZone: input(TimeZone.default('UTC'), {
    description: 'IANA time zone. A due date without a time means the end of that day in this zone.',
  }),
  approvalRequired: input(z.boolean().default(false), {
    description: "Whether submitters' jobs wait for an operator's approval.",
  }),
  printerControl: input(z.boolean().default(true), {
    description:
      'If false, connected printers are only monitored: nothing is uploaded, started, stopped or deleted.',
  }),
  v1Enabled: input(z.boolean().default(true), {
    description: 'Whether /api/v1 and the welcome endpoints answer on loopback, without a credential.',
  }),
};

/** Settings that all workstations share. The table has at most one record. */
export type Settings = RecordOf<typeof settingsFields>;

export const DEFAULT_SETTINGS: Settings = newRecord(settingsFields, { id: 'shop' });

export const settingsOf = (shop: Readonly<{ settings: ReadonlyMap<string, Settings> }>): Settings =>
  shop.settings.get(DEFAULT_SETTINGS.id) ?? DEFAULT_SETTINGS;
