/** Says what a model waits for. */
import { neededVersion, shortVersion, SLICER_FACTS, slicerOf } from '../domain/files/profiles.ts';
import type { LibraryFile } from '../domain/files/schema.ts';
import type { SliceProblem, SlicingState } from '../domain/slicing/schema.ts';
import type { SlicerReadiness } from '../domain/slicing/workstations.ts';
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
      // Bambu Studio and OrcaSlicer report no progress.
      return state.percent > 0
        ? t('slicing.states.slicing', { percent: state.percent })
        : t('slicing.states.started');
    case 'review':
      return t(state.doubt ? `slicing.warnings.${state.doubt}` : 'slicing.states.review');
    case 'failed':
      return [state.isTest && t('slicing.states.testFailed'), formatSliceProblem(translator, state.problem)]
        .filter(Boolean)
        .join(' ');
    case 'noProfile':
      if (state.colours) return t('mixed.noProfile');
      return material === null
        ? t('slicing.states.noProfile')
        : t('slicing.states.noProfileFor', { material });
    case 'noSlicer': {
      const { version, isTooNew, isStep } = state;
      const slicer = SLICER_FACTS[state.slicer].label;
      if (version === null) return t('slicing.states.noSlicer', { slicer });
      if (isStep) return t('slicing.states.noConverter', { slicer, version });
      return t(isTooNew ? 'slicing.states.newSlicer' : 'slicing.states.oldSlicer', { slicer, version });
    }
  }
}

/** Says what has come of an experimental profile's test part. */
export function formatTest(translator: Translator, profile: LibraryFile, readiness: SlicerReadiness): string {
  const { t } = translator;
  const slicer = SLICER_FACTS[slicerOf(profile)].label;
  if (readiness.code === 'ready')
    return t('slicing.profiles.passed', { slicer, version: shortVersion(readiness.version) });
  if (readiness.code === 'failed')
    return `${t('slicing.profiles.refused')} ${formatSliceProblem(translator, readiness.problem)}`;
  if (readiness.code !== 'untested')
    return t('slicing.profiles.missing', { slicer, version: neededVersion(profile) });
  return readiness.problem
    ? formatSliceProblem(translator, readiness.problem)
    : t('slicing.profiles.testing');
}

export const SLICING_REPORT_NAME = 'slicing-report.txt';

/** A report for PrintRaft's developers. It names no file, part or customer. */
export const slicingReport = (profile: LibraryFile, { code, detail, report = [] }: SliceProblem): string =>
  [
    `problem: ${code} ${detail}`,
    `profile: ${profile.format} from ${profile.slicer} ${profile.slicerVersion}`,
    `printer: ${profile.printerModel}, nozzle ${profile.nozzleUm} µm`,
    `filaments: ${profile.plates[0]?.filaments.map(({ tool, material }) => `T${tool} ${material}`).join(', ')}`,
    ...report,
    '',
  ].join('\n');
