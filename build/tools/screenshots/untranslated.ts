/** Finds English in the German UI, apart from user data. */
import type { Page } from 'playwright-core';
import { sampleShop } from '#shared/sample/shop.ts';
import { crowdedShop } from './crowded-shop.ts';

/** Common English words that do not occur in German. */
const ENGLISH =
  /(?<![\p{L}\p{N}_'’-])(the|of|is|are|and|with|from|this|that|which|its|it|for|has|have|cannot|must|to|by|be|no|yes|nobody|workstations?|spools?|printers?)(?![\p{L}\p{N}_-])/iu;

/** Collects all visible and screen-reader text on the page. */
function collectTexts(): string[] {
  const found: string[] = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
    const inside = node.parentElement?.closest(
      'script, style, noscript, code[lang=en], .fingerprint, [translate=no]',
    );
    // A long name is split into several nodes.
    if (inside === null) found.push((node.parentElement?.closest('bdi') ?? node).textContent ?? '');
  }
  for (const name of [
    'aria-label',
    'aria-description',
    'aria-roledescription',
    'title',
    'placeholder',
    'alt',
  ])
    for (const element of document.querySelectorAll(`[${name}]`))
      found.push(element.getAttribute(name) ?? '');
  return [document.title, ...found].map((text) => text.trim()).filter((text) => text !== '');
}

/** Every string in the sample data. */
function sampleStrings(): readonly string[] {
  const found = new Set<string>();
  const gather = (value: unknown): void => {
    if (typeof value === 'string') found.add(value);
    else if (typeof value === 'object' && value !== null) Object.values(value).forEach(gather);
  };
  gather([sampleShop(), crowdedShop()]);
  return [...found].filter(({ length }) => length > 1);
}

export async function findUntranslated(page: Page): Promise<readonly string[]> {
  const shown = await page.evaluate(collectTexts);
  return shown.filter((text) => {
    // Stripping user data is slow, so do it only for text that looks English.
    if (!ENGLISH.test(text) || JSON_PATHS.includes(text)) return false;
    return ENGLISH.test(USER_TEXTS.reduce((rest, userText) => rest.replaceAll(userText, ''), text));
  });
}

/** JSON paths are shown untranslated. */
const JSON_PATHS = ['spools'];

/** User data: records, imported files, printers' own messages and search terms. Longest first. */
const USER_TEXTS = [
  '--no-auth',
  ...sampleStrings(),
  'printers.csv',
  'printers of the new hall.csv',
  'Colour of the case',
  'Emma from next door',
  'glow in the dark',
  'Replace the nozzle',
  'Tightened the X belt',
  'Move out of range',
  'Came off the plate',
  'Centauri Carbon by the loading door',
  'Wall bracket for the label printer, left and right, 0.20 mm Strength',
  'Exported plates for PrintRaft',
  'Parts box with lid',
  'Reinforced corner bracket for the shelves of the design workshop',
  'Articulated dragon with folding wings',
  'Shelf kit with four reinforced corner brackets and a dozen cable clips, black',
  'St Brendan’s Secondary School, Department of Design and Technology',
  'They collect it on Friday.',
].sort((a, b) => b.length - a.length);
