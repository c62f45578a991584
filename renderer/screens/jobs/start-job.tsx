import { Play } from 'lucide-react';
import { BusyButton } from '../../parts/busy-button.tsx';
import { useAct } from '../../store/commander-context.ts';
import { useWords } from '../../store/language.ts';
import type { Words } from '../../../shared/words/words.ts';
import type { Start } from '../../view/queue.ts';
import { startCommand, startLabel, whyWaits } from '../../view/queue.ts';

type StartJobProps = Readonly<{
  start: Start;
  busy: boolean;
  /** Whether other copies are already printing, which makes the button secondary. */
  another: boolean;
}>;

/** Starts a job on the best printer and spool. If none is available, the refusal explains why. */
export function StartJob({ start, busy, another }: StartJobProps) {
  const act = useAct();
  const words = useWords();
  const { job, blocked } = start;
  const title = blocked === '' ? whereWords(words, start) : whyWaits(words, start);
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

function whereWords({ t }: Words, { printer, spool, load }: Start): string {
  if (printer === null) return t('jobs.startSomewhere');
  if (spool === null) return t('jobs.startOn', { printer });
  return load ? t('jobs.startOnFromLoad', { printer, spool }) : t('jobs.startOnFrom', { printer, spool });
}
