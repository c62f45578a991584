/** `GET /api/v2/health`, for uptime monitors and for scripts that wait until the shop accepts changes. */
import { z } from 'zod';
import { formatShopHealth, listWarnings } from '#shared/contract/health-messages.ts';
import { Health } from '#shared/contract/health.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { Unavailable } from '../../api/workstation-interface.ts';
import { OWN_RECORDS } from '../plugins/authentication.ts';
import type { ZodApp } from '../plugins/validation.ts';
import { problems } from './schemas.ts';

const HealthResponse = z.object({
  mode: Health.shape.mode,
  message: z.string(),
  workstations: z.int(),
  online: z.int(),
  mayFail: z.int().meta({ description: 'How many more workstations can fail before the shop is read-only.' }),
  warnings: z
    .array(
      z.object({
        workstation: z.string().meta({ description: "The workstation's name." }),
        code: z.string().meta({ description: 'Such as `offline`, `backupFailed`, `diskLow` or `diskFull`.' }),
        message: z.string(),
      }),
    )
    .meta({ description: 'The warnings of every workstation in the shop.' }),
});

export function registerHealth(app: ZodApp): void {
  app.get('/api/v2/health', {
    config: OWN_RECORDS,
    schema: {
      summary: 'Check that the shop accepts changes.',
      description: 'Returns 503 while this workstation is starting, read-only or not in a shop.',
      response: { 200: HealthResponse, ...problems() },
    },
    handler: ({ workstation }) => {
      const health = workstation.health();
      const { mode, members, mayFail } = health;
      const message = formatShopHealth(ENGLISH, health).message;
      const warnings = listWarnings(ENGLISH, health);
      if (mode !== 'healthy' && mode !== 'degraded' && mode !== 'standalone') {
        const more = warnings.filter(({ code }) => code !== 'offline').map((warning) => warning.message);
        throw new Unavailable([message, ...more].join(' '));
      }
      const online = members.filter(({ self, reachable }) => self || reachable).length;
      return { mode, message, workstations: members.length, online, mayFail, warnings };
    },
  });
}
