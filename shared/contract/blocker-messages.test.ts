import { describe, expect, it } from 'vitest';
import { Blocker } from '../domain/preflight/schema.ts';
import { LANGUAGES } from '../i18n/language.ts';
import { createTranslator, ENGLISH } from '../i18n/translator.ts';
import { formatBlocker, formatBlockers, formatFix } from './blocker-messages.ts';

const BLACK = { material: 'PLA', colour: 'Black' };
const IN_SLOT = { tool: 0, slot: 'A2' };

const WITH_VALUES: readonly Blocker[] = [
  { code: 'fault', fault: { kind: 'temperature', code: '', text: '' } },
  { code: 'notReady' },
  { code: 'heaters', heater: 'bed', target: 60 },
  { code: 'otherPrinter', printer: 'P-1' },
  { code: 'model', wants: ['MK4IS'], has: 'P1S' },
  { code: 'format', wants: ['3mf'], has: 'gcode' },
  { code: 'mayBeCut', fileId: 'abc' },
  { code: 'mixedPlate', job: 'J-0001' },
  { code: 'slicedMaterial', wants: 'PETG', has: 'PLA' },
  { code: 'unknownPart', part: 'changer' },
  { code: 'changer', wants: 'MMU3' },
  { code: 'missingTool', tool: 2, slots: 1 },
  { code: 'unlistedTool', tool: 2 },
  { code: 'slots', wants: 2, has: 1 },
  { code: 'nozzle', wantsUm: 600, hasUm: [400, 250], tool: 1 },
  { code: 'plateType', wants: 'PEI', has: 'Glass' },
  { code: 'volume', axis: 'width', wantsMm: 300, hasMm: 250 },
  { code: 'ejectHeight', wantsMm: 80.5, hasMm: 50 },
  { code: 'tag', wants: 'hardened' },
  { code: 'material', wants: 'PETG', has: 'PLA', ...IN_SLOT },
  { code: 'colour', wants: 'Red', has: 'Blue' },
  { code: 'notAllowed', material: 'TPU' },
  { code: 'otherSpool', spool: 'S-1' },
  { code: 'spoolElsewhere', printer: 'P-2' },
  { code: 'slotEmpty', ...IN_SLOT },
  { code: 'noFilament' },
  { code: 'noFilament', tool: 1 },
  { code: 'slotInDoubt', ...IN_SLOT, linked: BLACK, has: { material: 'PLA', colour: '#ff0000' } },
  { code: 'unlinked', ...IN_SLOT },
  { code: 'slotChanged', ...IN_SLOT },
  { code: 'wrongSlot', ...IN_SLOT, from: 'B1', wants: BLACK, connected: true },
  { code: 'notLoaded', ...IN_SLOT, wants: BLACK, has: null, certain: false },
  { code: 'grams', spool: 'S-1', wantsMg: 12_500, freeMg: 1_000 },
  { code: 'shortfall', material: 'ASA', colour: 'White', shortMg: 600_000 },
  { code: 'runsOut', spool: 'S-1', leftMg: 60_000, next: 'S-2' },
  { code: 'neededLater', spool: 'S-1' },
];

/** One for each code. Parsing fails if a code with values has no example. */
const EXAMPLES = Blocker.options
  .flatMap(({ shape: { code } }): string[] => ('options' in code ? code.options : [code.value]))
  .map((code) => WITH_VALUES.find((example) => example.code === code) ?? Blocker.parse({ code }));

describe.each(LANGUAGES)('in %s', (language) => {
  const translator = createTranslator({ language, locale: language });

  it.each(EXAMPLES)('gives the values and the fix of $code', (blocker) => {
    const texts = [formatBlocker(translator, blocker), formatFix(translator, blocker)];
    for (const text of texts) {
      expect(text).toMatch(/^\S.*[^.]$/u);
      expect(text).not.toMatch(/undefined|NaN|\{\{|blockers\./);
    }
    for (const value of Object.values({ ...blocker, code: '', part: '', axis: '', heater: '', fileId: '' }))
      if (typeof value === 'string') expect(texts.join()).toContain(value);
    if (language !== 'en') expect(texts[1]).not.toBe(formatFix(ENGLISH, blocker));
  });
});

it('names the spool to move, and the format to export', () => {
  const material: Blocker = { code: 'material', wants: 'PLA', has: 'PETG', tool: 0, slot: '1', spare: BLACK };
  expect(formatBlockers(ENGLISH, [material])).toBe(
    'needs PLA in slot 1, has PETG (Move PLA Black to slot 1)',
  );
  expect(formatBlocker(ENGLISH, { code: 'format', wants: ['3mf'], has: 'gcode' })).toContain('.gcode.3mf');
});

it('gives the values of two shades that have one name', () => {
  expect(formatBlocker(ENGLISH, { code: 'colour', wants: '#000000', has: '#ffffff' })).toBe(
    'needs Black, has White',
  );
  expect(formatBlocker(ENGLISH, { code: 'colour', wants: '#000000', has: '#050505' })).toContain('#050505');
});
