import { useEffect, useState } from 'react';
import type { MembershipResult, RecoveryPlan } from '#shared/contract/membership.ts';
import { formatMembershipMessage } from '#shared/contract/membership-messages.ts';
import { BusyButton } from '../../components/busy-button.tsx';
import { FormError } from '../../components/forms/form-error.tsx';
import { CloseButton, Modal } from '../../components/modal.tsx';
import { poll } from '../../lib/poll.ts';
import { useMembershipAction } from '../../store/membership/membership-context.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { closeDialog } from '../../store/ui-store.ts';
import { useClients } from '../../store/clients.ts';

const PREVIEW_INTERVAL_MS = 1_000;

/** Keeps the preview current as workstations come and go. Returns null while this one is looking for them. */
function usePreview(paused: boolean): MembershipResult | null {
  const { manage } = useClients().membershipClient;
  const [preview, setPreview] = useState<MembershipResult | null>(null);
  useEffect(() => {
    if (paused) return undefined;
    return poll(async (signal) => {
      const result = await manage({ action: 'previewRecovery' });
      if (!signal.aborted) setPreview(!result.ok && result.code === 'stillLooking' ? null : result);
    }, PREVIEW_INTERVAL_MS);
  }, [manage, paused]);
  return preview;
}

/** Guides an admin through continuing without the workstations that are gone for good. */
export function RecoverDialog() {
  const translator = useTranslator();
  const { t } = translator;
  const { busy, errorMessage, manage } = useMembershipAction();
  const [recovered, setRecovered] = useState<RecoveryPlan | null>(null);
  const preview = usePreview(busy || recovered !== null);
  if (recovered !== null) return <Recovered plan={recovered} />;

  const plan = preview?.ok ? preview.recovery : undefined;
  const recover = async () => {
    const result = await manage({ action: 'recover' });
    if (result.ok) setRecovered(result.recovery ?? null);
  };
  return (
    <Modal title={t('recovery.title')} onClose={closeDialog}>
      <div role="status" className="modal-text">
        {preview === null && <p>{t('recovery.looking')}</p>}
        {preview?.ok === false && <p>{formatMembershipMessage(translator, preview)}</p>}
        {plan && <Plan plan={plan} />}
      </div>
      <FormError message={plan ? errorMessage : null} />
      <footer className="modal-foot">
        <CloseButton />
        {plan && (
          <BusyButton kind="danger" busy={busy} onClick={() => void recover()}>
            {t('recovery.submit')}
          </BusyButton>
        )}
      </footer>
    </Modal>
  );
}

type PlanProps = Readonly<{ plan: RecoveryPlan }>;

function Plan({ plan }: PlanProps) {
  const { t, andList } = useTranslator();
  const lost = { count: plan.lost.length, names: andList(plan.lost) };
  return (
    <>
      {lost.count > 0 && (
        <>
          <h3>{t('recovery.tryFirst', lost)}</h3>
          <p>{t('recovery.tryFirstHelp')}</p>
          <h3>{t('recovery.ifGone', lost)}</h3>
        </>
      )}
      <ul>
        <li>{t('recovery.kept', { names: andList(plan.survivors) })}</li>
        <Losses plan={plan} />
        <li>{t('recovery.controlOff')}</li>
        <li>{t('recovery.final')}</li>
      </ul>
    </>
  );
}

function Losses({ plan: { missingSince, missingFiles } }: PlanProps) {
  const { t, dateAndTime } = useTranslator();
  return (
    <>
      <li>
        <strong>
          {missingSince === null
            ? t('recovery.missingUnknown')
            : t('recovery.missingSince', { moment: dateAndTime(missingSince) })}
        </strong>
      </li>
      {missingFiles > 0 && <li>{t('recovery.missingFiles', { count: missingFiles })}</li>}
    </>
  );
}

function Recovered({ plan }: PlanProps) {
  const { t, andList } = useTranslator();
  const others = plan.survivors.slice(1);
  return (
    <Modal
      title={t('recovery.done.title')}
      description={t('recovery.done.description')}
      onClose={closeDialog}
    >
      <div className="modal-text">
        <ul>
          <Losses plan={plan} />
          {others.length > 0 && <li>{t('recovery.done.others', { names: andList(others) })}</li>}
          <li>{t('recovery.done.next')}</li>
        </ul>
      </div>
      <footer className="modal-foot">
        <CloseButton />
      </footer>
    </Modal>
  );
}
