import type { Clients } from './client/clients.ts';

const COMPILING = { operation: 'write', clients: 64, warmUpMs: 0, ms: 12_000 } as const;

/** Writes until V8 has compiled what a change takes: workstations run for days, and etcd comes compiled. */
export async function warmUp(clients: Clients, url: string): Promise<void> {
  await clients.order({ kind: 'load', url, run: 'compiling', ...COMPILING });
}
