import { describe, expect, it } from 'vitest';
import { areIsolatesBalanced, isolateRtl, withoutIsolates } from './bidi.ts';
import { createTranslator, ENGLISH } from './translator.ts';

const english = createTranslator({ language: 'en', locale: 'en' });
const german = createTranslator({ language: 'de', locale: 'de' });

describe('a right-to-left name', () => {
  it.each(['שלום', 'أحمر ناري', 'J-1 שלום', 'ߒߞߏ', '𞤀𞤣𞤤𞤢𞤥'])(
    '%s is isolated in sentences and lists',
    (name) => {
      expect(english.t('attention.about', { name, text: 'Paused' })).toBe(`\u2068${name}\u2069: Paused`);
      expect(german.t('attention.about', { name, text: 'Paused' })).toBe(`\u2068${name}\u2069: Paused`);
      expect(english.andList([name, 'B'])).toBe(`\u2068${name}\u2069 and B`);
      expect(german.orList(['A', name])).toBe(`A oder \u2068${name}\u2069`);
    },
  );

  it('can be stripped of isolates, and has none in API text', () => {
    expect(withoutIsolates(english.andList(['שלום', 'B']))).toBe('שלום and B');
    expect(ENGLISH.andList(['שלום', 'B'])).toBe('שלום and B');
    expect(ENGLISH.t('attention.about', { name: 'שלום', text: 'Paused' })).toBe('שלום: Paused');
  });
});

it.each(['Ada', '李雷', '🦊 fox', '<b>&"', '{{x}} $t(quit)', ''])(
  'leaves other names unchanged: %s',
  (name) => {
    expect(isolateRtl(name)).toBe(name);
    expect(english.t('attention.about', { name, text: 'Paused' })).toBe(`${name}: Paused`);
  },
);

it.each([
  ['', true],
  ['\u2068a\u2069', true],
  ['\u2068a \u2068b\u2069\u2069 c', true],
  ['a\u2069\u2068b', false],
  ['\u2068a', false],
])('areIsolatesBalanced(%j) is %s', (text, expected) => expect(areIsolatesBalanced(text)).toBe(expected));
