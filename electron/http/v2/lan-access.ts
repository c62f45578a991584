/** `/api/v2/lan`: turns this workstation's LAN servers on and off. */
import {
  formatLanError,
  LAN_PATHS,
  LanChange,
  type LanListener,
  type LanResult,
  LanStatus,
} from '#shared/contract/lan.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { HttpError } from '../errors.ts';
import type { ZodApp } from '../plugins/validation.ts';
import { problems } from './schemas.ts';

export function registerLanAccess(app: ZodApp): void {
  registerListener(app, 'tablets', 'LAN access');
  registerListener(app, 'integrations', 'plain HTTP for slicers and Spoolman clients');
}

function registerListener(app: ZodApp, listener: LanListener, name: string): void {
  const config = { permission: 'access.manage' } as const;
  app.get(LAN_PATHS[listener], {
    config,
    schema: { summary: `Show this workstation's ${name}.`, response: { 200: LanStatus, ...problems() } },
    handler: async ({ workstation }) => statusOf(await workstation.lan(undefined, listener)),
  });
  app.put(LAN_PATHS[listener], {
    config,
    schema: {
      summary: `Turn ${name} on or off for this workstation.`,
      description:
        'Works while the shop is read-only. Turning it off or changing the port drops its connections, including the one that asked.',
      body: LanChange,
      response: { 200: LanStatus, ...problems(409) },
    },
    handler: async ({ workstation, body }) => statusOf(await workstation.lan(body, listener)),
  });
}

function statusOf(result: LanResult): LanStatus {
  if (result.ok) return result.status;
  const { code, port } = result.error;
  throw new HttpError(409, formatLanError(ENGLISH, result.error), {}, code, { params: { port } });
}
