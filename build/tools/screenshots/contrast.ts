/** Checks the WCAG 2.2 contrast of all visible text. Runs in the page. */

export type LowContrast = Readonly<{ text: string; ratio: number; wanted: number; where: string }>;

/**
 * Returns text below `minRatio`, or if that is null below AA (4.5, or 3 for large text). Must be
 * self-contained because it is serialised into the page.
 */
export function findLowContrast(minRatio: number | null): LowContrast[] {
  type Colour = readonly [number, number, number, number];
  const canvas = document.createElement('canvas').getContext('2d', { willReadFrequently: true });
  if (!canvas) throw new Error('No 2D canvas context is available.');
  canvas.canvas.width = canvas.canvas.height = 1;
  const parseColour = (css: string): Colour => {
    canvas.clearRect(0, 0, 1, 1);
    canvas.fillStyle = css;
    canvas.fillRect(0, 0, 1, 1);
    const [r = 0, g = 0, b = 0, a = 0] = canvas.getImageData(0, 0, 1, 1).data;
    return [r, g, b, a / 255];
  };
  const blend = ([r, g, b, a]: Colour, [R, G, B]: Colour): Colour => [
    r * a + R * (1 - a),
    g * a + G * (1 - a),
    b * a + B * (1 - a),
    1,
  ];
  const backgroundOf = (element: Element | null): Colour => {
    if (!element)
      return parseColour(
        getComputedStyle(document.documentElement).colorScheme === 'dark' ? '#121212' : '#fff',
      );
    const own = parseColour(getComputedStyle(element).backgroundColor);
    return own[3] === 1 ? own : blend(own, backgroundOf(element.parentElement));
  };
  const luminance = ([r, g, b]: Colour) => {
    const [x, y, z] = [r, g, b].map((c) =>
      c / 255 <= 0.03928 ? c / 255 / 12.92 : ((c / 255 + 0.055) / 1.055) ** 2.4,
    );
    return 0.2126 * (x ?? 0) + 0.7152 * (y ?? 0) + 0.0722 * (z ?? 0);
  };
  const opacityOf = (element: Element | null): number =>
    element ? Number(getComputedStyle(element).opacity) * opacityOf(element.parentElement) : 1;

  const found: LowContrast[] = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const text = (walker.currentNode.textContent ?? '').trim();
    const element = walker.currentNode.parentElement;
    if (text === '' || !element?.checkVisibility({ opacityProperty: true, visibilityProperty: true }))
      continue;
    if (element.closest('.sr-only, script, noscript, option')) continue;
    const style = getComputedStyle(element);
    const back = backgroundOf(element);
    const [r, g, b, a] = parseColour(style.color);
    const front = blend([r, g, b, a * opacityOf(element)], back);
    const [light, dark] = [luminance(front), luminance(back)].sort((first, second) => second - first);
    const ratio = ((light ?? 0) + 0.05) / ((dark ?? 0) + 0.05);
    const size = Number.parseFloat(style.fontSize);
    const large = size >= 24 || (size >= 18.66 && Number(style.fontWeight) >= 700);
    const wanted = minRatio ?? (large ? 3 : 4.5);
    if (ratio < wanted)
      found.push({
        text: text.slice(0, 40),
        ratio: Math.round(ratio * 100) / 100,
        wanted,
        where: element.className,
      });
  }
  return found;
}
