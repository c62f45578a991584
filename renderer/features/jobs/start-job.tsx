import { Play } from 'lucide-react';
import { BusyButton } from '../../components/busy-button.tsx';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import type { Translator } from '../../../shared/i18n/translator.ts';
import type { StartOption } from './queue-selectors.ts';
import { startCommand, startLabel, formatWaitReason } from './queue-selectors.ts';

type StartJobProps = Readonly<{
  start: StartOption;
  busy: boolean;
  /** Whether other copies are already printing, which makes the button secondary. */
  isAdditionalCopy: boolean;
}>;

/** Starts a job on the best printer and spool. If none is available, the refusal explains why. */
export function StartJob({ start, busy, isAdditionalCopy }: StartJobProps) {
  const runCommand = useRunCommand();
  const translator = useTranslator();
  const { job, blocked } = start;
  const title = blocked === '' ? formatStartTarget(translator, start) : formatWaitReason(translator, start);
  return (
    <BusyButton
      busy={busy}
      icon={<Play aria-hidden size={14} />}
      kind={blocked === '' && !isAdditionalCopy ? 'plain' : 'quiet'}
      title={title}
      onClick={() => runCommand(startCommand(start), `job:${job}`)}
    >
      {startLabel(translator, start)}
    </BusyButton>
  );
}

function formatStartTarget({ t }: Translator, { printer, spool, load }: StartOption): string {
  if (printer === null) return t('jobs.startSomewhere');
  if (spool === null) return t('jobs.startOn', { printer });
  return load ? t('jobs.startOnFromLoad', { printer, spool }) : t('jobs.startOnFrom', { printer, spool });
}
