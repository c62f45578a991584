import type { ReactNode } from 'react';

/** An entry of a description list. Renders nothing without a value. */
export function Fact({ name, children }: Readonly<{ name: string; children: ReactNode }>) {
  if (children === null || children === undefined || children === '') return null;
  return (
    <div>
      <dt>{name}</dt>
      <dd>{children}</dd>
    </div>
  );
}
