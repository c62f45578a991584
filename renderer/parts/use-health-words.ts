import { useWords } from '../store/language.ts';
import { useReplica } from '../store/replica.ts';
import type { HealthWords } from '../../shared/contract/health-words.ts';
import { healthWords } from '../view/health.ts';

/** The shop's current health, formatted for display. */
export function useHealthWords(): HealthWords {
  const health = useReplica((replica) => replica.health);
  const connection = useReplica((replica) => replica.connection);
  return healthWords(useWords(), health, connection);
}
