import { type PointerEvent, useEffect, useRef, useState } from 'react';
import { distinct } from '#shared/lib/arrays.ts';

/** Long enough for a second click or tap. */
const HOLD_MS = 2_000;

/**
 * Keeps printers in place while someone points at them. Otherwise a finished task would move the next printer's button
 * under the finger, and that button may start a print.
 * @param view the order is released as soon as this changes
 * @returns the ids to show, and the handlers for their container
 */
export function useSteadyOrder(ids: readonly string[], view: unknown) {
  const [held, setHeld] = useState<Readonly<{ ids: readonly string[]; view: unknown }> | null>(null);
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  useEffect(() => () => clearTimeout(timer.current), []);
  const isHeld = held !== null && held.view === view;
  const hold = () => {
    if (!isHeld) setHeld({ ids, view });
    clearTimeout(timer.current);
    timer.current = setTimeout(() => setHeld(null), HOLD_MS);
  };
  const handlers = {
    onPointerDown: hold,
    onPointerMove: hold,
    // A finger leaves after every tap.
    onPointerLeave: ({ pointerType }: PointerEvent) => {
      if (pointerType === 'mouse') setHeld(null);
    },
  };
  return [isHeld ? distinct([...held.ids, ...ids]) : ids, handlers] as const;
}
