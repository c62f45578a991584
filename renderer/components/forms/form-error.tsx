import { CircleAlert } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { TextWithIds } from '../text-with-ids.tsx';

type FormErrorProps = Readonly<{
  /** Target for `aria-describedby`. */
  id?: string;
  /** The error, or null for none. */
  message: string | null;
}>;

/** A form-level error that scrolls itself into view. */
export function FormError({ id, message }: FormErrorProps) {
  const container = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (message !== null) container.current?.scrollIntoView({ block: 'nearest' });
  }, [message]);
  return (
    <div ref={container} id={id} role="alert" className="form-message">
      {message !== null && (
        <p>
          <CircleAlert size={14} />
          <span>
            <TextWithIds>{message}</TextWithIds>
          </span>
        </p>
      )}
    </div>
  );
}
