/**
 * Lists text that a person cannot read whole: cut off by an ellipsis, a line clamp or an ancestor's overflow, too long for
 * its field, or broken in the middle of a word. Text that scrolls into view is whole. Runs in the page.
 */
export function findClippedText(): readonly string[] {
  /** The element and its ancestors, up to the first that nothing above it can clip. */
  const ancestry = (element: Element | null): readonly Element[] => {
    if (element === null) return [];
    const isFixed = getComputedStyle(element).position === 'fixed';
    return [element, ...(isFixed ? [] : ancestry(element.parentElement))];
  };
  const isShown = (element: Element) =>
    element.checkVisibility({ visibilityProperty: true, opacityProperty: true }) &&
    ancestry(element).every((ancestor) => getComputedStyle(ancestor).clipPath !== 'inset(50%)');
  const isCut = (element: Element, line: DOMRect) => {
    // A line's box is taller than its letters.
    const leading = line.height * 0.15;
    let scrollsAcross = false;
    let scrollsDown = false;
    return ancestry(element).some((ancestor) => {
      const { overflowX, overflowY } = getComputedStyle(ancestor);
      const { left, right, top, bottom } = ancestor.getBoundingClientRect();
      scrollsAcross ||= ['auto', 'scroll'].includes(overflowX);
      scrollsDown ||= ['auto', 'scroll'].includes(overflowY);
      const across = line.left < left - 1 || line.right > right + 1;
      const down = line.top + leading < top || line.bottom - leading > bottom;
      return (
        (across && overflowX !== 'visible' && !scrollsAcross) ||
        (down && overflowY !== 'visible' && !scrollsDown)
      );
    });
  };
  const linesOf = (node: Node, start: number, length: number) => {
    const range = document.createRange();
    range.setStart(node, start);
    range.setEnd(node, start + length);
    return [...range.getClientRects()].filter(({ width }) => width > 0);
  };
  const breaksWord = (node: Node, text: string) =>
    [...text.matchAll(/\p{L}+/gu)].some(
      ({ index, 0: word }) => new Set(linesOf(node, index, word.length).map(({ top }) => top)).size > 1,
    );

  const found = new Set<string>();
  const report = (element: Element, text: string) => {
    const place = ancestry(element).flatMap(({ classList }) => classList[0] ?? []);
    found.add(`${text.trim().slice(0, 50)} | .${place.slice(0, 2).reverse().join(' .')}`);
  };
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
    const parent = node.parentElement;
    const text = (node.nodeValue ?? '').trimEnd();
    if (parent === null || text === '' || !isShown(parent)) continue;
    const lines = linesOf(node, 0, text.length);
    const mayBreak = lines.length > 1 && getComputedStyle(parent).hyphens !== 'auto';
    if (lines.some((line) => isCut(parent, line)) || (mayBreak && breaksWord(node, text)))
      report(parent, text);
  }

  // A field's text has no box in the page, so it is measured.
  const ARROW_WIDTH = 16;
  const canvas = document.createElement('canvas').getContext('2d');
  for (const field of document.querySelectorAll<HTMLInputElement | HTMLSelectElement>(
    'select, input:placeholder-shown',
  )) {
    if (canvas === null || !isShown(field)) continue;
    const isSelect = field instanceof HTMLSelectElement;
    const text = isSelect ? (field.selectedOptions[0]?.text ?? '') : field.placeholder;
    const { fontSize, fontFamily, paddingLeft, paddingRight } = getComputedStyle(field);
    canvas.font = `${fontSize} ${fontFamily}`;
    const room = field.clientWidth - parseFloat(paddingLeft) - parseFloat(paddingRight);
    if (canvas.measureText(text).width > room - (isSelect ? ARROW_WIDTH : 0) + 1) report(field, text);
  }
  return [...found];
}
