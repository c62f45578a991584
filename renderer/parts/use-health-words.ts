import { useTranslator } from '../store/language.ts';
import { useReplica } from '../store/replica.ts';
import type { HealthSummary } from '../../shared/contract/health-words.ts';
import { formatHealth } from '../view/health.ts';

/** The shop's current health, formatted for display. */
export function useHealthSummary(): HealthSummary {
  const health = useReplica((replica) => replica.health);
  const connection = useReplica((replica) => replica.connection);
  return formatHealth(useTranslator(), health, connection);
}
