import type { ReactNode } from 'react';

type EmptyStateProps = Readonly<{
  icon: ReactNode;
  title: string;
  children: ReactNode;
  action?: ReactNode;
  /** Heading level. Use 1 if this replaces the whole screen. */
  level?: 1 | 2;
}>;

/** Placeholder for a screen without records, with an optional call to action. */
export function EmptyState({ icon, title, children, action, level = 2 }: EmptyStateProps) {
  const Heading = level === 1 ? 'h1' : 'h2';
  return (
    <div className="empty">
      {icon}
      <Heading>{title}</Heading>
      <p>{children}</p>
      {action}
    </div>
  );
}
