/** Shows render errors in place. Without a boundary React would unmount the whole page. */
import { TriangleAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import { ErrorBoundary } from 'react-error-boundary';
import { EmptyState } from '../components/empty-state.tsx';
import { Modal } from '../components/modal.tsx';
import { useTranslator } from '../store/preferences/language-store.ts';
import { ReloadButton } from './reload-button.tsx';

type PageBoundaryProps = Readonly<{ address: string; children: ReactNode }>;

/**
 * Wraps a screen or the whole page.
 * @param address the current route; the boundary resets when it changes
 */
export function PageBoundary({ address, children }: PageBoundaryProps) {
  const { t } = useTranslator();
  return (
    <ErrorBoundary
      resetKeys={[address]}
      fallbackRender={({ error }) => (
        <div role="alert">
          <EmptyState
            level={1}
            icon={<TriangleAlert size={28} />}
            title={t('shell.crashed.title')}
            action={
              <>
                <Cause error={error} />
                <ReloadButton />
              </>
            }
          >
            {t('shell.crashed.text')}
          </EmptyState>
        </div>
      )}
    >
      {children}
    </ErrorBoundary>
  );
}

type DialogBoundaryProps = Readonly<{ onClose: () => void; children: ReactNode }>;

/** Wraps a dialog. A reload would reopen it, so the fallback offers to close it. */
export function DialogBoundary({ onClose, children }: DialogBoundaryProps) {
  const { t } = useTranslator();
  return (
    <ErrorBoundary
      onReset={onClose}
      fallbackRender={({ error, resetErrorBoundary }) => (
        <Modal
          title={t('shell.crashed.title')}
          description={t('shell.crashed.text')}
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

/** Shows the raw error for bug reports, since the app has no developer tools. */
function Cause({ error }: Readonly<{ error: unknown }>) {
  return (
    <code className="cause" lang="en">
      {String(error)}
    </code>
  );
}
