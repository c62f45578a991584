import type { ReactNode } from 'react';

type ScreenHeaderProps = Readonly<{
  title: string;
  summary?: string;
  /** On a phone, leaves the title to the navigation or the tabs, which name the screen too. */
  compact?: boolean;
  children?: ReactNode;
}>;

/** A screen's title, summary and actions. */
export function ScreenHeader({ title, summary, compact, children }: ScreenHeaderProps) {
  return (
    <header className="screen-head" data-compact={compact}>
      <div className="screen-title">
        <h1>{title}</h1>
        <p className="muted">{summary}</p>
      </div>
      <div className="screen-actions">{children}</div>
    </header>
  );
}
