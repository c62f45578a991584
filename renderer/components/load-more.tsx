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
export function LoadMore({ hasMore, loading, failed, onLoad }: LoadMoreProps) {
  const { t } = useTranslator();
  return (
    <div className="load-more">
      {hasMore && (
        <BusyButton busy={loading} icon={<ArrowDown size={15} />} onClick={onLoad}>
          {t('components.older')}
        </BusyButton>
      )}
      <p role="status" className="muted">
        {failed ? t('components.unreachable') : ''}
      </p>
    </div>
  );
}
