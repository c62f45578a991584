import type { MouseEvent } from 'react';
import { parseRoute, routeHref, useRouteItem } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';

/** Replaces an open panel in the history, so that Back closes the panel however many printers it has shown. */
function openPanel(printer: string): void {
  const address = routeHref('printers', printer);
  if (parseRoute(location.hash).item === null) location.assign(address);
  else location.replace(address);
}

/** The click handler that makes a whole tile or row open its printer. */
export const openOnClick =
  (printer: string) =>
  ({ target, currentTarget }: MouseEvent<HTMLElement>) => {
    // Menus and dialogs pass their clicks on from outside the element.
    const isOwn = target instanceof Element && currentTarget.contains(target);
    if (isOwn && target.closest('a, button, input, .column-select') === null && getSelection()?.isCollapsed)
      openPanel(printer);
  };

/** A printer's name, which opens its panel. */
export function PrinterLink({ printer }: Readonly<{ printer: string }>) {
  const { printerName } = useTranslator();
  const isOpen = useRouteItem((item) => item === printer);
  const open = (event: MouseEvent) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    openPanel(printer);
  };
  return (
    <a
      className="printer-link wrap"
      href={routeHref('printers', printer)}
      aria-current={isOpen || undefined}
      onClick={open}
    >
      {printerName(printer)}
    </a>
  );
}
