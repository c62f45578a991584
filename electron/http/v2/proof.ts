/** Lets a local client check that this port belongs to its own workstation before it sends the owner's token. */
import { z } from 'zod';
import { ownerProof, PROOF_PATH } from '../../platform/local-workstations.ts';
import type { ZodApp } from '../plugins/validation.ts';

export function registerProof(app: ZodApp, ownerToken: string): void {
  app.get(PROOF_PATH, {
    config: { access: 'public' },
    schema: { hide: true, querystring: z.object({ challenge: z.string().max(128) }) },
    handler: ({ query, socket: { localAddress = '', localPort = 0 } }) => ({
      proof: ownerProof(ownerToken, query.challenge, { host: localAddress, port: localPort }),
    }),
  });
}
