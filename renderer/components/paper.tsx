/** The parts that everything printed on paper shares. */
import type { ReactNode } from 'react';
import { createPortal } from 'react-dom';

/** While this is rendered, the system's print dialog prints only its children. They never show on screen. */
export const PrintPages = ({ children }: Readonly<{ children: ReactNode }>) =>
  createPortal(<div className="print-pages">{children}</div>, document.body);

/** The names and values above a sheet's table, such as the customer and the date. */
export function PaperFacts({ facts }: Readonly<{ facts: readonly (readonly ReactNode[])[] }>) {
  return (
    <dl>
      {facts.map(([name, value], position) => (
        <div key={position}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}
