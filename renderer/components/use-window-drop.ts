import { useEffect, useEffectEvent, useState } from 'react';

/** Dragged text and links keep their default behaviour. */
const hasFiles = ({ dataTransfer }: DragEvent) => dataTransfer?.types.includes('Files') === true;

/**
 * Accepts files dropped anywhere in the window. Even while disabled, it keeps the browser from navigating to them.
 * @returns whether files are being dragged over the window
 */
export function useWindowDrop(enabled: boolean, onFiles: (files: readonly File[]) => void): boolean {
  const [isDragOver, setDragOver] = useState(false);
  const accept = useEffectEvent((files: readonly File[]) => {
    if (enabled) onFiles(files);
  });
  useEffect(() => {
    const drag = (event: DragEvent) => {
      if (!hasFiles(event)) return;
      event.preventDefault();
      setDragOver(true);
    };
    const leave = (event: DragEvent) => {
      if (event.relatedTarget === null) setDragOver(false);
    };
    const drop = (event: DragEvent) => {
      if (!hasFiles(event)) return;
      event.preventDefault();
      setDragOver(false);
      accept([...(event.dataTransfer?.files ?? [])]);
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
  return enabled && isDragOver;
}
