import { expect, it } from 'vitest';
import { BAMBU_START_OPTIONS } from './bambu.ts';
import { MANIFESTS } from './manifests.ts';
import { optionFor } from './start-options.ts';

it('offers every model its default, and only choices that have labels', () => {
  for (const option of Object.values(MANIFESTS).flatMap(({ startOptions = {} }) =>
    Object.values(startOptions),
  ))
    for (const model of [null, ...(option.byModel ?? []).flatMap(({ models }) => models)]) {
      const offered = optionFor(option, model);
      expect(offered.choices).toContain(offered.default);
      expect(Object.keys(option.choices)).toEqual(expect.arrayContaining([...offered.choices]));
    }
});

it.each(['X1C', 'X1-Carbon', 'Bambu Lab X1 Carbon Combo'])(
  'recognises a model that is written %s',
  (model) => {
    expect(optionFor(BAMBU_START_OPTIONS.firstLayerInspection, model).default).toBe('on');
  },
);
