/** What throws while it is drawn says so in its own place. Without a boundary React would empty the whole window. */
import { TriangleAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import { ErrorBoundary } from 'react-error-boundary';
import { Empty } from '../parts/empty.tsx';
import { Modal } from '../parts/modal.tsx';
import { useWords } from '../store/language.ts';
import { ReloadButton } from './reload-button.tsx';

type PageBoundaryProps = Readonly<{ address: string; children: ReactNode }>;

/** Around a screen, or the whole page. @param address that of the children: they are tried again when it changes */
export function PageBoundary({ address, children }: PageBoundaryProps) {
  const { t } = useWords();
  return (
    <ErrorBoundary
      resetKeys={[address]}
      fallbackRender={({ error }) => (
        <div role="alert">
          <Empty
            level={1}
            icon={<TriangleAlert aria-hidden size={28} />}
            title={t('shell.broken.title')}
            action={
              <>
                <Cause error={error} />
                <ReloadButton />
              </>
            }
          >
            {t('shell.broken.text')}
          </Empty>
        </div>
      )}
    >
      {children}
    </ErrorBoundary>
  );
}

type DialogBoundaryProps = Readonly<{ onClose: () => void; children: ReactNode }>;

/** Around a dialog. An open form outlives a reload, so the way out is to close it. */
export function DialogBoundary({ onClose, children }: DialogBoundaryProps) {
  const { t } = useWords();
  return (
    <ErrorBoundary
      onReset={onClose}
      fallbackRender={({ error, resetErrorBoundary }) => (
        <Modal
          title={t('shell.broken.title')}
          description={t('shell.broken.text')}
          onClose={resetErrorBoundary}
        >
          <Cause error={error} />
        </Modal>
      )}
    >
      {children}
    </ErrorBoundary>
  );
}

/** For whoever reports it: the app has no developer tools to look it up in. */
function Cause({ error }: Readonly<{ error: unknown }>) {
  return (
    <code className="cause" lang="en">
      {String(error)}
    </code>
  );
}
