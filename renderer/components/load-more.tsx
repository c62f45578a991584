import { ArrowDown } from 'lucide-react';
import { useTranslator } from '../store/preferences/language-store.ts';
import { BusyButton } from './busy-button.tsx';

type LoadMoreProps = Readonly<{
  /** Whether older items exist. */
  hasMore: boolean;
  loading: boolean;
  failed: boolean;
  onLoad: () => void;
}>;

/** Footer of a paginated list. */
export function LoadMore({ hasMore: more, loading: reading, failed, onLoad: onRead }: LoadMoreProps) {
  const { t } = useTranslator();
  return (
    <div className="read-on">
      {more && (
        <BusyButton busy={reading} icon={<ArrowDown aria-hidden size={15} />} onClick={onRead}>
          {t('components.older')}
        </BusyButton>
      )}
      <p role="status" className="muted">
        {failed ? t('components.unreachable') : ''}
      </p>
    </div>
  );
}
