/** Lists text that overlaps a control. Runs in the page. */
export function findOverlaps(): readonly string[] {
  type Box = Readonly<{ left: number; top: number; right: number; bottom: number }>;
  const overlap = (a: Box, b: Box): Box => ({
    left: Math.max(a.left, b.left),
    top: Math.max(a.top, b.top),
    right: Math.min(a.right, b.right),
    bottom: Math.min(a.bottom, b.bottom),
  });
  /** Ignores overlaps no larger than a line's leading. */
  const isVisible = ({ left, top, right, bottom }: Box) => right - left > 2 && bottom - top > 6;
  /** Fixed and sticky layers are allowed to cover the page. */
  const layerOf = (element: Element): Element | null => {
    for (let current: Element | null = element; current !== null; current = current.parentElement)
      if (['fixed', 'sticky'].includes(getComputedStyle(current).position)) return current;
    return null;
  };
  /** Clips `box` to its ancestors' overflow. */
  const clip = (element: Element, box: Box): Box => {
    let shown = box;
    for (let current: Element | null = element; current !== null; current = current.parentElement)
      if (getComputedStyle(current).overflowX !== 'visible')
        shown = overlap(shown, current.getBoundingClientRect());
    return shown;
  };
  // Collapsed controls have a box but are invisible.
  const controls = [...document.querySelectorAll('button, a, select, input')].filter((current) =>
    current.checkVisibility(),
  );
  const buttons = controls.map((element) => ({
    element,
    layer: layerOf(element),
    box: clip(element, element.getBoundingClientRect()),
  }));
  const found = new Set<string>();
  const range = document.createRange();
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
    const parent = node.parentElement;
    if (
      parent === null ||
      (node.nodeValue ?? '').trim() === '' ||
      parent.closest('.sr-only, option, details:not([open]) > :not(summary)') !== null
    )
      continue;
    range.selectNodeContents(node);
    const layer = layerOf(parent);
    for (const line of range.getClientRects()) {
      const shown = clip(parent, line);
      if (!isVisible(shown)) continue;
      for (const { element, ...button } of buttons) {
        // An invisible radio input covers its own label, and the button that enlarges a picture its caption.
        const isOwn = element.contains(node) || element.closest('label, .camera')?.contains(node) === true;
        const isBadge =
          element.closest('.printer-picture') !== null && parent.closest('.state-band') !== null;
        const isOther = !isOwn && !isBadge && button.layer === layer;
        if (isOther && isVisible(overlap(shown, button.box)))
          found.add(
            `${node.nodeValue?.trim().slice(0, 40)} | ${element.getAttribute('aria-label') ?? element.textContent.slice(0, 40)}`,
          );
      }
    }
  }
  return [...found].slice(0, 12);
}
