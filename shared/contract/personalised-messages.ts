/** Says what a personalised part waits for. */
import type { ModelDoubt } from '../domain/parts/template-schema.ts';
import type { FillState } from '../domain/templates/schema.ts';
import type { Translator } from '../i18n/translator.ts';
import { formatSliceProblem } from './slicing-messages.ts';

export function formatFillState(translator: Translator, state: FillState): string {
  const { t } = translator;
  if (state.code === 'badValue') return t(`personalised.faults.${state.problem.fault}`, state.problem);
  if (state.code !== 'failed') return t(`personalised.states.${state.code}`);
  const { code } = state.problem;
  const hasOwnWords = code === 'timeout' || code === 'outOfMemory' || code === 'unavailable';
  if (hasOwnWords) return t(`personalised.problems.${code}`);
  return formatSliceProblem(translator, { ...state.problem, code: code === 'failed' ? 'template' : code });
}

export const formatDoubt = ({ t, isolate }: Translator, { code, detail }: ModelDoubt): string =>
  t(`personalised.doubts.${code}`, { detail: isolate(detail) });

/** Such as "Name keychain: Emma". */
export const formatPersonalised = ({ isolate }: Translator, name: string, texts: readonly string[]): string =>
  [name, texts.filter(Boolean).map(isolate).join(' / ')].filter(Boolean).join(': ');
