import { type ReactNode, useState } from 'react';
import { useTranslator } from '../../store/preferences/language-store.ts';

const MORE = 30;

type ShortListProps<T> = Readonly<{
  title: string;
  className: string;
  items: readonly T[];
  /** How many items show at first. */
  initial: number;
  children: (item: T) => ReactNode;
}>;

/** A section with the first items of a ranked list, and a button for more. Renders nothing if the list is empty. */
export function ShortList<T>({ title, className, items, initial, children }: ShortListProps<T>) {
  const { t, number } = useTranslator();
  const [shown, setShown] = useState(initial);
  if (items.length === 0) return null;
  return (
    <section className="short-list" aria-label={title}>
      <h2 className="section-title">
        {title} <span className="segment-count">{number(items.length)}</span>
      </h2>
      <ol className={className}>{items.slice(0, shown).map(children)}</ol>
      {shown < items.length && (
        <button type="button" className="button" onClick={() => setShown(shown + MORE)}>
          {t('schedule.more')}
        </button>
      )}
    </section>
  );
}
