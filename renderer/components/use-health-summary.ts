import { useTranslator } from '../store/preferences/language-store.ts';
import { useReplica } from '../store/replica/replica-store.ts';
import type { HealthSummary } from '#shared/contract/health-messages.ts';
import { formatHealth } from '../store/replica/format-health.ts';

/** The shop's current health, formatted for display. */
export function useHealthSummary(): HealthSummary {
  const health = useReplica((replica) => replica.health);
  const connection = useReplica((replica) => replica.connection);
  return formatHealth(useTranslator(), health, connection);
}
