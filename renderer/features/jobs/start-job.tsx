import { Play } from 'lucide-react';
import { BusyButton } from '../../components/busy-button.tsx';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { openDialog } from '../../store/ui-store.ts';
import type { Translator } from '../../../shared/i18n/translator.ts';
import type { StartOption } from './queue-selectors.ts';
import {
  formatSpools,
  formatSpoolsToLoad,
  startCommand,
  startLabel,
  formatWaitReason,
} from './queue-selectors.ts';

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
      onClick={() => startOrReview(runCommand, start, `job:${job}`)}
    >
      {startLabel(translator, start)}
    </BusyButton>
  );
}

export function openStartForm({ job, printer }: StartOption): void {
  openDialog({ form: 'job.start', id: job, printer: printer ?? '' });
}

type RunCommand = ReturnType<typeof useRunCommand>;

/** Starts at once, unless the spools need checking. A refusal is shown at `scope`. */
export function startOrReview(
  runCommand: RunCommand,
  start: StartOption,
  scope: Parameters<RunCommand>[1],
): void {
  if (start.needsReview) openStartForm(start);
  else runCommand(startCommand(start), scope);
}

function formatStartTarget({ t }: Translator, start: StartOption): string {
  const { printer } = start;
  const spool = formatSpools(start.spools);
  if (printer === null) return t('jobs.startSomewhere');
  if (spool === '') return t('jobs.startOn', { printer });
  const isLoaded = formatSpoolsToLoad(start) === '';
  return t(isLoaded ? 'jobs.startOnFrom' : 'jobs.startOnFromLoad', { printer, spool });
}
