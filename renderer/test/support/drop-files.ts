/** Drags files from the disk onto a page, through the same browser code as a drag from a file manager. */
import type { Page } from 'playwright-core';

/** Holds the files over the sidebar, where no printer takes them. Returns a function that drops them. */
export const dragFiles = (page: Page, ...paths: readonly string[]) =>
  dragFilesTo(page, { x: 200, y: 300 }, ...paths);

export async function dragFilesTo(
  page: Page,
  point: Readonly<{ x: number; y: number }>,
  ...paths: readonly string[]
): Promise<() => Promise<void>> {
  const session = await page.context().newCDPSession(page);
  const drag = { ...point, data: { items: [], files: [...paths], dragOperationsMask: 1 } };
  await session.send('Input.dispatchDragEvent', { type: 'dragEnter', ...drag });
  await session.send('Input.dispatchDragEvent', { type: 'dragOver', ...drag });
  return async () => {
    await session.send('Input.dispatchDragEvent', { type: 'drop', ...drag });
  };
}

export async function dropFiles(page: Page, ...paths: readonly string[]): Promise<void> {
  const drop = await dragFiles(page, ...paths);
  await drop();
}
