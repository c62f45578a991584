/** Drags files from the disk onto a page, through the same browser code as a drag from a file manager. */
import type { Page } from 'playwright-core';

/** Holds the files over the page. Returns a function that drops them. */
export async function dragFiles(page: Page, ...paths: readonly string[]): Promise<() => Promise<void>> {
  const session = await page.context().newCDPSession(page);
  const drag = { x: 200, y: 300, data: { items: [], files: [...paths], dragOperationsMask: 1 } };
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
