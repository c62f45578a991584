import type { ReactNode } from 'react';

type ScreenHeaderProps = Readonly<{ title: string; summary?: string; children?: ReactNode }>;

/** A screen's title, summary and actions. */
export function ScreenHeader({ title, summary, children }: ScreenHeaderProps) {
  return (
    <header className="screen-head">
      <div className="screen-title">
        <h1>{title}</h1>
        <p className="muted">{summary}</p>
      </div>
      <div className="screen-actions">{children}</div>
    </header>
  );
}
