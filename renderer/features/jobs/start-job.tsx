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
  another: boolean;
}>;

/** Starts a job on the best printer and spool. If none is available, the refusal explains why. */
export function StartJob({ start, busy, another }: StartJobProps) {
  const act = useRunCommand();
  const words = useTranslator();
  const { job, blocked } = start;
  const title = blocked === '' ? formatStartTarget(words, start) : formatWaitReason(words, start);
  return (
    <BusyButton
      busy={busy}
      icon={<Play aria-hidden size={14} />}
      kind={blocked === '' && !another ? 'plain' : 'quiet'}
      title={title}
      onClick={() => act(startCommand(start), `job:${job}`)}
    >
      {startLabel(words, start)}
    </BusyButton>
  );
}

function formatStartTarget({ t }: Translator, { printer, spool, load }: StartOption): string {
  if (printer === null) return t('jobs.startSomewhere');
  if (spool === null) return t('jobs.startOn', { printer });
  return load ? t('jobs.startOnFromLoad', { printer, spool }) : t('jobs.startOnFrom', { printer, spool });
}
