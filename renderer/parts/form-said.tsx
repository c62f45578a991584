import { CircleAlert } from 'lucide-react';
import { useEffect, useRef } from 'react';

type FormSaidProps = Readonly<{
  /** Target for `aria-describedby`. */
  id?: string;
  /** The error, or null for none. */
  sentence: string | null;
}>;

/** A form-level error that scrolls itself into view. */
export function FormSaid({ id, sentence }: FormSaidProps) {
  const place = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (sentence !== null) place.current?.scrollIntoView({ block: 'nearest' });
  }, [sentence]);
  return (
    <div ref={place} id={id} role="alert" className="form-said">
      {sentence !== null && (
        <p>
          <CircleAlert aria-hidden size={14} />
          {sentence}
        </p>
      )}
    </div>
  );
}
