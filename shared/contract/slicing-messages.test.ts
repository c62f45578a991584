import { expect, it } from 'vitest';
import type { SlicingState } from '../domain/slicing/schema.ts';
import { ENGLISH } from '../i18n/translator.ts';
import { formatSlicingState } from './slicing-messages.ts';

it.each<[SlicingState, string]>([
  [{ code: 'slicing', percent: 0 }, 'Slicing…'],
  [{ code: 'slicing', percent: 40 }, 'Slicing, 40%'],
  [
    { code: 'noSlicer', slicer: 'BambuStudio', version: '2.8' },
    'running PrintRaft has Bambu Studio 2.8 or later.',
  ],
  [
    { code: 'noSlicer', slicer: 'PrusaSlicer', version: '2.9', isStep: true },
    'needs PrusaSlicer 2.9 to convert a STEP file',
  ],
])('says what a model waits for in %j', (state, text) => {
  expect(formatSlicingState(ENGLISH, state, 'PLA')).toContain(text);
});
