import type { OwnPrint } from '#shared/contract/own-work.ts';
import { thumbnailPath } from '#shared/contract/uploads.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { StatusBadge } from '../../components/status-badge.tsx';
import { useNow } from '../../components/time.tsx';
import { formatJobProgress } from '../../lib/format-job.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { Picture } from '../files/picture.tsx';
import { Size, SlicingStatus, Warning } from '../models/model-facts.tsx';
import { CommandButton } from '../today/buttons.tsx';

const BADGES = {
  toSlice: 'starting',
  pending: 'starting',
  held: 'paused',
  queued: 'Queued',
  printing: 'Running',
  onPrinter: 'Running',
  ready: 'Done',
  collected: 'Done',
  declined: 'failed',
  cancelled: 'Cancelled',
} as const;

export function OwnPrintRow({ print }: Readonly<{ print: OwnPrint }>) {
  const translator = useTranslator();
  const { t, upcoming, dateAndTime } = translator;
  const now = useNow();
  const { kind, id, name, stage, endsAt, progress, model, picture, withdrawal } = print;
  const hasEnded = ['onPrinter', 'ready', 'collected', 'declined', 'cancelled'].includes(stage);
  const when =
    endsAt === null
      ? t('submitter.noTime')
      : hasEnded
        ? dateAndTime(endsAt)
        : t('submitter.readyAt', { time: upcoming(endsAt, now) });
  return (
    <li aria-label={name} data-stage={stage}>
      <Picture source={picture && thumbnailPath(picture.fileId, picture.plateIndex)} version={print} />
      <div>
        <h3>{name}</h3>
        <p role="status">
          <StatusBadge state={BADGES[stage]}>{t(`submitter.stages.${stage}`)}</StatusBadge>
        </p>
        <p className="muted">
          {print.declineReason || joinFacts(when, progress ? formatJobProgress(translator, progress) : '')}
        </p>
        {model && <ModelNotes {...model} />}
      </div>
      {withdrawal && (
        <CommandButton needs={withdrawal.type} command={withdrawal}>
          {t('submitter.withdraw')}
        </CommandButton>
      )}
      {kind === 'job' && stage === 'cancelled' && (
        <CommandButton needs="job.repeat" command={{ type: 'job.repeat', job: id }}>
          {t('submitter.sendAgain')}
        </CommandButton>
      )}
    </li>
  );
}

function ModelNotes({ sizeMm, warnings, problem }: NonNullable<OwnPrint['model']>) {
  const { t } = useTranslator();
  return (
    <>
      <p className="muted">
        <Size sizeMm={sizeMm} />
      </p>
      {problem ? (
        <SlicingStatus state={{ code: 'failed', problem }} material={null} />
      ) : (
        warnings.map((warning) => <Warning key={warning} text={t(`slicing.warnings.${warning}`)} />)
      )}
    </>
  );
}
