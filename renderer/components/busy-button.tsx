import { LoaderCircle } from 'lucide-react';
import type { ComponentProps, ReactNode } from 'react';

type BusyButtonProps = Readonly<{
  busy: boolean;
  icon?: ReactNode;
  /** Use `primary` for the main action. */
  kind?: 'primary' | 'danger' | 'plain' | 'quiet';
}> &
  Omit<ComponentProps<'button'>, 'className'>;

/** A button with a pending state. Avoids `disabled`, which would drop the focus. */
export function BusyButton({ busy, icon, kind = 'plain', onClick, children, ...rest }: BusyButtonProps) {
  return (
    <button
      type="button"
      {...rest}
      className={`button ${kind}`}
      aria-disabled={busy}
      aria-busy={busy}
      onClick={(event) => {
        if (busy) event.preventDefault();
        else onClick?.(event);
      }}
    >
      {busy ? <LoaderCircle size={14} className="spin" /> : icon}
      {children}
    </button>
  );
}
