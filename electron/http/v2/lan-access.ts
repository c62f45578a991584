/** `/api/v2/lan`: turns this workstation's HTTPS server on and off. */
import {
  formatLanError,
  LAN_PATH,
  LanChange,
  type LanResult,
  LanStatus,
} from '../../../shared/contract/lan.ts';
import { ENGLISH } from '../../../shared/i18n/translator.ts';
import { HttpError } from '../errors.ts';
import type { ZodApp } from '../plugins/validation.ts';
import { problems } from './schemas.ts';

export function registerLanAccess(app: ZodApp): void {
  const config = { permission: 'access.manage' } as const;
  app.get(LAN_PATH, {
    config,
    schema: { summary: "Show this workstation's LAN access.", response: { 200: LanStatus, ...problems() } },
    handler: async ({ workstation }) => statusOf(await workstation.lan()),
  });
  app.put(LAN_PATH, {
    config,
    schema: {
      summary: 'Turn LAN access on or off for this workstation.',
      description:
        'Works while the shop is read-only. Turning it off or changing the port drops every LAN connection, including the one that asked.',
      body: LanChange,
      response: { 200: LanStatus, ...problems(409) },
    },
    handler: async ({ workstation, body }) => statusOf(await workstation.lan(body)),
  });
}

function statusOf(result: LanResult): LanStatus {
  if (result.ok) return result.status;
  const { code, port } = result.error;
  throw new HttpError(409, formatLanError(ENGLISH, result.error), {}, code, { params: { port } });
}
