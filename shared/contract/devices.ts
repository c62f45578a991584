/**
 * Request and response schemas for `/api/v2/devices`, which manages the devices allowed to use this
 * workstation over the LAN.
 */
import { z } from 'zod';
import { requiredLine } from '../domain/text.ts';

export const DeviceName = requiredLine(80);
export const NewDevice = z.strictObject({ name: DeviceName });

export const DeviceRow = z.object({
  id: z.string(),
  name: z.string(),
  createdAt: z.number().meta({ description: 'Epoch milliseconds.' }),
  lastUsedDay: z
    .string()
    .nullable()
    .meta({ description: 'YYYY-MM-DD (UTC), or null if the device has never connected.' }),
});
export type DeviceRow = z.infer<typeof DeviceRow>;

/** How devices reach this workstation. */
export const LanEndpoint = z.object({
  origins: z
    .array(z.string())
    .min(1)
    .meta({ description: 'For example https://192.168.1.5:5443. The first is preferred.' }),
  fingerprint: z
    .string()
    .meta({ description: "SHA-256 of the certificate, as browsers show it: 'AB:CD:…'." }),
});
export type LanEndpoint = z.infer<typeof LanEndpoint>;

/** `lan` is null unless the workstation was started with --lan-http. */
export const DeviceList = z.object({ lan: LanEndpoint.nullable(), devices: z.array(DeviceRow) });
export type DeviceList = z.infer<typeof DeviceList>;

/** The only response that includes the token. */
export const DeviceAdded = z.object({
  device: DeviceRow,
  token: z.string(),
  url: z.string(),
  lan: LanEndpoint,
});
export type DeviceAdded = z.infer<typeof DeviceAdded>;

export const DeviceRemoved = z.object({ removed: z.string() });
export type DeviceRemoved = z.infer<typeof DeviceRemoved>;
