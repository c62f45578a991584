/** What a job says about its colours, and the one click that allows any. */
import { formatMaterial } from '#shared/contract/blocker-messages.ts';
import { colourMatches } from '#shared/domain/filaments/matching.ts';
import { type Job, waitingCopies } from '#shared/domain/jobs/schema.ts';
import { Allowed } from '../../components/allowed.tsx';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { isOpen } from './selectors.ts';

/** The value of `anyColour` that would change the job's waiting copies, or null if neither would. */
export function colourChoice(job: Job): boolean | null {
  const coloured = job.materials.filter(({ colour, spool }) => colour !== null && spool === null);
  if (!isOpen(job.status) || waitingCopies(job) === 0 || coloured.length === 0) return null;
  return coloured.some(({ colourRequired }) => colourRequired);
}

export function AnyColourButton({ job }: Readonly<{ job: Job }>) {
  const { t } = useTranslator();
  const runCommand = useRunCommand();
  if (colourChoice(job) !== true) return null;
  return (
    <Allowed needs="job.edit">
      <button
        type="button"
        className="button"
        onClick={() => runCommand({ type: 'job.edit', id: job.id, anyColour: true }, `job:${job.id}`)}
      >
        {t('materials.allowAnyColour')}
      </button>
    </Allowed>
  );
}

/** Names the colours that were replaced, or else says why the waiting copies need one that nobody asked for. */
export function ColourNote({ job }: Readonly<{ job: Job }>) {
  const translator = useTranslator();
  const { t, andList } = translator;
  const replaced = job.askedColours.flatMap(({ tool, colour }) => {
    const kept = job.materials.find((entry) => entry.tool === tool)?.colour ?? '';
    const isReplaced = colour !== null && !colourMatches(colour, { colour: kept, hex: null });
    return isReplaced ? [formatMaterial(translator, { colour })] : [];
  });
  if (replaced.length > 0)
    return <span className="muted">{t('materials.insteadOf', { colour: andList(replaced) })}</span>;
  const isKept = job.askedColours.length > 0 && colourChoice(job) !== null;
  return isKept && <span className="muted">{t('materials.asFirstCopy')}</span>;
}
