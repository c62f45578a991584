import { Play } from 'lucide-react';
import { BusyButton } from '../../components/busy-button.tsx';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { openDialog } from '../../store/ui-store.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import {
  formatSpools,
  formatSpoolsToLoad,
  formatWaitReason,
  startCommand,
  type StartOption,
} from './queue-selectors.ts';

type StartJobProps = Readonly<{
  start: StartOption;
  busy: boolean;
  /** Whether the planner would start this job next. Otherwise the button is secondary. */
  isNext: boolean;
}>;

/** Starts a job on a free printer. The start form asks about a plate or a colour, which this label cannot. */
export function StartJob({ start, busy, isNext }: StartJobProps) {
  const runCommand = useRunCommand();
  const translator = useTranslator();
  const { job, blocked } = start;
  const title = blocked === '' ? formatStartTarget(translator, start) : formatWaitReason(translator, start);
  return (
    <BusyButton
      busy={busy}
      icon={<Play size={14} />}
      kind={blocked === '' && isNext ? 'plain' : 'quiet'}
      title={title}
      onClick={() =>
        start.clearPlate || start.substitution !== ''
          ? openStartForm(start)
          : startOrReview(runCommand, start, `job:${job}`)
      }
    >
      {translator.t('jobs.start')}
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
