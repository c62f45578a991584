/**
 * Works out how to move the focus to an element. These functions run in the page and must be self-contained.
 */

/** The next step towards focusing the target. */
export type FocusStep = Readonly<{
  /** A description of the control. */
  name: string;
}> &
  /** `type` is set if the target is an input. */
  (
    | Readonly<{ is: 'here'; type: string | null }>
    | Readonly<{ is: 'away'; key: string; times: number }>
    /** Unreachable for now; a later render may change that. */
    | Readonly<{ is: 'barred'; reason: string }>
  );

/** @param target what a mouse user would click: a control, its label or a descendant */
export function nextFocusStep(target: Element): FocusStep {
  const CONTROLS =
    'a[href], button, input, select, textarea, summary, [role^=menuitem], [tabindex]:not([tabindex="-1"])';
  const near = target.closest<HTMLElement>(`${CONTROLS}, label`);
  const control = near instanceof HTMLLabelElement ? near.control : near;
  const active = document.activeElement;

  const nameOf = (element: Element) => {
    const labels = element instanceof HTMLInputElement ? [...(element.labels ?? [])] : [];
    const text = element.getAttribute('aria-label') ?? labels[0]?.textContent ?? element.textContent;
    return `${element.getAttribute('role') ?? element.tagName.toLowerCase()} "${text.trim().slice(0, 60)}"`;
  };
  const name = nameOf(control ?? target);
  const blocked = (reason: string): FocusStep => ({ name, is: 'barred', reason });
  const away = (steps: number, back: string, forward: string): FocusStep => ({
    name,
    is: 'away',
    key: steps < 0 ? back : forward,
    times: Math.abs(steps),
  });

  if (!target.isConnected) return blocked('it was removed');
  if (control === null) return blocked('it is not keyboard-operable');
  if (control.matches(':disabled, [aria-disabled=true]')) return blocked('it is disabled');
  if (active === control)
    return { name, is: 'here', type: target instanceof HTMLInputElement ? target.type : null };
  if (active === null || active === document.body) {
    const left: unknown = Reflect.get(window, 'focusWasAt');
    // A freshly loaded page has no focus, and the first Tab goes to its first control.
    return typeof left === 'string' ? blocked(`the focus was lost after ${left}`) : away(1, '', 'Tab');
  }

  const menu = control.closest('[role=menu]');
  if (menu !== null) {
    const items = [...menu.querySelectorAll('[role^=menuitem]:not([data-disabled])')];
    const at = items.indexOf(active);
    if (at < 0) return blocked(`its menu is open, but ${nameOf(active)} has the focus`);
    return away(items.indexOf(control) - at, 'ArrowUp', 'ArrowDown');
  }

  const groupOf = (element: Element) =>
    element instanceof HTMLInputElement && element.type === 'radio'
      ? [...document.querySelectorAll<HTMLInputElement>('input[type=radio]')].filter(
          (candidate) => candidate.name === element.name && candidate.form === element.form,
        )
      : [];
  const group = groupOf(control);
  const inGroup = group.findIndex((candidate) => candidate === active);
  if (inGroup >= 0) {
    return away(group.findIndex((candidate) => candidate === control) - inGroup, 'ArrowLeft', 'ArrowRight');
  }

  // Tab follows document order. A radio group is a single tab stop.
  const stop = group.find((candidate) => candidate.checked) ?? control;
  const dialog = active.closest('[role=dialog], [role=alertdialog]');
  const isStop = (candidate: HTMLElement) =>
    candidate.tabIndex >= 0 &&
    !candidate.matches(':disabled') &&
    candidate.closest('[inert]') === null &&
    candidate.checkVisibility({ visibilityProperty: true }) &&
    (groupOf(candidate).find((radio) => radio.checked) ?? candidate) === candidate;
  const stops = [
    ...(dialog ?? document).querySelectorAll<HTMLElement>(
      'a[href], button, input, select, textarea, summary, [tabindex]',
    ),
  ].filter(isStop);
  const to = stops.indexOf(stop);
  if (to < 0) {
    return blocked(dialog === null ? 'it is not a tab stop' : 'it is not a tab stop in the open dialog');
  }
  const at = stops.findIndex((candidate) => candidate === active);
  if (at < 0) {
    const follows = (candidate: Element) =>
      (active.compareDocumentPosition(candidate) & Node.DOCUMENT_POSITION_FOLLOWING) !== 0;
    const next = stops.findIndex(follows);
    const first = next < 0 ? stops.length : next;
    return away(to < first ? to - first : to - first + 1, 'Shift+Tab', 'Tab');
  }
  const steps = to - at;
  // Focus wraps around in a dialog.
  const around = dialog === null ? steps : steps - Math.sign(steps) * stops.length;
  return away(Math.abs(around) < Math.abs(steps) ? around : steps, 'Shift+Tab', 'Tab');
}

/**
 * Returns the problem with the focus indicator, or null. On success, remembers the control so that a later
 * loss of focus can be traced to it.
 * @param name a description of the focused control
 */
export function checkFocusVisible(name: string): string | null {
  const focused = document.activeElement;
  if (!(focused instanceof HTMLElement) || focused === document.body) return 'nothing has the focus';
  const label = focused.closest('label');
  const isVisible = (element: Element) => {
    const { width, height } = element.getBoundingClientRect();
    return width > 1 && height > 1 && getComputedStyle(element).opacity !== '0';
  };
  // A checkbox drawn by its label is itself invisible.
  const shown = [focused, label].filter((candidate) => candidate !== null).filter(isVisible);

  const isPainted = (colour: string) => !/^transparent$|, 0\)$|\/ 0\)$/.test(colour);
  const hasOutline = (element: Element) => {
    const { outlineStyle, outlineWidth, outlineColor } = getComputedStyle(element);
    return outlineStyle !== 'none' && parseFloat(outlineWidth) > 0 && isPainted(outlineColor);
  };
  const menu = focused.closest('[role=menu]');
  const background = getComputedStyle(focused).backgroundColor;
  const isHighlighted =
    menu !== null && isPainted(background) && background !== getComputedStyle(menu).backgroundColor;
  if (!isHighlighted && !shown.some(hasOutline)) return 'it has no visible focus ring';

  const isHit = (element: Element) => {
    const { left, top, width, height } = element.getBoundingClientRect();
    const parts = [0.5, 0.1, 0.9];
    return parts.some((x) =>
      parts.some((y) => {
        const hit = document.elementFromPoint(left + width * x, top + height * y);
        return hit !== null && shown.some((candidate) => candidate.contains(hit));
      }),
    );
  };
  if (!shown.some(isHit)) return 'it is obscured or off screen';
  Reflect.set(window, 'focusWasAt', name);
  return null;
}
