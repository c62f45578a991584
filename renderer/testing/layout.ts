/** Layout checks. Each runs in the page and returns a list of problems. */

/** Finds horizontal overflow of the page and its controls, ignoring scroll containers. */
export function overflowing(): readonly string[] {
  const found: string[] = [];
  const { scrollWidth, clientWidth } = document.documentElement;
  /** Whether the element is in a scroll container, truncated, or for screen readers only. */
  const isScrolled = (element: Element): boolean => {
    for (let each: Element | null = element; each !== null; each = each.parentElement) {
      const { overflowX, textOverflow, webkitLineClamp } = getComputedStyle(each);
      if (['auto', 'scroll'].includes(overflowX) || each.classList.contains('sr-only')) return true;
      if (textOverflow === 'ellipsis' || !['none', ''].includes(webkitLineClamp)) return true;
    }
    return false;
  };
  const nameOf = (element: Element) =>
    `${element.tagName.toLowerCase()}.${element.className}: ${element.textContent.slice(0, 40)}`;
  if (scrollWidth > clientWidth) {
    found.push(`the page is ${scrollWidth} wide in ${clientWidth}`);
    for (const each of document.body.querySelectorAll('*'))
      if (each.getBoundingClientRect().right > clientWidth + 1 && !isScrolled(each)) found.push(nameOf(each));
  }
  for (const each of document.querySelectorAll('a, button, input, select')) {
    const { left, right, width } = each.getBoundingClientRect();
    const isOut = width > 0 && (right > clientWidth + 1 || left < -1);
    if (isOut && !isScrolled(each) && each.closest('.skip') === null) found.push(nameOf(each));
  }
  for (const dialog of document.querySelectorAll('[role=dialog], [role=menu]'))
    if (dialog.scrollWidth > dialog.clientWidth + 1) found.push(`scrolled sideways: ${nameOf(dialog)}`);
  return [...new Set(found)].slice(0, 12);
}

/**
 * Finds lines in which a Hebrew word has swapped places with its neighbour. Names must be single words, since
 * longer ones are correctly reversed.
 */
export function turnedAround(): readonly string[] {
  const words = /\p{Script=Hebrew}+|[\p{L}\p{N}]+/gu;
  const hebrew = /\p{Script=Hebrew}/u;
  const blockOf = (node: Node): Element => {
    let each = node.parentElement;
    while (each !== null && ['inline', 'contents'].includes(getComputedStyle(each).display))
      each = each.parentElement;
    return each ?? document.body;
  };
  type Word = { text: string; block: Element; rects: DOMRect[] };
  const found: string[] = [];
  const range = document.createRange();
  let before: Word | null = null;
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
    const block = blockOf(node);
    for (const match of (node.nodeValue ?? '').matchAll(words)) {
      range.setStart(node, match.index);
      range.setEnd(node, match.index + match[0].length);
      const rects = [...range.getClientRects()];
      const word: Word = { text: match[0], block, rects };
      const last = before?.rects.at(-1);
      const [first] = rects;
      if (before !== null && last !== undefined && first !== undefined && before.block === block) {
        const sameLine = Math.abs(last.top - first.top) < last.height / 2;
        const isMixed = hebrew.test(before.text) || hebrew.test(word.text);
        if (isMixed && sameLine && first.left < last.left)
          found.push(`${before.text} | ${word.text} in: ${block.textContent.slice(0, 80)}`);
      }
      if (first !== undefined) before = word;
    }
  }
  return [...new Set(found)].slice(0, 12);
}

/** Finds form messages that are scrolled out of view or covered by the footer. */
export function unseen(): readonly string[] {
  return [...document.querySelectorAll('.form-said p')].flatMap((said) => {
    const { left, bottom } = said.getBoundingClientRect();
    return said.contains(document.elementFromPoint(left + 20, bottom - 5)) ? [] : [said.textContent];
  });
}
