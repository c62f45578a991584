import { useEffect, useEffectEvent, useState } from 'react';

/** Dragged text and links keep their default behaviour. */
const hasFiles = ({ dataTransfer }: DragEvent) => dataTransfer?.types.includes('Files') === true;

/** The `data-drop` value of the element under the pointer, or null for the rest of the window. */
type Zone = string | null;

const zoneOf = ({ target }: DragEvent): Zone =>
  (target instanceof Element && target.closest<HTMLElement>('[data-drop]')?.dataset.drop) || null;

/** `isSeveral` is also true if the browser does not say how many files there are, as Safari does not. */
type Drag = Readonly<{ zone: Zone; isSeveral: boolean }>;

/**
 * Accepts files dropped anywhere in the window. Even while disabled, it keeps the browser from navigating to them.
 * @returns the files that are being dragged over the window, or undefined if there are none
 */
export function useWindowDrop(
  enabled: boolean,
  onFiles: (files: readonly File[], zone: Zone) => void,
): Drag | undefined {
  const [over, setOver] = useState<Drag>();
  const accept = useEffectEvent((files: readonly File[], zone: Zone) => {
    if (enabled) onFiles(files, zone);
  });
  useEffect(() => {
    const drag = (event: DragEvent) => {
      if (!hasFiles(event)) return;
      event.preventDefault();
      const next = { zone: zoneOf(event), isSeveral: event.dataTransfer?.items.length !== 1 };
      setOver((last) => (last?.zone === next.zone ? last : next));
    };
    const leave = (event: DragEvent) => {
      if (event.relatedTarget === null) setOver(undefined);
    };
    const drop = (event: DragEvent) => {
      if (!hasFiles(event)) return;
      event.preventDefault();
      setOver(undefined);
      accept([...(event.dataTransfer?.files ?? [])], zoneOf(event));
    };
    addEventListener('dragover', drag);
    addEventListener('dragleave', leave);
    addEventListener('drop', drop);
    return () => {
      removeEventListener('dragover', drag);
      removeEventListener('dragleave', leave);
      removeEventListener('drop', drop);
    };
  }, []);
  return enabled ? over : undefined;
}
