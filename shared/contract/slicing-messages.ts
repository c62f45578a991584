/** Says what a model waits for. */
import type { SliceProblem, SlicingState } from '../domain/slicing/schema.ts';
import type { Translator } from '../i18n/translator.ts';

export const formatSliceProblem = ({ t, isolate }: Translator, { code, detail }: SliceProblem): string =>
  [t(`slicing.problems.${code}`), detail && isolate(detail)].filter(Boolean).join(' ');

/** @param material the one that is wanted, or null if any will do */
export function formatSlicingState(
  translator: Translator,
  state: SlicingState,
  material: string | null,
): string {
  const { t } = translator;
  switch (state.code) {
    case 'slicing':
      return t('slicing.states.slicing', { percent: state.percent });
    case 'review':
      return t(state.doubt ? `slicing.warnings.${state.doubt}` : 'slicing.states.review');
    case 'failed':
      return formatSliceProblem(translator, state.problem);
    case 'noProfile':
      if (state.colours) return t('mixed.noProfile');
      return material === null
        ? t('slicing.states.noProfile')
        : t('slicing.states.noProfileFor', { material });
    case 'noSlicer':
      if (state.isTooNew) return t('slicing.states.newSlicer');
      return state.version === null
        ? t('slicing.states.noSlicer')
        : t('slicing.states.oldSlicer', { version: state.version });
  }
}
