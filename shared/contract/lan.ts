/** LAN access: the servers through which other devices use one workstation. */
import { z } from 'zod';
import type { Integration } from '../domain/access/schema.ts';
import { lanErrors } from '../i18n/en/lan-errors.ts';
import type { Translator } from '../i18n/translator.ts';

/** `GET` returns the `LanStatus`, and `PUT` takes a `LanChange`. Both need `access.manage`. */
const LAN_PATH = '/api/v2/lan';

/** `tablets` serves everything over HTTPS. `integrations` serves slicers and Spoolman clients over plain HTTP. */
export const LanListener = z.enum(['tablets', 'integrations']);
export type LanListener = z.infer<typeof LanListener>;

export const LAN_PATHS = { tablets: LAN_PATH, integrations: `${LAN_PATH}/integrations` } as const;

/** The address to enter in a slicer or a Spoolman client. Spoolman clients cannot send a key, so it goes in the path. */
export const integrationAddress = (origin: string, integration: Integration, token: string): string =>
  integration === 'slicer' ? `${origin}/octoprint/` : `${origin}/spoolman/${token}`;

/** How devices reach this workstation. */
export const LanEndpoint = z.object({
  origins: z
    .array(z.string())
    .min(1)
    .meta({ description: 'For example https://192.168.1.5:5443. The first is preferred.' }),
  fingerprint: z.string().meta({
    description: "SHA-256 of the certificate, as browsers show it: 'AB:CD:…'. Empty for plain HTTP.",
  }),
});
export type LanEndpoint = z.infer<typeof LanEndpoint>;

export const LanError = z.object({
  code: z.enum(Object.keys(lanErrors) as (keyof typeof lanErrors)[]),
  port: z.int(),
});
export type LanError = z.infer<typeof LanError>;

export const formatLanError = ({ t }: Translator, { code, port }: LanError): string =>
  t(`lanErrors.${code}`, { port: String(port) });

export const LanStatus = z.object({
  enabled: z.boolean(),
  port: z.int(),
  overridden: z.boolean().meta({ description: 'Set by --lan-http, so it cannot be changed.' }),
  endpoint: LanEndpoint.nullable().meta({ description: 'Null unless the server is running.' }),
  error: LanError.nullable().meta({ description: 'Why the server is not running although it is enabled.' }),
});
export type LanStatus = z.infer<typeof LanStatus>;

export const LanChange = z.strictObject({
  enabled: z.boolean(),
  port: z.int().min(1).max(65_535).optional().meta({ description: 'Defaults to the current port.' }),
});
export type LanChange = z.infer<typeof LanChange>;

/** A failed change leaves the server and the saved setting as they were. */
export type LanResult = Readonly<{ ok: true; status: LanStatus }> | Readonly<{ ok: false; error: LanError }>;
