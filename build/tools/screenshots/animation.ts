/** Records the README's animation: a workstation is killed in mid-print, and another one finishes the job. */
import gifenc from 'gifenc';
import type { Page } from 'playwright-core';
import { PNG } from 'pngjs';
import type { DemoPrinter } from '#electron/cli/demo/demo-printers.ts';

const FRAME_MS = 500;
/** Long enough to read a caption. */
const FRAMES_PER_STEP = 7;
const MAX_FRAMES = 200;
/** Simulated printing time per frame. */
const ADVANCE_MS = 18_000;
const TRANSPARENT = 255;
/** GIF89a §23, disposal method 1. */
const KEEP_PREVIOUS_FRAME = 1;

/**
 * Returns the recording as a GIF.
 * @param page the Printers screen of a workstation other than `owner`
 * @param owner the workstation that controls the printer, which must be printing and have its panel open
 */
export async function recordFailover(
  page: Page,
  { id, printer }: DemoPrinter,
  owner: Readonly<{ name: string; kill: () => Promise<void> }>,
): Promise<Uint8Array> {
  const card = page.getByRole('region', { name: `Status of ${id}` });
  const caption = await page.evaluateHandle(() => {
    const bar = document.createElement('div');
    bar.style.cssText =
      'position:fixed;inset:auto 0 0 0;z-index:9999;padding:18px;background:#1f1e1c;color:#fff;font-size:24px;text-align:center';
    return document.body.appendChild(bar);
  });
  const frames: Buffer[] = [];
  const step = async (text: string, untilCardShows: RegExp) => {
    await caption.evaluate((bar, content) => (bar.textContent = content), text);
    const minimum = frames.length + FRAMES_PER_STEP;
    while (frames.length < minimum || !untilCardShows.test(await card.innerText())) {
      if (frames.length === MAX_FRAMES) throw new Error(`${id} never showed ${untilCardShows.source}.`);
      printer.advance(ADVANCE_MS);
      const [frame] = await Promise.all([page.screenshot(), page.waitForTimeout(FRAME_MS)]);
      frames.push(frame);
    }
  };
  await step(`${id} is printing, controlled by the computer “${owner.name}”.`, /Printing/);
  await owner.kill();
  await step(`“${owner.name}” crashes.`, new RegExp(`Connected via (?!${owner.name})`));
  await step('Another computer has taken over. The print continues.', /plate/i);
  await step('The print is done and its filament is deducted.', /plate/i);
  return encodeGif(frames);
}

/** Stores only the pixels that change from one frame to the next, which keeps the file small. */
function encodeGif(frames: readonly Buffer[]): Uint8Array {
  const gif = gifenc.GIFEncoder();
  let previous: Buffer | undefined;
  for (const frame of frames) {
    const { data, width, height } = PNG.sync.read(frame);
    const palette = gifenc.quantize(data, TRANSPARENT);
    const isUnchanged = (pixel: number) => previous?.readUInt32LE(pixel * 4) === data.readUInt32LE(pixel * 4);
    const indices = gifenc
      .applyPalette(data, palette)
      .map((index, pixel) => (isUnchanged(pixel) ? TRANSPARENT : index));
    gif.writeFrame(indices, width, height, {
      palette,
      delay: FRAME_MS,
      transparent: true,
      transparentIndex: TRANSPARENT,
      dispose: KEEP_PREVIOUS_FRAME,
    });
    previous = data;
  }
  gif.finish();
  return gif.bytes();
}
