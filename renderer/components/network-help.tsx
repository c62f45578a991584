import { ChevronRight } from 'lucide-react';
import { formatNetworkAdvice, type Listener } from '#shared/contract/network.ts';
import { useTranslator } from '../store/preferences/language-store.ts';
import { useReplica } from '../store/replica/replica-store.ts';

/**
 * How to let devices through to this workstation.
 * @param listeners by default those for other workstations, which may be blocked at their end too
 */
export function NetworkHelp({ listeners }: Readonly<{ listeners?: readonly Listener[] }>) {
  const translator = useTranslator();
  const system = useReplica(({ health }) => health?.system ?? null);
  if (system === null) return null;
  return (
    <details className="more-fields">
      <summary>
        <ChevronRight size={15} />
        {translator.t('health.network.question')}
      </summary>
      <p className="hint">
        {formatNetworkAdvice(translator, system, listeners)}{' '}
        {listeners === undefined && formatNetworkAdvice(translator, null)}
      </p>
    </details>
  );
}
