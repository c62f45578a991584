/** Layout checks. Each runs in the page and returns a list of problems. */

/** Finds horizontal overflow of the page and its controls, ignoring scroll containers. */
export function findOverflow(): readonly string[] {
  const problems: string[] = [];
  const { scrollWidth, clientWidth } = document.documentElement;
  /** Whether the element is in a scroll container, truncated, or for screen readers only. */
  const isScrolled = (element: Element): boolean => {
    for (let current: Element | null = element; current !== null; current = current.parentElement) {
      const { overflowX, textOverflow, webkitLineClamp, clipPath } = getComputedStyle(current);
      if (['auto', 'scroll'].includes(overflowX) || current.classList.contains('sr-only')) return true;
      if (clipPath === 'inset(50%)') return true;
      if (textOverflow === 'ellipsis' || !['none', ''].includes(webkitLineClamp)) return true;
    }
    return false;
  };
  const nameOf = (element: Element) =>
    `${element.tagName.toLowerCase()}.${element.className}: ${element.textContent.slice(0, 40)}`;
  if (scrollWidth > clientWidth) {
    problems.push(`the page is ${scrollWidth} wide in ${clientWidth}`);
    for (const current of document.body.querySelectorAll('*'))
      if (current.getBoundingClientRect().right > clientWidth + 1 && !isScrolled(current))
        problems.push(nameOf(current));
  }
  for (const current of document.querySelectorAll('a, button, input, select')) {
    const { left, right, width } = current.getBoundingClientRect();
    const isOut = width > 0 && (right > clientWidth + 1 || left < -1);
    if (isOut && !isScrolled(current) && current.closest('.skip') === null) problems.push(nameOf(current));
  }
  for (const dialog of document.querySelectorAll('[role=dialog], [role=menu]'))
    if (dialog.scrollWidth > dialog.clientWidth + 1) problems.push(`scrolled sideways: ${nameOf(dialog)}`);
  return [...new Set(problems)].slice(0, 12);
}

/**
 * Finds lines in which a Hebrew word has swapped places with its neighbour. Names must be single words, since
 * longer ones are correctly reversed.
 */
export function findBidiErrors(): readonly string[] {
  const words = /\p{Script=Hebrew}+|[\p{L}\p{N}]+/gu;
  const hebrew = /\p{Script=Hebrew}/u;
  const blockOf = (node: Node): Element => {
    let current = node.parentElement;
    while (current !== null && ['inline', 'contents'].includes(getComputedStyle(current).display))
      current = current.parentElement;
    return current ?? document.body;
  };
  type Word = { text: string; block: Element; rects: DOMRect[] };
  const problems: string[] = [];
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
          problems.push(`${before.text} | ${word.text} in: ${block.textContent.slice(0, 80)}`);
      }
      if (first !== undefined) before = word;
    }
  }
  return [...new Set(problems)].slice(0, 12);
}

/** Finds form messages that are scrolled out of view or covered by the footer. */
export function findHiddenFormMessages(): readonly string[] {
  return [...document.querySelectorAll('.form-message p')].flatMap((message) => {
    const { left, bottom } = message.getBoundingClientRect();
    return message.contains(document.elementFromPoint(left + 20, bottom - 5)) ? [] : [message.textContent];
  });
}
