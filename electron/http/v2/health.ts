/** `GET /api/v2/health`, for uptime monitors and for scripts that wait until the shop accepts changes. */
import { z } from 'zod';
import { formatShopHealth } from '../../../shared/contract/health-messages.ts';
import { Health } from '../../../shared/contract/health.ts';
import { ENGLISH } from '../../../shared/i18n/translator.ts';
import { Unavailable } from '../../api/workstation-interface.ts';
import type { ZodApp } from '../plugins/validation.ts';
import { problems } from './schemas.ts';

const HealthResponse = z.object({
  mode: Health.shape.mode,
  message: z.string(),
  workstations: z.int(),
  online: z.int(),
  mayFail: z.int().meta({ description: 'How many more workstations can fail before the shop is read-only.' }),
});

export function registerHealth(app: ZodApp): void {
  app.get('/api/v2/health', {
    schema: {
      summary: 'Check that the shop accepts changes.',
      description: 'Returns 503 while this workstation is starting, read-only or not in a shop.',
      response: { 200: HealthResponse, ...problems() },
    },
    handler: ({ workstation }) => {
      const health = workstation.health();
      const { mode, members, mayFail } = health;
      const message = formatShopHealth(ENGLISH, health).message;
      if (mode !== 'healthy' && mode !== 'degraded' && mode !== 'standalone') throw new Unavailable(message);
      const online = members.filter(({ self, reachable }) => self || reachable).length;
      return { mode, message, workstations: members.length, online, mayFail };
    },
  });
}
