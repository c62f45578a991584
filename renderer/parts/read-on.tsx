import { ArrowDown } from 'lucide-react';
import { useWords } from '../store/language.ts';
import { BusyButton } from './busy-button.tsx';

type ReadOnProps = Readonly<{
  /** Whether older items exist. */
  more: boolean;
  reading: boolean;
  failed: boolean;
  onRead: () => void;
}>;

/** Footer of a paginated list. */
export function ReadOn({ more, reading, failed, onRead }: ReadOnProps) {
  const { t } = useWords();
  return (
    <div className="read-on">
      {more && (
        <BusyButton busy={reading} icon={<ArrowDown aria-hidden size={15} />} onClick={onRead}>
          {t('parts.older')}
        </BusyButton>
      )}
      <p role="status" className="muted">
        {failed ? t('parts.unreachable') : ''}
      </p>
    </div>
  );
}
